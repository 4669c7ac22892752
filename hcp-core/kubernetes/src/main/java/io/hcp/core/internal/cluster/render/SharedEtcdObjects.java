package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.BlueprintInput;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.SharedEtcdConfig;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.spec.ManagedEtcdSpec;
import io.hcp.pki.Credential;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Renders the etcd of a DataStore. No object has an owner reference, because the garbage collector would not wait until
 * the last tenant has left.
 *
 * @param clientCas the CAs that sign client certificates, as PEM
 * @param revision the version of the rendering rules, see {@link Blueprint#RENDER_REVISION}
 */
public record SharedEtcdObjects(TenantNames names, ManagedEtcdSpec spec, String clientCas, int revision) {
    private static final String CERTIFICATE = "pki.etcd.server.crt";
    private static final String KEY = "pki.etcd.server.key";

    /** Renders the members of an etcd that tenants can use. */
    public EtcdObjects open(int members) {
        return etcd(members, true);
    }

    /** Renders the members of an etcd that refuses the certificates of tenants. */
    public EtcdObjects closed() {
        return etcd(spec.etcd().members(), false);
    }

    private EtcdObjects etcd(int members, boolean admitsTenants) {
        TenantControlPlane tenant = spec.asTenant().withDataStore(store -> store.etcd(etcd -> etcd.members(members)));
        BlueprintInput input = new BlueprintInput(
                tenant,
                spec.release(),
                PodTopology.PORTS,
                EncryptionState.NONE,
                PodTopology.LAYOUT,
                revision,
                // In Go, a listener on 0.0.0.0 accepts IPv6 too.
                TenantObjects.topology(metadata(), tenant, Blueprint.LOOPBACK),
                Optional.empty());
        return new EtcdObjects(
                metadata(), tenant, SharedEtcdConfig.of(input, spec.version(), clientCas, admitsTenants), revision);
    }

    private ObjectMetadata metadata() {
        return new ObjectMetadata(names, Optional.empty());
    }

    /** Renders the objects that must exist before the StatefulSet, except the members' Secrets. */
    public List<ClusterObject> supporting() {
        EtcdObjects etcd = closed();
        return Stream.<HasMetadata>of(
                        new ServiceAccountBuilder()
                                .withMetadata(metadata().owned(names.serviceAccount(), ObjectMetadata.ETCD))
                                .withAutomountServiceAccountToken(false)
                                .build(),
                        new ServiceObjects(metadata(), revision).etcd(),
                        etcd.budget(),
                        ingress(),
                        etcd.founders(false).orElseThrow())
                .map(Models::tree)
                .toList();
    }

    /**
     * Renders the NetworkPolicy. Only the control planes of this namespace reach the client port, and only the members
     * reach the peer port. The port with the metrics is open.
     */
    private NetworkPolicy ingress() {
        Map<String, String> controlPlanes = Map.of(
                ObjectMetadata.COMPONENT_LABEL,
                ObjectMetadata.CONTROL_PLANE,
                ObjectMetadata.MANAGED_BY_LABEL,
                ObjectMetadata.MANAGER);
        return new NetworkPolicyBuilder()
                .withMetadata(metadata().owned(names.etcd(), ObjectMetadata.ETCD))
                .withNewSpec()
                .withPodSelector(selecting(names.memberLabels()))
                .withPolicyTypes("Ingress")
                .withIngress(
                        at(PodTopology.PORTS.etcdClient(), List.of(controlPlanes)),
                        at(PodTopology.PORTS.etcdPeer(), List.of(names.memberLabels())),
                        at(PodTopology.ETCD_HEALTH, List.of()))
                .endSpec()
                .build();
    }

    private static NetworkPolicyIngressRule at(int port, List<Map<String, String>> pods) {
        return new NetworkPolicyIngressRuleBuilder()
                .addNewPort()
                .withPort(new IntOrString(port))
                .withProtocol("TCP")
                .endPort()
                .withFrom(pods.stream()
                        .map(labels -> new NetworkPolicyPeerBuilder()
                                .withPodSelector(selecting(labels))
                                .build())
                        .toList())
                .build();
    }

    private static LabelSelector selecting(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(new TreeMap<>(labels)).build();
    }

    /**
     * Renders the Secret with a member's files.
     *
     * @param authority the certificate of the members' CA, as PEM
     */
    public ClusterObject memberFiles(int member, String authority, Credential certificate) {
        return Models.tree(new SecretObjects(metadata()).memberFiles(closed().etcd(), member, file -> {
            if (file.endsWith("ca-bundle.crt")) {
                return authority;
            }
            return file.endsWith(".key") ? certificate.keyPem() : certificate.certificatePem();
        }));
    }

    /** Returns the certificate in a Secret that {@link #memberFiles} has rendered, as PEM. */
    public static String certificate(ClusterObject memberFiles) {
        return text(memberFiles, CERTIFICATE);
    }

    /** Returns the private key in a Secret that {@link #memberFiles} has rendered, as PEM. */
    public static String key(ClusterObject memberFiles) {
        return text(memberFiles, KEY);
    }

    /** Returns an entry of a Secret, or an empty string. */
    public static String text(ClusterObject secret, String key) {
        return new String(
                Base64.getMimeDecoder().decode(secret.text("data", key).orElse("")), StandardCharsets.UTF_8);
    }

    /** Renders the Secret of one of the DataStore's CAs. Its label keeps tenants from naming it in their specs. */
    public static ClusterObject authority(ClusterObject store, String name, Credential authority) {
        Base64.Encoder base64 = Base64.getEncoder();
        return ClusterObject.named(Kind.SECRET, store.namespace(), name)
                .with(Map.of(ObjectMetadata.STORE_UID_LABEL, store.uid().orElse("")), "metadata", "labels")
                .with("kubernetes.io/tls", "type")
                .with(true, "immutable")
                .with(
                        Map.of(
                                "tls.crt",
                                base64.encodeToString(authority.certificatePem().getBytes(StandardCharsets.UTF_8)),
                                "tls.key",
                                base64.encodeToString(authority.keyPem().getBytes(StandardCharsets.UTF_8))),
                        "data");
    }
}
