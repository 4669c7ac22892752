package io.hcp.testbed.fields;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.AnonymousAccess;
import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.EgressPolicy;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.ManifestPolicy;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.PkiProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.form.Documents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Provides a deterministic sample change for every field of a spec.
 *
 * <pre>{@code
 * TenantControlPlane base = FieldSamples.base("acme");
 * for (FieldSample sample : FieldSamples.all()) {
 *     TenantControlPlane changed = sample.change().apply(base);
 * }
 * }</pre>
 */
public final class FieldSamples {
    private static final String DIGEST = "sha256:" + "0a".repeat(32);
    private static final String VERSION = "1.36.3";
    private static final String RECIPIENT = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
    private static final String NEXT_MINOR = "1.37.2";

    private FieldSamples() {}

    /**
     * Returns the base spec to which tests apply the sample changes. Every backend supports this spec. It includes an
     * audit policy and a JWT issuer, so that the fields of those can be changed too.
     */
    public static TenantControlPlane base(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(VERSION)
                .kubernetes(k ->
                        k.auditPolicy(AuditSamples.policy(AuditSamples.RULE)).addJwtIssuers(IssuerSamples.ISSUER))
                .build();
    }

    /**
     * Returns one sample change for each spec field, in the order of {@link Documents#paths}. If no sample is defined
     * for a field, a sample is generated from the field's schema.
     */
    public static List<FieldSample> all() {
        Map<String, FieldSample> written = Stream.of(
                        controlPlane(),
                        kubernetes(),
                        network(),
                        dataStore(),
                        pki(),
                        MaintenanceSamples.all(),
                        AdditionSamples.all(),
                        WebhookSamples.all())
                .flatMap(samples -> samples)
                .collect(Collectors.toMap(FieldSample::path, sample -> sample));
        List<FieldSample> all = Documents.paths().stream()
                .map(path -> Optional.ofNullable(written.remove(path)).orElseGet(() -> DerivedSample.of(path)))
                .toList();
        if (!written.isEmpty()) {
            throw new AssertionError("FieldSamples has samples of fields that do not exist: " + written.keySet());
        }
        return all;
    }

    private static Stream<FieldSample> controlPlane() {
        String path = "spec.controlPlane.";
        Consumer<ComponentProfile.Builder> verbose = component -> component.putExtraArg("v", "3");
        Stream<FieldSample> programs = Stream.of(
                        PodSamples.component("apiServer", verbose, ControlPlaneProfile.Builder::apiServer),
                        PodSamples.component(
                                "controllerManager", verbose, ControlPlaneProfile.Builder::controllerManager),
                        PodSamples.component("scheduler", verbose, ControlPlaneProfile.Builder::scheduler))
                .flatMap(samples -> samples);
        return Stream.of(
                        Stream.of(
                                new FieldSample("spec.tenantId", tenant -> tenant.withTenantId("t987654321")),
                                new FieldSample(
                                        path + "replicas", tenant -> tenant.withControlPlane(c -> c.replicas(3)))),
                        programs,
                        PodSamples.pods(path, (tenant, pods) -> tenant.withControlPlane(c -> c.pods(pods))),
                        Stream.of(
                                new FieldSample(
                                        path + "registrySettings.registry",
                                        tenant -> tenant.withControlPlane(
                                                c -> c.registrySettings(r -> r.registry("registry.example.com")))),
                                new FieldSample(
                                        path + "registrySettings.imageDigests[]",
                                        tenant -> tenant.withControlPlane(c -> c.registrySettings(
                                                r -> r.putImageDigest("kube-scheduler:v1.36.3", DIGEST)))),
                                new FieldSample(
                                        path + "registrySettings.imagePullSecrets",
                                        tenant -> tenant.withControlPlane(
                                                c -> c.registrySettings(r -> r.addImagePullSecret("pull")))),
                                new FieldSample(
                                        path + "startupTimeout",
                                        tenant -> tenant.withControlPlane(
                                                c -> c.startupTimeout(Duration.ofMinutes(10))))))
                .flatMap(samples -> samples);
    }

