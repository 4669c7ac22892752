package io.hcp.clusterapi;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Locale;

/** The custom resources that the provider reads and writes. */
final class Kinds {
    static final ResourceDefinitionContext CONTROL_PLANE =
            of("controlplane.cluster.x-k8s.io", "v1alpha1", "HcpControlPlane");
    static final ResourceDefinitionContext CLUSTER = of("cluster.x-k8s.io", "v1beta2", "Cluster");
    static final ResourceDefinitionContext MACHINE = of("cluster.x-k8s.io", "v1beta2", "Machine");
    static final ResourceDefinitionContext TENANT = of("hcp.io", "v1alpha1", "TenantControlPlane");

    /** The label with which Cluster API marks the objects of a Cluster. */
    static final String CLUSTER_NAME = "cluster.x-k8s.io/cluster-name";

    /** The provider's field manager, and the name of its ConfigMap and its Lease. */
    static final String PROVIDER = "hcp-cluster-api";

    private Kinds() {}

    /** Describes a namespaced kind whose plural ends in "s", without a discovery request. */
    static ResourceDefinitionContext of(String group, String version, String kind) {
        return new ResourceDefinitionContext.Builder()
                .withGroup(group)
                .withVersion(version)
                .withKind(kind)
                .withPlural(plural(kind))
                .withNamespaced(true)
                .build();
    }

    static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }
}
