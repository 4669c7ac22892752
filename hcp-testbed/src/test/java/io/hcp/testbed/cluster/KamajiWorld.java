package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.adoption.SavedObjects;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.core.internal.yaml.JsonText;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import io.hcp.pki.ServiceAccountKey;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import io.hcp.testbed.fake.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A tenant of Kamaji on the in-memory under cluster, with its data in a shared etcd. Kamaji's operator is not
 * simulated.
 */
public final class KamajiWorld {

    public static final Duration LIMIT = Duration.ofHours(1);
    public static final String SCHEMA = "7c1e52a0-33f4-4b8e-9d51-0a6f2c9be417";
    public static final String RESOURCE = KamajiTenant.KIND + " acme";
    public static final String KUBELET_CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubelet-config";
    public static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .dataStore(store -> store.name("shared"))
            .addons(addons -> addons.coreDns(true).konnectivity(true).konnectivitySharesService(true))
            .build();

    private static final Clock CLOCK = new VirtualTime().clock();
    public static final Credential AUTHORITY = CertificateAuthority.create("kubernetes", Duration.ofDays(3_650), CLOCK)
            .credential();
    private static final Credential PROXY = CertificateAuthority.create("front-proxy-ca", Duration.ofDays(3_650), CLOCK)
            .credential();
    public static final ServiceAccountKey ACCOUNTS = ServiceAccountKey.create(KeyAlgorithm.ECDSA_P256);
    private static final String KUBELETS =
            "{\"data\": {\"kubelet\": \"of Kamaji\"}, \"metadata\": {\"name\": \"kubelet-config\"}}";
    private static final KeyValue DATA =
            new KeyValue(Octets.utf8("/" + SCHEMA + "/configmaps/shop/prices"), Octets.utf8("7"), 0);

    public final UnderWorld world;
    private final Map<String, Map<String, Object>> original;

    public KamajiWorld() {
        this(SharingWorld.open());
    }

    public KamajiWorld(UnderWorld world) {
        this.world = world;
        world.applyAsOther(new ClusterObject(KamajiTenant.KIND, Models.read("""
                {"metadata": {"name": "acme", "namespace": "tenants", "finalizers": ["finalizer.kamaji.clastix.io"]},
                 "spec": {"kubernetes": {"version": "v1.35.4"}, "networkProfile": {"dnsServiceIPs": ["10.128.0.10"]},
                          "controlPlane": {"deployment": {"extraArgs": {"apiServer": ["--event-ttl=2h"]}}}},
                 "status": {"storage": {"driver": "etcd"}, "kubernetesResources": {"version": {"status": "Ready", "version": "v1.35.4"}}}}
                """)));
        create(Kind.SERVICE, "acme", "service", """
                {"spec": {"type": "LoadBalancer", "selector": {"kamaji.clastix.io/name": "acme"},
                          "ports": [{"name": "kube-apiserver", "port": 7443, "targetPort": 7443, "nodePort": 30101},
                                    {"name": "konnectivity-server", "port": 8132, "targetPort": 8132, "nodePort": 30102}]}}
                """);
        createDeployment();
        secret("acme-ca", Map.of("tls.crt", AUTHORITY.certificatePem(), "tls.key", AUTHORITY.keyPem()));
        secret(
                "acme-front-proxy-ca-certificate",
                Map.of("front-proxy-ca.crt", PROXY.certificatePem(), "front-proxy-ca.key", PROXY.keyPem()));
        secret("acme-sa-certificate", Map.of("sa.pub", ACCOUNTS.publicKeyPem(), "sa.key", ACCOUNTS.privateKeyPem()));
        create(
                Kind.SECRET,
                "acme-datastore-config",
                "datastore-config",
                "{\"metadata\": {\"finalizers\": [\"finalizer.kamaji.clastix.io/datastore-secret\"]}}");
        SharingWorld.asRoot(world, etcd -> {
            new EtcdTenancy(etcd, SCHEMA).ensure();
            var _ = etcd.keys().put(List.of(DATA));
        });
        world.inside().change("acme", KUBELET_CONFIG, Optional.of(KUBELETS));
        var _ = world.objects();
        world.time().advance(Duration.ofMinutes(1));
        original = described();
    }

    private void createDeployment() {
        create(Kind.DEPLOYMENT, "acme", "deployment", """
                {"spec": {"replicas": 2, "selector": {"matchLabels": {"kamaji.clastix.io/name": "acme"}}, "template": {
                  "metadata": {"labels": {"kamaji.clastix.io/name": "acme", "kamaji.clastix.io/component": "deployment"}},
                  "spec": {"containers": [
                    {"name": "kube-apiserver", "args": ["--advertise-address=%s", "--secure-port=7443", "--etcd-prefix=/%s", "--event-ttl=2h",
                      "--service-cluster-ip-range=10.128.0.0/16", "--service-account-issuer=https://kubernetes.default.svc.cluster.local"]},
                    {"name": "kube-controller-manager", "args": ["--cluster-cidr=10.36.0.0/16"]}]}}}}
                """.formatted(address(), SCHEMA));
    }

