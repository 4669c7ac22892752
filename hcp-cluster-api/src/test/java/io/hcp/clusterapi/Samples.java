package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** Parses the objects of tests. */
final class Samples {
    private Samples() {}

    static ControlPlaneView controlPlane(String fields) {
        return new ControlPlaneView(parse("{name: shop-x7, namespace: team, uid: first, generation: 2}", fields));
    }

    static ClusterView cluster(String spec) {
        return new ClusterView(parse("{name: shop, namespace: team}", "spec: " + spec));
    }

    static TenantView tenant(String fields) {
        return new TenantView(parse("{name: shop-1, namespace: tenants, uid: second, generation: 3}", fields));
    }

    private static GenericKubernetesResource parse(String metadata, String fields) {
        return new KubernetesSerialization()
                .unmarshal("metadata: " + metadata + "\n" + fields, GenericKubernetesResource.class);
    }
}
