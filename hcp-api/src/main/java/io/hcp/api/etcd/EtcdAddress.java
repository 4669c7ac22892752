package io.hcp.api.etcd;

import io.hcp.api.error.Redaction;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where an etcd is, whom to trust there, and who asks. Immutable and thread-safe; its text form shows no key.
 *
 * @param endpoints client URLs of the members, {@code https} with host and port; at least one
 * @param trustBundle the authorities that the members' certificates end in, as PEM
 * @param identity who asks; empty for nobody, which an etcd with client certificates refuses
 * @param serverName what the members' certificates have to be for, if not for the endpoints' hosts: behind a port-forward
 * @param limit how long a call may take, with all attempts; for a snapshot, how long a member may stay silent
 */
public record EtcdAddress(
        List<URI> endpoints,
        String trustBundle,
        Optional<EtcdIdentity> identity,
        Optional<String> serverName,
        Duration limit) {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Checks the endpoints, and keeps nothing of the caller's. */
    public EtcdAddress {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("an etcd has at least one endpoint");
        }
        for (URI endpoint : endpoints) {
            if (!"https".equals(endpoint.getScheme()) || endpoint.getHost() == null || endpoint.getPort() < 0) {
                throw new IllegalArgumentException(
                        Redaction.ofValue(endpoint.toString()) + " is no https URL with host and port");
            }
        }
    }

    /**
     * Addresses an etcd with a limit of ten seconds.
     *
     * @param endpoints client URLs of the members
     * @param trustBundle the authorities that the members' certificates end in, as PEM
     * @param identity who asks
     * @return the address
     */
    public static EtcdAddress of(List<URI> endpoints, String trustBundle, EtcdIdentity identity) {
        return new EtcdAddress(endpoints, trustBundle, Optional.of(identity), Optional.empty(), LIMIT);
    }

    /**
     * Changes what the members' certificates have to be for.
     *
     * @param name a DNS name or IP address of theirs
     * @return the changed address
     */
    public EtcdAddress withServerName(String name) {
        return new EtcdAddress(endpoints, trustBundle, identity, Optional.of(name), limit);
    }

    /**
     * Changes how long a call may take.
     *
     * @param longest ten seconds unless told otherwise
     * @return the changed address
     */
    public EtcdAddress withLimit(Duration longest) {
        return new EtcdAddress(endpoints, trustBundle, identity, serverName, longest);
    }
}
