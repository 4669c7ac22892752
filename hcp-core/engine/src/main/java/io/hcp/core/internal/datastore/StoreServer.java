package io.hcp.core.internal.datastore;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.PostgresqlLogin;
import io.hcp.api.model.SharedEtcd;
import io.hcp.api.model.SharedPostgresql;
import io.hcp.core.internal.blueprint.PodTopology;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The connection settings that all types of shared datastore have in common.
 *
 * @param field the path of the endpoints in the spec, for example {@code spec.etcd.endpoints}
 * @param administrator the name of the secret with the administrator's credentials; empty if this library owns the
 *     signing CA and issues those credentials itself
 * @param signer the name of the secret with the CA that signs the tenants' client certificates
 */
public record StoreServer(String field, List<String> endpoints, Optional<String> administrator, String signer) {
    /** Extracts the settings from a valid spec. */
    public static StoreServer of(DataStore spec) {
        if (spec.managedEtcd().isPresent()) {
            String etcd = PodTopology.managedEtcd(spec.name());
            List<String> members = IntStream.range(0, spec.managedEtcd().get().members())
                    .mapToObj(number -> PodTopology.clientUrl(etcd, etcd + "-" + number))
                    .toList();
            return new StoreServer("spec.managedEtcd", members, Optional.empty(), tenantsAuthority(spec.name()));
        }
        if (spec.cloudNativePg().isPresent()) {
            String name = spec.name();
            return new StoreServer(
                    "spec.cloudNativePg", List.of(name + "-rw:5432"), Optional.empty(), name + "-authority");
        }
        return spec.postgresql()
                .map(server -> new StoreServer(
                        "spec.postgresql.server",
                        List.of(server.server()),
                        Optional.of(server.administrator()),
                        server.signer()))
                .orElseGet(() -> {
                    SharedEtcd etcd = spec.etcd().orElseThrow();
                    return new StoreServer(
                            "spec.etcd.endpoints", etcd.endpoints(), Optional.of(etcd.administrator()), etcd.signer());
                });
    }

    /** Returns true if a valid spec describes PostgreSQL, and false if it describes an etcd. */
    public static boolean isSql(DataStore spec) {
        return spec.etcd().isEmpty() && spec.managedEtcd().isEmpty();
    }

    /** Returns whether the library creates the datastore, and deletes it together with its spec. */
    public static boolean isManaged(DataStore spec) {
        return spec.cloudNativePg().isPresent() || spec.managedEtcd().isPresent();
    }

    /** Returns the endpoints of an etcd as URLs. */
    public List<URI> urls() {
        return endpoints().stream().map(URI::create).toList();
    }

    /** Returns the name of the secret with the CA of a managed etcd's members and administrator. */
    public static String membersAuthority(String store) {
        return PodTopology.managedEtcd(store) + "-ca";
    }

    /** Returns true if roles log in with passwords, and false if they use certificates. */
    public static boolean hasPasswords(DataStore spec) {
        return spec.postgresql().flatMap(SharedPostgresql::login).equals(Optional.of(PostgresqlLogin.PASSWORD));
    }

    /** Returns the name of the secret with the CA that signs the certificates of a managed etcd's tenants. */
    public static String tenantsAuthority(String store) {
        return PodTopology.managedEtcd(store) + "-signer";
    }
}
