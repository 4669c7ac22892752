package io.hcp.e2e.nightly.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditStage;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.maintain.Maintainer;
import io.hcp.core.internal.maintain.MaintenancePace;
import io.hcp.e2e.nightly.operator.RealTenants.Read;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.Instance;
import io.hcp.e2e.support.pods.AuditedRequests;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import io.hcp.testbed.fake.VirtualTime;
import io.hcp.testbed.maintain.Plain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/**
 * Measures the cost of reconciling healthy tenants. The load on the under cluster is measured with 1,000 tenants
 * without pods on a real API server. The load on the tenants is measured with three real tenants and a virtual clock.
 */
@EndToEnd(
        name = "fleet-rest",
        method =
                "Counts the requests of 1,000 idle tenants without pods to the under cluster, and of the probes of three local tenants",
        isolated = true)
@TestMethodOrder(MethodOrderer.MethodName.class)
class FleetRestE2E {
    private static final int TENANTS = Integer.getInteger("hcp.tenants", 1_000);
    private static final String NAMESPACE = "tenants";
    private static final String AGENT = "maintainer";

    private static final String EMPTY = "empty";

    private static final Duration START = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);
    private static final Duration SETTLED = Duration.ofMinutes(10);

    private static final Duration REST = Duration.ofMinutes(3);
    private static final double MIB = 1 << 20;

    private static final List<String> REAL = List.of("blue", "green", "red");
    private static final Duration SHORTEST = Duration.ofMinutes(10);
    private static final Duration LONGEST = Duration.ofMinutes(15);
    private static final Duration HOURS = Duration.ofHours(3);

    private static void tell(String format, Object... figures) {
        System.out.printf(Locale.ROOT, "  " + format + "%n", figures);
    }

    private static AuditPolicy requests() {
        return AuditPolicy.builder()
                .addOmitStages(AuditStage.REQUEST_RECEIVED)
                .addRule(rule -> rule.level(AuditLevel.METADATA).addUser("admin"))
                .build();
    }

    /** Waits in real time. */
    private static void pass(Duration duration) {
        Instant end = Instant.now().plus(duration);
        await().pollInterval(Duration.ofSeconds(1))
                .atMost(duration.plusMinutes(1))
                .until(() -> Instant.now().isAfter(end));
    }

    @Test
    void maintain_manyIdleTenants_sendsFewRequests(TestReporter reporter) throws IOException {
        Path kubeconfig = Files.createTempFile("hcp-", ".kubeconfig");
        try (UnderApi under = new UnderApi(requests(), Map.of("controllers", StoredFleet.NO_PODS))) {
            Files.writeString(kubeconfig, under.kubeconfig());
            List.of(NAMESPACE, EMPTY).forEach(name -> new Plain(under.client(), name).createNamespace());
            try (HostedControlPlanes hcp = HostedControlPlanes.on(
                    KubernetesBackend.using(under.client()).inNamespace(NAMESPACE))) {
                hcp.install();
            }
            double before;
            try (Instance idle = Instance.start(Jvm.classPath(), kubeconfig, EMPTY, "idle")) {
                pass(START);
                before = idle.heap();
            }
            long begun = System.nanoTime();
            new StoredFleet(under.client(), NAMESPACE).store(0, TENANTS);
            tell("%d tenants are stored after %.0f s", TENANTS, (System.nanoTime() - begun) / 1e9);
            try (Instance maintainer = Instance.start(Jvm.classPath(), kubeconfig, NAMESPACE, AGENT)) {
                rest(reporter, under, maintainer, before);
            }
        } finally {
            Files.delete(kubeconfig);
        }
    }

    private static void rest(TestReporter reporter, UnderApi under, Instance maintainer, double before)
            throws IOException {
        Instant begun = Instant.now();
        AuditedRequests first = settled(under, begun);
        tell(
                "it has looked at all of them after %d s, with %d requests; it wrote %s",
                Duration.between(begun, Instant.now()).toSeconds(),
                first.counted(),
                first.objects().isEmpty() ? "nothing but that it has looked" : first.objects());
        Instant since = Instant.now();
        pass(REST);
        AuditedRequests all = AuditedRequests.of(under.auditLog(), AGENT, since);
        double seconds = Duration.between(since, Instant.now()).toMillis() / 1e3;
        all.kinds().forEach((kind, count) -> tell("  %5d %s", count, kind));
        double perSecond = (all.counted() + all.beside()) / seconds;
        double heap = (maintainer.heap() - before) / TENANTS / MIB;
        tell("at rest for %.0f s: %.2f requests per second, %.3f MiB of heap per tenant", seconds, perSecond, heap);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "%d idle tenants caused %.2f requests/s to the under cluster in total, and used %.3f MiB of heap each",
                        TENANTS,
                        perSecond,
                        heap));
        assertThat(first.objects()).isEmpty(); // the stored objects needed no change
        assertThat(perSecond).isLessThan(Bounds.of("fleet-rest.max-requests-per-second"));
        assertThat(heap).isLessThanOrEqualTo(Bounds.of("fleet-rest.max-heap-mib-per-tenant"));
    }

    /**
     * Waits until as many Leases were released as there are tenants, one per reconcile, and returns the requests so
     * far.
     */
    private static AuditedRequests settled(UnderApi under, Instant begun) throws IOException {
        await().pollInterval(POLL_INTERVAL)
                .atMost(SETTLED)
                .until(() -> AuditedRequests.of(under.auditLog(), AGENT, begun)
                                .kinds()
                                .getOrDefault("delete leases", 0)
                        >= TENANTS);
        pass(POLL_INTERVAL);
        return AuditedRequests.of(under.auditLog(), AGENT, begun);
    }

    /** A maintainer that runs on a virtual clock. */
    private static final class Turned implements AutoCloseable {
        private final UnderWorld world = new UnderWorld();
        private final FakeUnderCluster cluster = world.open();
        private final Queue<Runnable> polls = new ConcurrentLinkedQueue<>();
        private final HostedControlPlanes hcp;
        private final Maintainer maintainer;

        Turned(RealTenants real) throws IOException {
            world.time()
                    .advance(Duration.between(
                            VirtualTime.BEGINNING, Instant.now())); // the real CAs are valid only from today
            real.describe(world);
            ClusterBackend backend = new ClusterBackend(real.in(cluster, world), world.time(), new Random(1));
            hcp = HostedControlPlanes.on(backend);
            maintainer = new Maintainer(
                    backend.maintenance().orElseThrow(), hcp::reconcile, MaintenancePace.DEFAULT, polls::add);
            maintainer.start();
            REAL.forEach(name -> hcp.apply(real.described(name)).awaitReady(Duration.ofMinutes(30)));
        }

        void pass(Duration duration) {
            for (long passed = 0; passed < duration.toSeconds(); passed += 5) {
                world.time().advance(Duration.ofMillis(4_500));
                cluster.pass(Duration.ofMillis(500));
                for (Runnable onPoll = polls.poll(); onPoll != null; onPoll = polls.poll()) {
                    onPoll.run();
                }
            }
        }

        @Override
        public void close() {
            maintainer.close();
            hcp.close();
        }
    }

    @Test
    void probe_realTenants_sendsFewRequestsAndFindsMissingObjects(TestReporter reporter) throws IOException {
        try (RealTenants real = new RealTenants(REAL);
                Turned turned = new Turned(real)) {
            turned.pass(HOURS);
            for (String tenant : REAL) {
                judge(real, tenant);
            }
            int most = real.reads().stream().mapToInt(Read::requests).max().orElseThrow();
            Figure.goalAtMost(reporter, "fleet-rest.goal-requests-per-probe", most);
            Mended repaired = new Mended(real, turned);
            repaired.afterDeletion();
            repaired.afterChanges();
            Figure.publish(
                    reporter,
                    "each of %d real tenants received at most %d requests per probe, and one probe every %d to %d min"
                            .formatted(REAL.size(), most, SHORTEST.toMinutes(), LONGEST.toMinutes()));
        }
    }

    private static void judge(RealTenants real, String tenant) throws IOException {
        List<Read> reads = real.reads().stream()
                .filter(read -> read.tenant().equals(tenant))
                .toList();
        AuditedRequests logged = AuditedRequests.of(real.auditLog(tenant), "hcp");
        int requests = logged.counted() + logged.beside();
        List<Duration> pauses = IntStream.range(1, reads.size())
                .mapToObj(i ->
                        Duration.between(reads.get(i - 1).at(), reads.get(i).at()))
                .toList();
        tell(
                "%s: %d passes in %d h, %d requests in its audit log; minutes between them: %s",
                tenant,
                reads.size(),
                HOURS.toHours(),
                requests,
                pauses.stream().map(Duration::toMinutes).toList());
        assertThat(reads)
                .hasSizeGreaterThan(10)
                .allMatch(read ->
                        read.requests() > 1 && read.requests() <= Bounds.count("fleet-rest.max-requests-per-probe"));
        assertThat(requests).isEqualTo(reads.stream().mapToInt(Read::requests).sum());
        assertThat(pauses)
                .allMatch(pause -> pause.compareTo(SHORTEST) >= 0)
                .allMatch(pause -> pause.compareTo(LONGEST.plusSeconds(10)) <= 0);
    }

    /** Deletes or changes objects inside a real tenant, and asserts that the next probe leads to their repair. */
    private record Mended(RealTenants real, Turned turned) {
        private static final String ADMINISTRATORS = "kubeadm:cluster-admins";
        private static final String KUBELETS = "kubeadm:apiserver-kubelet-client";

        private KubernetesClient client(String tenant) {
            return new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(real.tenant(tenant).kubeconfig(k -> k.user("somebody"))))
                    .build();
        }

        /** Deleting the ClusterRoleBinding also removes the permissions of the user who deletes it. */
        void afterDeletion() {
            try (KubernetesClient client = client("red")) {
                var endpoints = client.endpoints().inNamespace("default").withName("kubernetes");
                var slice = client.discovery()
                        .v1()
                        .endpointSlices()
                        .inNamespace("default")
                        .withName("kubernetes");
                var binding = client.rbac().clusterRoleBindings().withName(ADMINISTRATORS);
                String address = endpoints.get().getSubsets().toString();
                endpoints.delete();
                slice.delete();
                binding.delete();
                turned.pass(LONGEST.plusMinutes(1));
                assertThat(endpoints.get().getSubsets()).hasToString(address);
                assertThat(slice.get()).isNotNull();
                assertThat(binding.get().getSubjects()).hasSize(1);
                tell("red: Endpoints, EndpointSlice and ClusterRoleBinding that were deleted are back a pass later");
            }
        }

        /** The {@code roleRef} of a binding is immutable, so the binding must be recreated. */
        void afterChanges() {
            try (KubernetesClient client = client("blue")) {
                var endpoints = client.endpoints().inNamespace("default").withName("kubernetes");
                var binding = client.rbac().clusterRoleBindings().withName(KUBELETS);
                String address = endpoints.get().getSubsets().toString();
                var _ = endpoints.edit(found -> found.edit().withSubsets().build());
                var other = binding.get()
                        .edit()
                        .editMetadata()
                        .withResourceVersion(null)
                        .withUid(null)
                        .endMetadata()
                        .editRoleRef()
                        .withName("view")
                        .endRoleRef()
                        .build();
                binding.delete();
                client.resource(other).create();
                turned.pass(LONGEST.plusMinutes(1));
                assertThat(endpoints.get().getSubsets()).hasToString(address);
                assertThat(binding.get().getRoleRef().getName()).isEqualTo("system:kubelet-api-admin");
                tell("blue: Endpoints that were emptied and a ClusterRoleBinding to another role are as before");
            }
        }
    }
}