    public String address() {
        return String.valueOf(object("Service acme")
                .objects("status", "loadBalancer", "ingress")
                .get(0)
                .get("ip"));
    }

    private void secret(String name, Map<String, String> texts) {
        Map<String, String> data = new TreeMap<>(texts);
        data.replaceAll((key, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        create(Kind.SECRET, name, name, JsonText.write(Map.of("data", data)));
    }

    /** Gives the tenant an Ingress or a TLSRoute, and returns it. */
    @CanIgnoreReturnValue
    public ClusterObject addRoute(String field, Kind kind) {
        world.restore(
                List.of(object(RESOURCE).with("Acme.example.com:443", "spec", "controlPlane", field, "hostname")));
        create(kind, "acme", field, "{\"spec\": {\"rules\": [{}]}}");
        return object(kind + " acme");
    }

    private void create(Kind kind, String name, String component, String json) {
        Map<String, Object> owner = Map.of(
                "apiVersion",
                KamajiTenant.KIND.apiVersion(),
                "kind",
                "TenantControlPlane",
                "name",
                "acme",
                "controller",
                true,
                "uid",
                object(RESOURCE).uid().orElseThrow());
        world.applyAsOther(new ClusterObject(kind, Models.read(json))
                .with(kind.apiVersion(), "apiVersion")
                .with(kind.name(), "kind")
                .with(name, "metadata", "name")
                .with("tenants", "metadata", "namespace")
                .with(
                        Map.of(KamajiTenant.NAME_LABEL, "acme", "kamaji.clastix.io/component", component),
                        "metadata",
                        "labels")
                .with(List.of(owner), "metadata", "ownerReferences"));
    }

    public ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    public void on(Consumer<HostedControlPlanes> work) {
        on(world.open(), work);
    }

    public void on(FakeUnderCluster cluster, Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            work.accept(hcp);
        }
    }

    public void adopt() {
        on(hcp -> hcp.adoptions().start(ACME).await(LIMIT));
    }

    /** Returns the ready pods that the Service selects. */
    public List<ClusterObject> serving() {
        Map<String, Object> selector = object("Service acme").object("spec", "selector");
        return pods().filter(pod -> pod.object("metadata", "labels").entrySet().containsAll(selector.entrySet()))
                .filter(pod -> pod.objects("status", "conditions").contains(Map.of("type", "Ready", "status", "True")))
                .toList();
    }

    private Stream<ClusterObject> pods() {
        return world.objects().values().stream().filter(object -> object.kind().equals(Kind.POD));
    }

    /** Returns all objects except pods, without the fields that the API server sets. */
    private Map<String, Map<String, Object>> described() {
        Map<String, Map<String, Object>> all = new TreeMap<>();
        world.objects().forEach((id, object) -> {
            ClusterObject plain = SavedObjects.creatable(object).with(null, "metadata", "managedFields");
            if (!object.kind().equals(Kind.POD) && !object.kind().equals(Kind.DATA_STORE)) {
                all.put(
                        id,
                        plain.with(plain.object("metadata", "annotations"), "metadata", "annotations")
                                .tree());
            }
        });
        return all;
    }

    public void assertIsKamajis() {
        assertThat(described().keySet()).isEqualTo(original.keySet());
        described().forEach((id, object) -> assertThat(object).as(id).isEqualTo(original.get(id)));
        assertThat(pods()).hasSize(2).containsExactlyElementsOf(serving());
        assertThat(object("DataStore shared").texts("metadata", "finalizers"))
                .noneMatch(finalizer -> finalizer.contains(SCHEMA));
        assertThat(world.inside().read("acme", KUBELET_CONFIG).map(Models::read))
                .contains(Models.read(KUBELETS));
        assertThat(world.inside().list("acme", "/apis/apps/v1")).isEmpty();
        assertHasData();
    }

    public void assertIsAdopted() {
        assertThat(pods())
                .hasSize(2)
                .containsExactlyElementsOf(serving())
                .allMatch(pod -> pod.label("hcp.io/tenant").isPresent());
        assertThat(object("Service acme").objects("spec", "ports"))
                .extracting(port -> port.get("port") + ":" + port.get("nodePort"))
                .containsExactly("7443:30101", "8132:30102");
        assertThat(object("Secret acme-ca").object("data"))
                .isEqualTo(new ClusterObject(Kind.SECRET, Objects.requireNonNull(original.get("Secret acme-ca")))
                        .object("data"));
        on(hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
        assertHasData();
    }

    public void assertIsConfirmed() {
        assertIsAdopted();
        assertThat(world.objects().toString()).doesNotContain("kamaji", "acme.adoption", "acme-sa-certificate");
        assertThat(world.objects().values())
                .noneMatch(
                        object -> object.with(null, "status").tree().toString().contains("kamaji")
                                || object.annotation("hcp.io/adoption").isPresent());
    }

    public void assertHasData() {
        SharingWorld.asRoot(world, etcd -> {
            assertThat(etcd.keys().names(KeyRange.only(DATA.key()), 1)).hasSize(1);
            assertThat(new EtcdTenancy(etcd, SCHEMA).isEnsured()).isTrue();
        });
    }
}