    private static Stream<FieldSample> kubernetes() {
        return Stream.of(
                        Stream.of(
                                new FieldSample(
                                        "spec.kubernetes.version", tenant -> tenant.withKubernetesVersion(NEXT_MINOR)),
                                kubernetes("featureGates[]", k -> k.putFeatureGate("HPAScaleToZero", true)),
                                kubernetes(
                                        "admissionPlugins.enabled",
                                        k -> k.admissionPlugins(p -> p.addEnabled("AlwaysPullImages"))),
                                kubernetes(
                                        "admissionPlugins.disabled",
                                        k -> k.admissionPlugins(p -> p.addDisabled("DefaultStorageClass"))),
                                kubernetes(
                                        "authentication.anonymousAccess",
                                        k -> k.anonymousAccess(AnonymousAccess.HEALTH_AND_JOINING)),
                                kubernetes(
                                        "serviceAccountIssuer",
                                        k -> k.serviceAccountIssuer("https://issuer.acme.example")),
                                kubernetes(
                                        "acceptedServiceAccountIssuers",
                                        k -> k.addAcceptedServiceAccountIssuer("https://former.acme.example"))),
                        IssuerSamples.all(),
                        AuditSamples.all(),
                        Stream.of(
                                kubernetes(
                                        "encryptionAtRest.provider",
                                        k -> k.encryptionAtRest(e -> e.provider(EncryptionProvider.AESGCM))),
                                kubernetes(
                                        "encryptionAtRest.resources",
                                        k -> k.encryptionAtRest(e -> e.addResource("configmaps")))))
                .flatMap(samples -> samples);
    }

    static FieldSample kubernetes(String field, Consumer<KubernetesProfile.Builder> change) {
        return new FieldSample("spec.kubernetes." + field, tenant -> tenant.withKubernetes(change));
    }

    private static FieldSample routed(String field, Consumer<NetworkProfile.Builder> change) {
        return network(
                field,
                n -> change.accept(n.exposure(ExposureType.CLUSTER_IP)
                        .address(Optional.empty())
                        .hostname("acme.k8s.example.com")));
    }

    private static Stream<FieldSample> network() {
        return Stream.of(
                network("exposure", n -> n.exposure(ExposureType.CLUSTER_IP)),
                network(
                        "loadBalancerClass",
                        n -> n.exposure(ExposureType.LOAD_BALANCER).loadBalancerClass("example.com/internal")),
                network(
                        "loadBalancerSourceRanges",
                        n -> n.exposure(ExposureType.LOAD_BALANCER).loadBalancerSourceRanges("203.0.113.0/24")),
                network("serviceLabels[]", n -> n.putServiceLabel("team", "platform")),
                network("serviceAnnotations[]", n -> n.putServiceAnnotation("example.com/pool", "tenants")),
                network("address", n -> n.address("127.0.0.2")),
                network(
                        "hostname",
                        n -> n.exposure(ExposureType.LOAD_BALANCER)
                                .address(Optional.empty())
                                .hostname("acme.lb.example.com")),
                network(
                        "sharesAddress",
                        n -> n.exposure(ExposureType.LOAD_BALANCER)
                                .address("192.0.2.1")
                                .sharesAddress(true)),
                routed("gateway.name", n -> n.gateway(g -> g.name("shared"))),
                routed("gateway.namespace", n -> n.gateway(g -> g.name("shared").namespace("gateways"))),
                routed(
                        "gateway.sectionName",
                        n -> n.gateway(g -> g.name("shared").sectionName("tls"))),
                routed("ownRoutes", n -> n.ownRoutes(true)),
                network("port", n -> n.port(16443)),
                network("nodePort", n -> n.exposure(ExposureType.NODE_PORT).nodePort(30443)),
                network("certSANs", n -> n.addCertSan("api.acme.example")),
                network("serviceCidrs", n -> n.serviceCidrs("10.32.0.0/16").dnsServiceIps("10.32.0.10")),
                network("podCidrs", n -> n.podCidrs("10.33.0.0/16")),
                network("allocateNodeCidrs", n -> n.allocateNodeCidrs(false)),
                network("clusterDomain", n -> n.clusterDomain("acme.example")),
                network("dnsServiceIPs", n -> n.dnsServiceIps("10.96.0.53")),
                network(
                        "egressPolicy",
                        n -> n.egressPolicy(EgressPolicy.RESTRICTED).underClusterCidrs("10.0.0.0/16")));
    }

    private static FieldSample network(String field, Consumer<NetworkProfile.Builder> change) {
        return new FieldSample("spec.networkProfile." + field, tenant -> tenant.withNetworkProfile(change));
    }

