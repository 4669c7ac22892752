package io.hcp.e2e.postgresql;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static io.hcp.testbed.local.LocalTestbed.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.local.LocalTestbed;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.postgresql.PostgresServer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(name = "postgresql-outage", method = "Stops a local tenant's PostgreSQL for a minute, then crashes it")
class PostgresqlOutageE2E {
    private static final Duration OUTAGE = Duration.ofSeconds(60);

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    private final AtomicBoolean over = new AtomicBoolean();
    /** The number of failed writes by HTTP status. Status 0 means no response. */
    private final Map<Integer, Integer> answers = new ConcurrentSkipListMap<>();

    private final Queue<String> stored = new ConcurrentLinkedQueue<>();

    @Test
    void outage_ofAMinute_losesNothing(TestReporter reporter) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (PostgresServer server = new PostgresServer();
                HostedControlPlanes hcp = TESTBED.open(o -> o.postgresql(new JdbcPostgresqlConnector()))) {
            hcp.apply(server.describe(
                    (secret, entry, text) -> RealStore.write(TESTBED.directory(), secret, entry, text)));
            ControlPlane tenant = hcp.apply(describe("acme").withDataStore(d -> d.name(PostgresServer.NAME)))
                    .awaitReady(LIMIT);
            Config config = Config.fromKubeconfig(tenant.kubeconfig(k -> k.user("tester")));
            config.setRequestTimeout(45_000); // the API server itself times out after 34 s
            config.setRequestRetryBackoffLimit(0);
            try (KubernetesClient client =
                    new KubernetesClientBuilder().withConfig(config).build()) {
                Future<?> writer = thread.submit(() -> write(client));
                await().atMost(SOON).until(() -> stored.size() > 200);

                Runnable thaw = server.freeze();
                try {
                    long end = System.nanoTime() + OUTAGE.toNanos();
                    await().atMost(OUTAGE).until(() -> !tenant.status().ready());
                    System.out.println("  while it does not answer: "
                            + tenant.status().condition(Condition.READY).orElseThrow());
                    await().atMost(SOON).until(() -> System.nanoTime() >= end);
                } finally {
                    thaw.run();
                }
                String outage = tellBack("the server answers", tenant);
                System.out.println("  HTTP status of writes that failed, and how many: " + answers);
                assertThat(answers.keySet())
                        .as("HTTP status codes of the failed writes")
                        .anyMatch(code -> code >= 500);
                server.crash();
                String crash = tellBack("the server crashed", tenant);

                over.set(true);
                var _ = writer.get();
                Set<String> there = client.configMaps().inNamespace("default").list().getItems().stream()
                        .map(map -> map.getMetadata().getName())
                        .collect(Collectors.toSet());
                assertThat(there).containsAll(stored);
                Figure.publish(
                        reporter,
                        "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed %s after that outage and %s after a crash; all %d acknowledged objects were present"
                                .formatted(outage, crash, stored.size()));
            }
            hcp.delete("acme").await(SOON);
        } finally {
            over.set(true);
            thread.shutdown();
        }
    }

    /** Creates ConfigMaps one after another. After a failure it continues with the next name. */
    private void write(KubernetesClient client) {
        for (int number = 0; !over.get(); number++) {
            try {
                ConfigMap made = client.resource(new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName("stored-" + number)
                                .withNamespace("default")
                                .endMetadata()
                                .build())
                        .create();
                stored.add(made.getMetadata().getName());
            } catch (KubernetesClientException e) { // the object may or may not be stored
                answers.merge(e.getCode(), 1, Integer::sum);
            }
        }
    }

    /** Returns the time until writes succeed again, and also waits until the tenant is ready. */
    private String tellBack(String when, ControlPlane tenant) {
        long begun = System.nanoTime();
        int before = stored.size();
        await().atMost(SOON).until(() -> stored.size() > before + 10);
        String back = String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - begun) / 1e9);
        await().atMost(SOON).until(() -> tenant.status().ready());
        System.out.println("  " + when + ": writes go on after " + back + ", and it says it is ready");
        return back;
    }
}
