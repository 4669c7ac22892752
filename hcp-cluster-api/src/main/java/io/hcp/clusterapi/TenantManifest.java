package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Translates a control plane and its Cluster into a TenantControlPlane. No I/O.
 *
 * @param existing the tenant, if it has been created
 */
record TenantManifest(ControlPlaneView controlPlane, ClusterView cluster, Optional<TenantView> existing) {
    /** With the hash, a name has at most the 40 characters that tenants allow. */
    private static final int PREFIX_LENGTH = 29;

    private static final int HASH_BYTES = 5;

    /** The fields of {@code networkProfile} that have a counterpart in the Cluster's {@code clusterNetwork}. */
    private static final Map<String, String> NETWORK = new TreeMap<>(Map.of(
            "serviceCidrs",
            "services.cidrBlocks",
            "podCidrs",
            "pods.cidrBlocks",
            "clusterDomain",
            "serviceDomain",
            "port",
            "apiServerPort"));

    /** Returns the name of a Cluster's tenant. It must never change, because it is stored nowhere else. */
    static String name(String namespace, String cluster) {
        String label = cluster.replace('.', '-').replaceFirst("^(?=\\d)", "c");
        String prefix = label.substring(0, Math.min(label.length(), PREFIX_LENGTH))
                .replaceAll("-+", "-")
                .replaceFirst("-$", "");
        return prefix + "-" + HexFormat.of().formatHex(sha256(namespace + "/" + cluster), 0, HASH_BYTES);
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }

    /**
     * Returns the object for a server-side apply. It has no owner, so that neither the garbage collector nor {@code clusterctl
     * move} deletes it. It has the uid of the existing tenant, so that the apply fails if that tenant is gone.
     */
    GenericKubernetesResource render() {
        Fields written = controlPlane.fields();
        Fields spec = withNetwork(withDataStore(written.object("spec.tenant")))
                .with(
                        "kubernetes.version",
                        written.text("spec.version").orElseThrow().replaceFirst("^v", ""))
                .withIfPresent("controlPlane.replicas", written.number("spec.replicas"));
        controlPlane.endpoint().ifPresent(endpoint -> requireKept(endpoint, spec.object("networkProfile")));
        GenericKubernetesResource tenant = new GenericKubernetesResource();
        tenant.setApiVersion(Kinds.TENANT.getGroup() + "/" + Kinds.TENANT.getVersion());
        tenant.setKind(Kinds.TENANT.getKind());
        tenant.setMetadata(new ObjectMetaBuilder()
                .withName(name(cluster.namespace(), cluster.name()))
                .withUid(existing.map(found -> found.resource().getMetadata().getUid())
                        .orElse(null))
                .addToLabels(Kinds.CLUSTER_NAME, cluster.name())
                .addToAnnotations(ControlPlaneView.CLAIM, controlPlane.claim())
                .addToAnnotations(TenantView.CONTROL_PLANE, Cache.metaNamespaceKeyFunc(controlPlane.resource()))
                .build());
        tenant.setAdditionalProperty("spec", spec.values());
        return tenant;
    }

    /** Returns whether the control plane names another datastore than the tenant without asking for a move, as after a drain. */
    boolean hasOutdatedDataStore() {
        Fields written = controlPlane.fields().object("spec.tenant.dataStore");
        return written.text("name").isPresent()
                && written.text("moveFrom").isEmpty()
                && existing.filter(tenant ->
                                !tenant.fields().text("spec.dataStore.name").equals(written.text("name")))
                        .isPresent();
    }

    private Fields withDataStore(Fields written) {
        if (!hasOutdatedDataStore()) {
            return written;
        }
        Optional<String> current = existing.flatMap(tenant -> tenant.fields().text("spec.dataStore.name"));
        return written.with(
                "dataStore",
                written.object("dataStore")
                        .without("name")
                        .withIfPresent("name", current)
                        .values());
    }

    /** The Cluster's network counts only at creation: a later change of it must not block scaling and upgrades. */
    private Fields withNetwork(Fields written) {
        Fields spec = written;
        for (Map.Entry<String, String> field : NETWORK.entrySet()) {
            String path = "networkProfile." + field.getKey();
            Optional<Object> inherited = existing.isPresent()
                    ? existing.get().fields().value("spec." + path)
                    : cluster.fields().value("spec.clusterNetwork." + field.getValue());
            Optional<Object> own = written.value(path);
            if (existing.isEmpty() && own.isPresent() && inherited.isPresent() && !own.equals(inherited)) {
                throw new BlockedException(
                        "NetworkMismatch",
                        "spec.tenant.%s is %s, but spec.clusterNetwork.%s of the Cluster is %s"
                                .formatted(path, own.get(), field.getValue(), inherited.get()),
                        "remove one of them");
            }
            spec = spec.withIfPresent(path, own.or(() -> inherited));
        }
        return spec;
    }

    /** Cluster API copies the endpoint once, and writes it into the configuration of every node. */
    private void requireKept(Endpoint endpoint, Fields network) {
        boolean dropsHostname = network.text("hostname").isEmpty()
                && existing.flatMap(tenant -> tenant.fields().text("spec.networkProfile.hostname"))
                        .isPresent();
        boolean changesHost = network.text("hostname")
                .or(() -> network.text("address"))
                .filter(host -> !host.equals(endpoint.host()))
                .isPresent();
        if (dropsHostname
                || changesHost
                || network.number("port")
                        .filter(port -> port != endpoint.port())
                        .isPresent()) {
            throw new BlockedException(
                    "EndpointImmutable",
                    "spec.tenant.networkProfile would change the endpoint " + endpoint
                            + ", which Cluster API cannot follow",
                    "undo the change of address, hostname or port; to add a name, use certSANs");
        }
    }
}
