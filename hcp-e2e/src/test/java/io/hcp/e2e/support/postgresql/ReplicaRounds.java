package io.hcp.e2e.support.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.ControlPlane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Runs concurrent clients that write through one of a tenant's three replicas and list through another. Each list must
 * contain the preceding write. {@code toString()} returns the figure to publish.
 */
public final class ReplicaRounds implements AutoCloseable {
    private static final int REPLICAS = 3;
    private static final int WRITERS = 16;
    private static final String NUMBER = "number";

    private final List<KubernetesClient> replicas;
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicInteger retried = new AtomicInteger();
    private final AtomicLong slowest = new AtomicLong();
    private double seconds;

    /** A database fault to inject during the run. */
    public interface Trouble {
        void happen() throws Exception;
    }

    public ReplicaRounds(KubernetesClient cluster, String namespace, ControlPlane tenant) {
        replicas = cluster
                .pods()
                .inNamespace(namespace)
                .withLabel("app.kubernetes.io/component", "control-plane")
                .withLabel("hcp.io/tenant", tenant.spec().name())
                .list()
                .getItems()
                .stream()
                .map(pod -> new ConfigBuilder(Config.fromKubeconfig(tenant.kubeconfig(k -> k.user("jane"))))
                        .withMasterUrl("https://" + pod.getStatus().getPodIP() + ":6443")
                        .withTrustCerts(true) // the serving certificate does not contain the pod IP
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .map(config -> new KubernetesClientBuilder().withConfig(config).build())
                .toList();
        assertThat(replicas).hasSize(REPLICAS);
    }

    /** Runs {@code enough} rounds, and injects the fault {@code troubles} times at equal intervals. */
    public void run(int enough, int troubles, Trouble trouble) throws Exception {
        long begun = System.nanoTime();
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        List<Future<?>> running = new ArrayList<>();
        try {
            for (int writer = 0; writer < WRITERS; writer++) {
                int number = writer;
                running.add(writers.submit(() -> writeAndList(enough, number)));
            }
            for (int part = 1; part <= troubles; part++) {
                int until = enough * part / (troubles + 1);
                await().atMost(Duration.ofMinutes(20))
                        .until(() -> rounds.get() >= until || running.stream().anyMatch(Future::isDone));
                System.out.printf("  %,d rounds; now the database has trouble%n", rounds.get());
                trouble.happen();
            }
            for (Future<?> writer : running) {
                var _ = writer.get();
            }
            seconds = (System.nanoTime() - begun) / 1e9;
        } finally {
            writers.shutdownNow();
        }
    }

    private void writeAndList(int enough, int writer) {
        String name = "writer-" + writer;
        for (int i = 1; rounds.get() < enough; i++) {
            KubernetesClient one = replicas.get((i + writer) % REPLICAS);
            KubernetesClient other = replicas.get((i + writer + 1 + i / REPLICAS % 2) % REPLICAS);
            String number = String.valueOf(i);
            again(() -> one.configMaps()
                    .inNamespace("default")
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .addToLabels("part", "rounds")
                            .endMetadata()
                            .withData(Map.of(NUMBER, number))
                            .build())
                    .serverSideApply());
            long begun = System.nanoTime();
            String listed = again(() -> other.configMaps()
                            .inNamespace("default")
                            .withLabel("part", "rounds")
                            .list())
                    .getItems()
                    .stream()
                    .filter(map -> map.getMetadata().getName().equals(name))
                    .map(ConfigMap::getData)
                    .map(data -> data.getOrDefault(NUMBER, ""))
                    .findFirst()
                    .orElse("nothing");
            slowest.accumulateAndGet((System.nanoTime() - begun) / 1_000_000, Math::max);
            assertThat(listed)
                    .as("value that another replica lists right after the write")
                    .isEqualTo(number);
            rounds.incrementAndGet();
        }
    }

    /** Retries a failed call. Errors while the database is down do not count as stale reads. */
    private <T> T again(Supplier<T> call) {
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (true) {
            try {
                return call.get();
            } catch (KubernetesClientException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                if (retried.incrementAndGet() == 1) {
                    System.out.println("  first call to be made again: " + e);
                }
            }
        }
    }

    @Override
    public String toString() {
        return "all %,d writes were visible in the next list through another replica, at %.0f writes/s; the slowest list took %d ms; %d calls were retried"
                .formatted(rounds.get(), rounds.get() / seconds, slowest.get(), retried.get());
    }

    @Override
    public void close() {
        replicas.forEach(KubernetesClient::close);
    }
}
