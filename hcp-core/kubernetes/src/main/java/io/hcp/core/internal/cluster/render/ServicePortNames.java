package io.hcp.core.internal.cluster.render;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Optional;

/**
 * The names of the ports in the Service of a tenant's API servers. A tenant keeps its names, because kube-proxy matches
 * endpoints to ports by name: a renamed port accepts no connections until the new EndpointSlice has been processed.
 */
public record ServicePortNames(String api, String tunnel) {
    public static final ServicePortNames DEFAULT = new ServicePortNames("https", "tunnel");
    public static final ServicePortNames KAMAJI = new ServicePortNames("kube-apiserver", "konnectivity-server");

    private static final String ANNOTATION = "hcp.io/adopted-port-names";

    /** Returns the names for the tenant with this custom resource. */
    public static ServicePortNames of(Optional<ClusterObject> resource) {
        return resource.flatMap(tenant -> tenant.annotation(ANNOTATION)).equals(Optional.of("true")) ? KAMAJI : DEFAULT;
    }

    /** Returns a copy of the custom resource which records that the tenant keeps Kamaji's names. */
    public static ClusterObject markAdopted(ClusterObject resource) {
        return resource.withAnnotation(ANNOTATION, "true");
    }
}
