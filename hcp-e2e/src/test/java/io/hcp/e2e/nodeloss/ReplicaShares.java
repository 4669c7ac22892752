package io.hcp.e2e.nodeloss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.support.pods.Screen;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Measures how the requests of 200 long-lived connections spread over a tenant's API servers, using their metrics. */
final class ReplicaShares {
    /** No other client lists this resource. */
    private static final String RESOURCE = "limitranges";

    private static final int CLIENTS = 200;
    private static final double LEAST = Bounds.of("pods-ha.min-replica-share");
    private static final double MOST = Bounds.of("pods-ha.max-replica-share");
    private static final Duration PERIOD = Duration.ofSeconds(15);

    private final TenantAccess access;
    private final Supplier<List<Pod>> replicas;
    private SortedMap<String, Double> counted = new TreeMap<>();

    ReplicaShares(TenantAccess access, Supplier<List<Pod>> replicas) {
        this.access = access;
        this.replicas = replicas;
    }

    /** Starts the clients whose requests are counted: one request a second on each connection. */
    static Load startClients(TenantAccess access) {
        return Load.start(
                access,
                options -> options.newConnections(0)
                        .longLived(CLIENTS)
                        .longLivedConnections(CLIENTS)
                        .onlyRead("/api/v1/namespaces/default/" + RESOURCE));
    }

    /** Waits until each replica's share of the requests is within the bounds, and returns the seconds that took. */
    double awaitEven(int copies, Duration limit) {
        long begun = System.nanoTime();
        begin(limit);
        await().atMost(limit)
                .ignoreExceptions()
                .pollDelay(PERIOD)
                .pollInterval(PERIOD)
                .untilAsserted(() -> {
                    SortedMap<String, Double> shares = next();
                    Screen.tell(String.format(
                            Locale.ROOT,
                            "after %.0f s the clients are spread %s",
                            since(begun),
                            shares.values().stream()
                                    .map(share -> String.format(Locale.ROOT, "%.0f %%", 100 * share))
                                    .toList()));
                    assertThat(shares.values()).hasSize(copies).allMatch(share -> share >= LEAST && share <= MOST);
                });
        return since(begun);
    }

    /** Returns the replicas' shares of the requests in the last period of the given time. */
    DoubleSummaryStatistics after(Duration time) {
        Duration limit = time.multipliedBy(2);
        await().pollDelay(time.minus(PERIOD)).atMost(limit).until(() -> true);
        begin(limit);
        return await()
                .pollDelay(PERIOD)
                .atMost(limit)
                .ignoreExceptions()
                .until(this::next, shares -> true)
                .values()
                .stream()
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
    }

    /** An API server that is busy with new clients may be slow to serve its metrics. */
    private void begin(Duration limit) {
        counted = await().atMost(limit).ignoreExceptions().until(this::count, counts -> true);
    }

    private SortedMap<String, Double> next() {
        SortedMap<String, Double> before = counted;
        counted = count();
        SortedMap<String, Double> shares = new TreeMap<>();
        counted.forEach((pod, count) -> shares.put(pod, count - before.getOrDefault(pod, 0.0)));
        double all = shares.values().stream().mapToDouble(Double::doubleValue).sum();
        shares.replaceAll((pod, count) -> count / all);
        return shares;
    }

    private SortedMap<String, Double> count() {
        SortedMap<String, Double> counts = new TreeMap<>();
        for (Pod pod : replicas.get()) {
            try {
                double requests = access.at(pod.getStatus().getPodIP())
                        .get("/metrics")
                        .lines()
                        .filter(line -> line.startsWith("apiserver_request_total{"))
                        .filter(line ->
                                line.contains("resource=\"" + RESOURCE + "\"") && line.contains("verb=\"LIST\""))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                        .sum();
                counts.put(pod.getMetadata().getName(), requests);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return counts;
    }

    private static double since(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }
}
