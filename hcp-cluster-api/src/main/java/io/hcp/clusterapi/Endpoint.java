package io.hcp.clusterapi;

import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** The address of a tenant's API, as Cluster API stores it in {@code spec.controlPlaneEndpoint}. */
record Endpoint(String host, int port) {
    static final String FIELD = "spec.controlPlaneEndpoint";

    private static final int HTTPS = 443;

    /** Reads the endpoint of a Cluster, an infrastructure cluster or a control plane. */
    static Optional<Endpoint> of(Fields resource) {
        Fields endpoint = resource.object(FIELD);
        return endpoint.text("host")
                .flatMap(
                        host -> endpoint.number("port").filter(port -> port > 0).map(port -> new Endpoint(host, port)));
    }

    static Endpoint parse(String url) {
        URI uri = URI.create(url);
        return new Endpoint(uri.getHost().replaceAll("[\\[\\]]", ""), uri.getPort() < 0 ? HTTPS : uri.getPort());
    }

    Map<String, Object> fields() {
        return Map.of("host", host, "port", port);
    }

    /** Throws unless the endpoint that {@code owner} already has is this one. */
    void requireSameAs(Optional<Endpoint> other, String owner) {
        if (other.isPresent() && !other.get().equals(this)) {
            throw new BlockedException(
                    "EndpointMismatch",
                    "%s has endpoint %s, but the tenant serves at %s".formatted(owner, other.get(), this),
                    "if that endpoint is a name that leads to the tenant, set hostname and port in spec.tenant.networkProfile; otherwise create the Cluster again without it");
        }
    }

    /** Throws unless a new tenant with this network profile will serve at this endpoint. Its address cannot change later. */
    void requireRequestedIn(Fields network) {
        if (!network.text("hostname").or(() -> network.text("address")).equals(Optional.of(host))
                || !network.number("port").equals(Optional.of(port))) {
            throw new BlockedException(
                    "EndpointMismatch",
                    "the Cluster or its infrastructure already has endpoint " + this,
                    "set address or hostname, and port, in spec.tenant.networkProfile to that endpoint");
        }
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
