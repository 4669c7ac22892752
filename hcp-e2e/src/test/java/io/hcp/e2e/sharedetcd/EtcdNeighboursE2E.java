package io.hcp.e2e.sharedetcd;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static io.hcp.testbed.local.LocalTestbed.describe;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.DataStoreShare;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.usage.ApiUsage;
import io.hcp.api.usage.Latency;
import io.hcp.api.usage.TenantUsage;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.local.LocalTestbed;
import io.hcp.testbed.local.RealStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Stores the keys of 60 tenants in one etcd. Only two have a running control plane, and one of these writes at full
 * speed.
 */
@EndToEnd(
        name = "etcd-neighbours",
        method =
                "Adds 60 tenants to a real shared etcd, and measures one tenant's latency beside a neighbour that writes constantly")
class EtcdNeighboursE2E {
    private static final int FEW = 5;
    private static final int ALL = 60;
    private static final int KEYS = 1_000;
    private static final int BATCH = 100;
    private static final int RUNS = 5; // odd, for the median
    private static final int CHANGES = 500;
    private static final int WRITERS = 16;
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final Octets VALUE = Octets.of(new byte[1_000]);

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    /** The time and the number of etcd requests needed to plan a tenant and admit it to the shared etcd. */
    private record Entry(double milliseconds, double requests) {}

    @Test
    void sixtyTenants_oneOfWhichWritesAllTheTime(TestReporter reporter) {
        try (RealStore store = new RealStore(TESTBED.directory());
                EtcdClient root = store.asRoot();
                HostedControlPlanes hcp = TESTBED.open(o -> o.etcd(new GrpcEtcdConnector()))) {
            hcp.apply(store.describe());
            for (String name : List.of("noisy", "quiet")) {
                hcp.apply(describe(name).withTenantId(id(name)).withDataStore(d -> d.name(RealStore.NAME)))
                        .awaitReady(LIMIT);
            }
            fill(root, 2, FEW - 1);
            var _ = letIn(hcp, store, root); // warms up the JVM
            Entry few = letIn(hcp, store, root);
            fill(root, FEW - 1, ALL - 1);
            Entry all = letIn(hcp, store, root);
            System.out.printf(
                    "  tenant %d is let in with %.0f requests in %.1f ms, tenant %d with %.0f in %.1f ms%n",
                    FEW, few.requests(), few.milliseconds(), ALL, all.requests(), all.milliseconds());

            Duration alone = changes(hcp, "quiet");
            AtomicLong writes = new AtomicLong();
            Duration beside = besideNoise(store, writes, () -> {
                Duration found = changes(hcp, "quiet");
                tellReported(hcp);
                return found;
            });
            List<DataStoreShare> shares =
                    hcp.dataStore(RealStore.NAME).orElseThrow().usage();
            assertThat(shares).hasSizeGreaterThanOrEqualTo(ALL - 1);
            List.of("noisy", "quiet").forEach(name -> hcp.delete(name).await(SOON));
            String figure = String.format(
                    Locale.ROOT,
                    "admitting tenant number %d took %.0f etcd requests, the same as number %d, and %.2f times as long; the p99 latency of a tenant's updates"
                            + " was %d ms alone, and %d ms while another tenant made %d writes",
                    ALL,
                    all.requests(),
                    FEW,
                    all.milliseconds() / few.milliseconds(),
                    alone.toMillis(),
                    beside.toMillis(),
                    writes.get());
            assertThat(all.requests()).as(figure).isEqualTo(few.requests());
            assertThat(all.milliseconds())
                    .as(figure)
                    .isLessThanOrEqualTo(Bounds.of("etcd-neighbours.max-ratio") * few.milliseconds());
            Figure.publish(reporter, figure);
        }
    }

    private static String id(Object tenant) {
        return "tenant" + tenant;
    }

    /** Admits tenants to the etcd and stores keys for them, without running their control planes. */
    private static void fill(EtcdClient root, int from, int to) {
        for (int number = from; number < to; number++) {
            String id = id(number);
            new EtcdTenancy(root, id).ensure();
            for (int key = 0; key < KEYS; key += BATCH) {
                var _ = root.keys()
                        .put(IntStream.range(key, key + BATCH)
                                .mapToObj(i -> new KeyValue(Octets.utf8("/%s/%05d".formatted(id, i)), VALUE, 0))
                                .toList());
            }
        }
    }

    private static Entry letIn(HostedControlPlanes hcp, RealStore store, EtcdClient root) {
        TenantControlPlane next = describe("next").withTenantId(id("next")).withDataStore(d -> d.name(RealStore.NAME));
        List<Double> times = new ArrayList<>();
        long requests = 0;
        for (int run = 0; run < RUNS; run++) {
            long before = store.administrativeRequests();
            long begun = System.nanoTime();
            assertThat(hcp.plan(next).obstacles()).isEmpty();
            new EtcdTenancy(root, id("next")).ensure();
            times.add((System.nanoTime() - begun) / 1e6);
            requests += store.administrativeRequests() - before;
            new EtcdTenancy(root, id("next")).wipe();
        }
        return new Entry(times.stream().sorted().toList().get(RUNS / 2), (double) requests / RUNS);
    }

    /** Updates a ConfigMap repeatedly through the tenant's API server, and returns the p99 latency. */
    private static Duration changes(HostedControlPlanes hcp, String tenant) {
        Config config = Config.fromKubeconfig(hcp.get(tenant).orElseThrow().kubeconfig(k -> k.user("tester")));
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            ConfigMap map = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName("changed")
                    .withNamespace("default")
                    .endMetadata()
                    .build();
            List<Long> times = new ArrayList<>();
            for (int i = 0; i < CHANGES; i++) {
                map.setData(Map.of("number", Integer.toString(i)));
                long begun = System.nanoTime();
                var _ = client.resource(map).createOr(existing -> existing.update());
                times.add(System.nanoTime() - begun);
            }
            return Duration.ofNanos(times.stream().sorted().toList().get(CHANGES * 99 / 100));
        }
    }

    /**
     * Prints the datastore latency that the library reports for the quiet tenant. The tenant writes during the whole
     * window, because an idle API server sends requests to its datastore only every ten seconds.
     */
    private static void tellReported(HostedControlPlanes hcp) {
        CompletableFuture<TenantUsage> usage = CompletableFuture.supplyAsync(
                () -> hcp.get("quiet").orElseThrow().usage(WINDOW), Thread.ofPlatform()::start);
        while (!usage.isDone()) {
            var _ = changes(hcp, "quiet");
        }
        Latency datastore = usage.join().api().flatMap(ApiUsage::datastore).orElseThrow();
        System.out.println("  reported meanwhile of the other tenant's datastore: " + datastore);
    }

    private static void end(ExecutorService writers) {
        writers.shutdown();
        try {
            assertThat(writers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Measured {
        Duration measure();
    }

    private static Duration besideNoise(RealStore store, AtomicLong writes, Measured measured) {
        AtomicBoolean over = new AtomicBoolean();
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        try (EtcdClient noisy = store.as(id("noisy"))) {
            for (int writer = 0; writer < WRITERS; writer++) {
                Octets key = Octets.utf8("/" + id("noisy") + "/" + writer);
                writers.execute(() -> {
                    while (!over.get()) {
                        var _ = noisy.keys().put(List.of(new KeyValue(key, VALUE, 0)));
                        writes.incrementAndGet();
                    }
                });
            }
            try {
                return measured.measure();
            } finally {
                over.set(true);
                end(writers);
            }
        }
    }
}
