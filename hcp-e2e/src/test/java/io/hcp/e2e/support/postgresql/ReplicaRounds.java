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
 * Many who write through one of three replicas of a tenant's control plane, and list through another: each has to see what it has just
 * written. Its text form is the figure.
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

    /** What the database goes through meanwhile. */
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
                        .withTrustCerts(true) // it does not name the address of its pod
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .map(config -> new KubernetesClientBuilder().withConfig(config).build())
                .toList();
        assertThat(replicas).hasSize(REPLICAS);
    }

    /** Goes on until there were enough, with trouble at equal distances. */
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
                Object unused = writer.get();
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
                    .as("what another replica lists right after the write")
                    .isEqualTo(number);
            rounds.incrementAndGet();
        }
    }

    /** While the database is away nothing is answered: that is no stale answer. */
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
        return "%,d writes, each listed through another replica: 0 stale; %.0f/s; slowest %d ms; %d calls made again"
                .formatted(rounds.get(), rounds.get() / seconds, slowest.get(), retried.get());
    }

    @Override
    public void close() {
        replicas.forEach(KubernetesClient::close);
    }
}
