package io.hcp.testbed.maintain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.hcp.api.Condition;
import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Manifests;
import io.hcp.core.OperatorClient;
import io.hcp.testbed.Jvm;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Updates, lists and watches on a real API server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlatformApiIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String NAMESPACE = StandInCluster.NAMESPACE;

    private final StandInCluster cluster = new StandInCluster();
    private final HostedControlPlanes operator = cluster.open();

    @BeforeAll
    void maintain() {
        operator.maintain();
    }

    @AfterAll
    void close() {
        operator.close();
        cluster.close();
    }

    private static TenantControlPlane tenant(String name, String version) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(version)
                .networkProfile(network -> network.exposure(ExposureType.CLUSTER_IP))
                .build();
    }

    @Test
    void update_fromEightThreadsInTwoProcesses_losesNothingAndCreatesNothing(@TempDir Path directory) throws Exception {
        Path kubeconfig =
                Files.writeString(directory.resolve("kubeconfig"), cluster.api().kubeconfig());
        operator.create(tenant("shared", "1.36.3")).awaitReady(LIMIT);
        Process second = Jvm.start(UpdatingProcess.class, Map.of(), kubeconfig.toString(), "shared");
        try (BufferedReader output = second.inputReader()) {
            assertThat(output.readLine()).isEqualTo("started");
            UpdatingProcess.increment(operator, "shared", "first");
            assertThat(output.readLine()).isEqualTo("incremented");

            TenantControlPlane stored = operator.get("shared").orElseThrow().spec();
            String all = String.valueOf(UpdatingProcess.INCREMENTS);
            assertThat(List.of(
                            stored.labels(),
                            stored.annotations(),
                            stored.networkProfile().serviceAnnotations()))
                    .allSatisfy(counters ->
                            assertThat(counters).containsEntry("first", all).containsEntry("second", all));
            assertThat(stored.networkProfile().certSans()).hasSize(2 * UpdatingProcess.INCREMENTS);

            cluster.kubectl()
                    .run("-n", NAMESPACE, "delete", "tcp", "shared", "--wait=false")
                    .orThrow();
            UpdatingProcess.updateUntilGone(operator, "shared");
            assertThat(output.readLine()).isEqualTo("gone");
            assertThat(second.waitFor()).isZero();
        } finally {
            second.destroyForcibly();
        }
        assertThat(operator.get("shared")).isEmpty();
        System.out.printf(
                "  %d updates from 8 threads were stored; the deleted tenant stayed deleted%n",
                8 * UpdatingProcess.INCREMENTS);
    }

    @Test
    void summaries_of500Tenants_needAtMostThreeRequests() {
        operator.create(tenant("model", "1.36.3")).awaitReady(LIMIT);
        await().atMost(LIMIT)
                .until(() -> operator.summaries("").stream()
                        .anyMatch(tenant -> tenant.name().equals("model") && tenant.upToDate()));
        copyWithStatus("model", "fleet", 500);
        AtomicInteger requests = new AtomicInteger();

        try (KubernetesClient counted = counting(requests);
                HostedControlPlanes hcp =
                        HostedControlPlanes.on(KubernetesBackend.using(counted).inNamespace("fleet"))) {
            List<TenantSummary> all = hcp.summaries("");

            assertThat(requests.get()).isBetween(1, 3);
            System.out.printf(
                    "  %d tenants were listed with their status in %d request(s)%n", all.size(), requests.get());
            assertThat(all).hasSize(500).allSatisfy(tenant -> {
                assertThat(tenant.phase()).isEqualTo(TenantSummary.Phase.READY);
                assertThat(tenant.version()).contains(KubernetesVersion.parse("1.36.3"));
                assertThat(tenant.readyReplicas()).isEqualTo(2);
                assertThat(tenant.endpoint()).isPresent();
                assertThat(tenant.condition(Condition.READY)).isPresent();
            });
            assertThat(hcp.list("tenth=3")).hasSize(50);
        }
        operator.delete("model").await(LIMIT);
    }

    /** Copies a tenant's custom resource into a namespace that no operator manages. */
    private void copyWithStatus(String tenant, String namespace, int copies) {
        new Plain(cluster.client(), namespace).createNamespace();
        var tenants = cluster.client().genericKubernetesResources("hcp.io/v1alpha1", "TenantControlPlane");
        GenericKubernetesResource model =
                tenants.inNamespace(NAMESPACE).withName(tenant).get();
        IntStream.range(0, copies).parallel().forEach(i -> {
            GenericKubernetesResource copy = new GenericKubernetesResourceBuilder(model)
                    .withNewMetadata()
                    .withName("t" + i)
                    .withAnnotations(model.getMetadata().getAnnotations())
                    .addToLabels("tenth", String.valueOf(i % 10))
                    .endMetadata()
                    .build();
            copy.setMetadata(
                    tenants.inNamespace(namespace).resource(copy).create().getMetadata());
            tenants.inNamespace(namespace).resource(copy).updateStatus();
        });
    }

    private KubernetesClient counting(AtomicInteger requests) {
        Interceptor counter = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                requests.incrementAndGet();
            }
        };
        return new KubernetesClientBuilder()
                .withConfig(cluster.api().config("counted"))
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("counter", counter))
                .build();
    }

    @Test
    void watch_withoutAccessToSecrets_followsAnotherClientAcrossARestart() throws InterruptedException {
        BlockingQueue<TenantEvent> events = new LinkedBlockingQueue<>();
        try (KubernetesClient restricted = withRole("hcp-client");
                OperatorClient client = OperatorClient.using(restricted, NAMESPACE)) {
            var _ = client.watch("watched", events::add);
            assertThatThrownBy(() -> restricted.secrets().inNamespace(NAMESPACE).list())
                    .hasMessageContaining("forbidden");

            cluster.kubectl()
                    .apply(Manifests.toYaml(
                            tenant("watched", "1.35.4").withNamespace(NAMESPACE).withLabel("watched", "")))
                    .orThrow();
            expect(events, "created", event -> event.type() == TenantEvent.Type.ADDED);
            expect(
                    events,
                    "ready",
                    event -> event.tenant().ready() && event.tenant().upToDate());

            cluster.api().restartApiServer();
            System.out.println("  the API server was killed and restarted");
            cluster.node().lack("registry.k8s.io/kube-apiserver:v1.35.4");
            cluster.kubectl()
                    .run(
                            "-n",
                            NAMESPACE,
                            "delete",
                            "pods",
                            "-l",
                            "hcp.io/tenant=watched,app.kubernetes.io/component=control-plane")
                    .orThrow();
            expect(
                    events,
                    "broken",
                    event -> !event.tenant().ready() && event.tenant().readyReplicas() == 0);

            cluster.kubectl()
                    .run("-n", NAMESPACE, "delete", "tcp", "watched", "--wait=false")
                    .orThrow();
            expect(events, "deleted", event -> event.type() == TenantEvent.Type.DELETED);
        }
    }

    @Test
    void client_withoutItsRole_failsAtOnceWithTheRemedy() {
        try (KubernetesClient restricted = withRole("none");
                OperatorClient client = OperatorClient.using(restricted, NAMESPACE)) {
            assertThatThrownBy(() -> client.watch("", event -> {})).hasMessageContaining("hcp-client");
        }
    }

    private KubernetesClient withRole(String role) {
        cluster.kubectl()
                .run("-n", NAMESPACE, "create", "rolebinding", role, "--clusterrole=" + role, "--user=" + role)
                .orThrow();
        Config config = cluster.api().config(role);
        config.setImpersonateUsername(role);
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static void expect(BlockingQueue<TenantEvent> events, String what, Predicate<TenantEvent> condition)
            throws InterruptedException {
        long begun = System.nanoTime();
        TenantEvent event;
        do {
            event = Objects.requireNonNull(
                    events.poll(LIMIT.toSeconds(), TimeUnit.SECONDS), "the watch did not see the tenant " + what);
        } while (!condition.test(event));
        System.out.printf(
                "  the watch saw the tenant %s after %d s%n",
                what, Duration.ofNanos(System.nanoTime() - begun).toSeconds());
    }
}
