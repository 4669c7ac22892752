package io.hcp.e2e.nightly.local;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static io.hcp.testbed.local.LocalTestbed.describe;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.MemberStatus;
import io.hcp.api.etcd.Octets;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.time.Time;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.local.LocalTestbed;
import io.hcp.testbed.local.RealStore;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The API server compacts a dedicated etcd. A shared etcd compacts itself, with the flags from the guide. In both
 * cases, compaction happens five to ten minutes after the updates.
 */
@EndToEnd(name = "etcd-size", method = "Updates one key 400,000 times, in a dedicated and in a shared etcd")
class EtcdSizeE2E {
    private static final int UPDATES = 200_000;
    private static final int WRITERS = 16;
    private static final Octets KEY = Octets.utf8("/proof/x");
    private static final Octets VALUE = Octets.of(new byte[1_000]);
    private static final Duration FORGOTTEN = Duration.ofMinutes(12);
    private static final double SLACK = Bounds.of("etcd-size.max-growth");

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    /** An etcd under test. */
    private record Store(String name, EtcdClient etcd, URI endpoint) {
        MemberStatus status() {
            return etcd.cluster().status(endpoint);
        }

        double update() {
            ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
            try {
                CompletableFuture.allOf(IntStream.range(0, WRITERS)
                                .mapToObj(writer -> CompletableFuture.runAsync(this::write, threads))
                                .toArray(CompletableFuture[]::new))
                        .join();
            } finally {
                threads.shutdown();
            }
            double mebibytes = (double) status().sizeBytes() / (1 << 20);
            System.out.printf("  %s after %d updates: %.0f MiB%n", name, UPDATES, mebibytes);
            return mebibytes;
        }

        private void write() {
            for (int i = 0; i < UPDATES / WRITERS; i++) {
                var _ = etcd.keys().put(List.of(new KeyValue(KEY, VALUE, 0)));
            }
        }

        void awaitForgotten() {
            assertThat(Time.system().until(FORGOTTEN, () -> status().usedBytes() < status().sizeBytes() / 4))
                    .as("%s compacts old revisions", name)
                    .isTrue();
        }
    }

    @Test
    void update_oneKey200000TimesAndAgain_leavesTheStoreAsLargeAsBefore(TestReporter reporter) {
        try (RealStore shared = new RealStore(TESTBED.directory());
                HostedControlPlanes hcp = TESTBED.open(o -> o.etcd(new GrpcEtcdConnector()))) {
            hcp.apply(shared.describe());
            hcp.apply(describe("own")).awaitReady(LIMIT);
            hcp.apply(describe("sharing").withDataStore(d -> d.name(RealStore.NAME)))
                    .awaitReady(LIMIT);
            try (EtcdClient own = new GrpcEtcdConnector().connect(TESTBED.etcd("own"));
                    EtcdClient root = shared.asRoot()) {
                List<Store> stores = List.of(
                        new Store(
                                "the dedicated etcd",
                                own,
                                TESTBED.etcd("own").endpoints().get(0)),
                        new Store("the shared etcd", root, shared.endpoint()));
                List<Double> once = stores.stream().map(Store::update).toList();
                stores.forEach(Store::awaitForgotten);
                List<Double> twice = stores.stream().map(Store::update).toList();
                IntStream.range(0, stores.size())
                        .forEach(i -> assertThat(twice.get(i)).isLessThanOrEqualTo(once.get(i) * SLACK));
                Figure.publish(
                        reporter,
                        String.format(
                                Locale.ROOT,
                                "after %d updates and after twice as many, a dedicated etcd held %.0f and %.0f MiB, and a shared etcd %.0f and %.0f MiB",
                                UPDATES,
                                once.get(0),
                                twice.get(0),
                                once.get(1),
                                twice.get(1)));
            }
            List.of("own", "sharing").forEach(name -> hcp.delete(name).await(SOON));
        }
    }
}