    private static Stream<FieldSample> dataStore() {
        String path = "spec.dataStore.etcd.";
        return Stream.of(
                        Stream.of(
                                new FieldSample(
                                        "spec.dataStore.name",
                                        tenant -> tenant.withDataStore(store -> store.name("shared")
                                                .etcd(EtcdProfile.builder().build()))),
                                new FieldSample(
                                        "spec.dataStore.moveFrom",
                                        tenant -> tenant.withDataStore(
                                                tenant.dataStore().movedTo("shared"))),
                                new FieldSample(
                                        "spec.dataStore.quota",
                                        tenant -> tenant.withDataStore(store -> store.quota("500Mi"))),
                                etcd("members", e -> e.members(3)),
                                etcd("quotaBackendBytes", e -> e.quotaBackendBytes("3Gi")),
                                etcd("heartbeatInterval", e -> e.heartbeatInterval(Duration.ofMillis(150))),
                                etcd("electionTimeout", e -> e.electionTimeout(Duration.ofMillis(1_500))),
                                etcd("snapshotCount", e -> e.snapshotCount(5_000)),
                                etcd("extraArgs[]", e -> e.putExtraArg("max-request-bytes", "3145728"))),
                        PodSamples.resources(
                                path,
                                (tenant, amounts) -> tenant.withDataStore(d -> d.etcd(e -> e.resources(amounts)))),
                        Stream.of(
                                etcd("storage.size", e -> e.storage(s -> s.size("40Gi"))),
                                etcd("storage.storageClassName", e -> e.storage(s -> s.storageClassName("fast")))),
                        PodSamples.pods(path, (tenant, pods) -> tenant.withDataStore(d -> d.etcd(e -> e.pods(pods)))))
                .flatMap(samples -> samples);
    }

    private static FieldSample etcd(String field, Consumer<EtcdProfile.Builder> change) {
        return new FieldSample(
                "spec.dataStore.etcd." + field, tenant -> tenant.withDataStore(store -> store.etcd(change)));
    }

    private static Stream<FieldSample> pki() {
        return Stream.of(
                pki("leafValidity", p -> p.leafValidity(Duration.ofDays(30))),
                pki("authorityValidity", p -> p.authorityValidity(Duration.ofDays(730))),
                pki("authorities.cluster.secretName", p -> p.authorities(a -> a.cluster("acme-ca"))),
                pki("authorities.frontProxy.secretName", p -> p.authorities(a -> a.frontProxy("acme-front-proxy"))),
                pki("authorities.etcd.secretName", p -> p.authorities(a -> a.etcd("acme-etcd"))),
                addon("manifests[].configMapName", a -> a.addManifest(m -> m.configMapName("cni"))),
                addon("manifests[].secretName", a -> a.addManifest(m -> m.secretName("cloud"))),
                addon(
                        "manifests[].policy",
                        a -> a.addManifest(m -> m.configMapName("cni").policy(ManifestPolicy.RECONCILE))),
                addon("konnectivity.address", a -> a.konnectivity(true).konnectivityAddress("192.0.2.8")),
                addon("konnectivity.hostname", a -> a.konnectivity(true).konnectivityHostname("tunnel.lb.example.com")),
                addon("konnectivity.port", a -> a.konnectivity(true).konnectivityPort(9132)),
                addon("konnectivity.sharesService", a -> a.konnectivity(true).konnectivitySharesService(true)),
                addon(
                        "konnectivity.serviceAnnotations[]",
                        a -> a.konnectivity(true).putKonnectivityServiceAnnotation("example.com/pool", "agents")),
                new FieldSample(
                        "spec.lifecycle.deletionPolicy",
                        tenant -> tenant.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN))),
                new FieldSample(
                        "spec.lifecycle.snapshotRecipient",
                        tenant -> tenant.withLifecycle(l -> l.snapshotRecipient(RECIPIENT))),
                new FieldSample(
                        "spec.lifecycle.allowMultiMinorUpgrade",
                        tenant -> tenant.withLifecycle(
                                l -> l.snapshotRecipient(RECIPIENT).allowMultiMinorUpgrade(true))));
    }

    private static FieldSample addon(String field, Consumer<AddonsProfile.Builder> change) {
        return new FieldSample("spec.addons." + field, tenant -> tenant.withAddons(change));
    }

    private static FieldSample pki(String field, Consumer<PkiProfile.Builder> change) {
        return new FieldSample("spec.pki." + field, tenant -> tenant.withPki(change));
    }
}
