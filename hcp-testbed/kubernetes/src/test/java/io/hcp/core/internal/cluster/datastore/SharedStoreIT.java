package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.local.RealStore;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tenants share a real etcd, on a real API server without nodes. Each tenant's credentials give access only to its own
 * key prefix, and a deleted tenant leaves nothing behind.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedStoreIT {
    private static final String NAMESPACE = "sharing";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static UnderApi under;
    private static KubernetesClient client;
    private static RealStore store;

    @BeforeAll
    static void start() {
        under = UnderApi.shared();
        client = under.client();
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        store = new RealStore(new NamespaceSecrets(client, NAMESPACE));
        try (HostedControlPlanes hcp = open()) {
            hcp.install();
            hcp.apply(store.describe());
            begin(hcp, "acme");
            begin(hcp, "globe");
        }
    }

    @AfterAll
    static void stop() {
        store.close();
    }

    private static HostedControlPlanes open() {
        return HostedControlPlanes.on(
                KubernetesBackend.using(client).inNamespace(NAMESPACE).etcd(new GrpcEtcdConnector()));
    }

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .networkProfile(n -> n.exposure(ExposureType.CLUSTER_IP))
                .dataStore(d -> d.name(RealStore.NAME))
                .build();
    }

    /** Creates a tenant as far as possible without nodes. */
    private static void begin(HostedControlPlanes hcp, String name) {
        var _ = hcp.apply(tenant(name));
        await().atMost(LIMIT)
                .until(() -> client.apps()
                                .deployments()
                                .inNamespace(NAMESPACE)
                                .withName(name)
                                .get()
                        != null);
    }

    private static String tenantId(String tenant) {
        try (HostedControlPlanes hcp = open()) {
            return hcp.get(tenant).orElseThrow().spec().tenantId().orElseThrow();
        }
    }

    /** Connects with the files and arguments of the tenant's API server. */
    private static EtcdClient as(String tenant) {
        Secret files = client.secrets()
                .inNamespace(NAMESPACE)
                .withName(tenant + "-apiserver")
                .get();
        return new GrpcEtcdConnector()
                .connect(EtcdAddress.of(
                        List.of(URI.create(argument(tenant, "--etcd-servers="))),
                        file(files, "config.datastore-ca.crt"),
                        new EtcdIdentity(
                                file(files, "pki.apiserver-etcd-client.crt"),
                                file(files, "pki.apiserver-etcd-client.key"))));
    }

    private static String file(Secret files, String key) {
        return new String(Base64.getDecoder().decode(files.getData().get(key)), StandardCharsets.UTF_8);
    }

    private static String argument(String tenant, String flag) {
        return pod(tenant).getContainers().get(0).getArgs().stream()
                .filter(argument -> argument.startsWith(flag))
                .map(argument -> argument.substring(flag.length()))
                .findFirst()
                .orElseThrow();
    }

    private static PodSpec pod(String tenant) {
        return client.apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName(tenant)
                .get()
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    /** Returns an entry under the tenant's key prefix that no API server reads. */
    private static List<KeyValue> object(String tenant) {
        String key = argument(tenant, "--etcd-prefix=") + "/something";
        return List.of(new KeyValue(Octets.utf8(key), Octets.utf8(tenant), 0));
    }

    @Test
    @Order(1)
    void tenants_whatTheirPodsAreGiven_letsEachIntoItsOwnPartAlone() {
        for (String tenant : List.of("acme", "globe")) {
            try (EtcdClient etcd = as(tenant)) {
                var _ = etcd.keys().put(object(tenant));
                String other = tenant.equals("acme") ? "globe" : "acme";
                HcpException refused = catchThrowableOfType(
                        HcpException.class, () -> etcd.keys().put(object(other)));
                assertThat(refused.kind()).isEqualTo(ErrorKind.BLOCKED);
            }
        }
        assertThat(client.apps().statefulSets().inNamespace(NAMESPACE).list().getItems())
                .isEmpty();
        try (HostedControlPlanes hcp = open()) {
            assertThat(hcp.dataStore(RealStore.NAME).orElseThrow().usage())
                    .hasSize(2)
                    .allMatch(share -> share.keys() == 1 && share.tenant().isPresent());
        }
    }

    /** There is no node, so the API server runs on this machine, with another port and directory than in its pod. */
    @Test
    @Order(2)
    void apiServer_runAsItsPodWould_keepsItsObjectsInItsPart(@TempDir Path directory) throws Exception {
        for (SecretProjection source : pod("acme").getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getProjected()))
                .map(volume -> volume.getSources().stream()
                        .flatMap(one -> Stream.ofNullable(one.getSecret()))
                        .toList())
                .filter(sources ->
                        sources.stream().anyMatch(one -> one.getName().equals("acme-apiserver")))
                .flatMap(List::stream)
                .toList()) {
            Secret files = client.secrets()
                    .inNamespace(NAMESPACE)
                    .withName(source.getName())
                    .get();
            for (KeyToPath item : source.getItems()) {
                Path file = directory.resolve(item.getPath());
                Files.createDirectories(file.resolveSibling(""));
                Files.writeString(file, file(files, item.getKey()));
            }
        }
        List<String> command =
                new ArrayList<>(List.of(Programs.provide("kube-apiserver").toString()));
        pod("acme").getContainers().get(0).getArgs().stream()
                .map(argument -> argument.replace("/etc/kubernetes", directory.toString()))
                .forEach(command::add);
        command.addAll(List.of("--secure-port=" + FreePorts.next(), "--bind-address=127.0.0.1"));
        Process apiServer = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try (EtcdClient root = store.asRoot()) {
            KeyRange part = KeyRange.below("/" + tenantId("acme") + "/");
            await().atMost(LIMIT)
                    .until(() -> !apiServer.isAlive() || root.keys().count(part) > 100);
            assertThat(apiServer.isAlive())
                    .as(Files.readString(directory.resolve("log")))
                    .isTrue();
        } finally {
            apiServer.destroyForcibly().waitFor();
        }
    }

    @Test
    @Order(3)
    void apply_noEtcdConnector_failsWithARemedy() {
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace(NAMESPACE))) {
            HcpException refused = catchThrowableOfType(HcpException.class, () -> hcp.apply(tenant("late")));

            assertThat(refused.kind()).isEqualTo(ErrorKind.UNSUPPORTED);
            assertThat(refused.remedy()).contains("KubernetesBackend.using(client).etcd(new GrpcEtcdConnector())");
            assertThat(hcp.get("late")).isEmpty();
        }
    }

    @Test
    @Order(2)
    void definition_wrongDataStores_areRefusedByTheServer() {
        try (Kubectl kubectl = under.kubectl()) {
            assertThat(kubectl.run("get", "datastores", "-n", NAMESPACE).orThrow())
                    .contains("shared")
                    .contains(store.describe().etcd().orElseThrow().endpoints().get(0));
            assertThat(kubectl.run(
                                    "patch",
                                    "datastore",
                                    "shared",
                                    "-n",
                                    NAMESPACE,
                                    "--type=merge",
                                    "-p",
                                    "{\"spec\":{\"etcd\":{\"endpoints\":[\"http://10.0.0.1:2379\"]}}}")
                            .output())
                    .contains("spec.etcd.endpoints[0]")
                    .contains("should match");
        }
    }

    /** The DataStores are created with kubectl; one of them has an unreachable server. */
    @Test
    @Order(4)
    void datastore_createdWithKubectl_reportsItsStatus() {
        GenericKubernetesResource specified = client.genericKubernetesResources("hcp.io/v1alpha1", "DataStore")
                .inNamespace(NAMESPACE)
                .withName(RealStore.NAME)
                .get();
        String yaml = "{apiVersion: hcp.io/v1alpha1, kind: DataStore, metadata: {name: %s, namespace: %s}, spec: %s}";
        try (HostedControlPlanes hcp = open();
                Kubectl kubectl = under.kubectl()) {
            Object spec = specified.get("spec");
            kubectl.apply(yaml.formatted("good", NAMESPACE, Serialization.asJson(spec)))
                    .orThrow();
            kubectl.apply(yaml.formatted(
                            "away", NAMESPACE, Serialization.asJson(spec).replaceAll(":\\d+\"", ":1\"")))
                    .orThrow();
            hcp.maintain();
            String all = await().atMost(LIMIT)
                    .until(
                            () -> kubectl.run("get", "datastores", "-n", NAMESPACE)
                                    .output(),
                            table -> table.lines()
                                            .filter(line -> line.matches("(good|away) .*(True|False).*"))
                                            .count()
                                    == 2);
            assertThat(all)
                    .containsPattern("(?m)^good +True +Serving +0 ")
                    .containsPattern("(?m)^away +False +NotReachable +0 ");
            kubectl.run("delete", "datastore", "good", "away", "-n", NAMESPACE).orThrow();
        }
    }

    @Test
    @Order(5)
    void deletion_inUse_isRefusedOrWaitsForTheTenants() {
        String acme = tenantId("acme");
        String globe = tenantId("globe");
        try (HostedControlPlanes hcp = open();
                Kubectl kubectl = under.kubectl()) {
            assertThat(catchThrowableOfType(HcpException.class, () -> hcp.deleteDataStore(RealStore.NAME)))
                    .hasMessageContaining("datastore \"shared\" is used by [acme, globe]");
            kubectl.run("delete", "datastore", "shared", "-n", NAMESPACE, "--wait=false")
                    .orThrow();
            assertThat(catchThrowableOfType(HcpException.class, () -> hcp.apply(tenant("late"))))
                    .hasMessageContaining("datastore \"shared\" is being deleted");

            hcp.delete("acme").await(LIMIT);

            assertThat(hcp.dataStore(RealStore.NAME)).isPresent();
            try (EtcdClient root = store.asRoot()) {
                assertThat(root.auth().users()).containsExactlyInAnyOrder("root", globe);
                assertThat(root.keys().count(KeyRange.below("/" + acme + "/"))).isZero();
                assertThat(root.keys().count(KeyRange.below("/" + globe + "/"))).isEqualTo(1);
            }
        }
    }

    /** Deleting the namespace immediately deletes the Secrets with the etcd credentials. */
    @Test
    @Order(6)
    void delete_namespaceIsBeingDeleted_letsTenantDataStoreAndNamespaceGo() {
        client.namespaces().withName(NAMESPACE).delete();
        await().atMost(LIMIT)
                .until(() -> client.secrets()
                                .inNamespace(NAMESPACE)
                                .withName("etcd-root")
                                .get()
                        == null);

        try (HostedControlPlanes hcp = open()) {
            hcp.delete("globe").await(LIMIT);
        }

        await().atMost(LIMIT)
                .until(() -> client.namespaces().withName(NAMESPACE).get() == null);
    }
}
