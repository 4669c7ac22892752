package io.hcp.testbed.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.Watcher.Action;
import io.fabric8.kubernetes.client.WatcherException;
import io.hcp.api.ControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.testbed.local.RealStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a rollout, an API server starts while other replicas write. Here, a second kine stands for those replicas. */
class BusyDatabaseIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String COUNTER = "/registry/counters/a";

    private final AtomicBoolean done = new AtomicBoolean();

    @Test
    void apiServer_startedWhileAnotherKineWrites_becomesReady(@TempDir Path data, @TempDir Path kine) throws Exception {
        try (PostgresServer server = new PostgresServer();
                HostedControlPlanes hcp = HostedControlPlanes.local(
                        o -> o.dataDirectory(data).postgresql(new JdbcPostgresqlConnector()))) {
            hcp.apply(server.describe((secret, entry, text) -> RealStore.write(data, secret, entry, text)));
            try {
                ControlPlane acme = hcp.apply(PostgresServer.tenant("acme")).awaitReady(LIMIT);
                hcp.hibernate("acme").operation().orElseThrow().await(LIMIT);

                try (KineProcess other =
                        new KineProcess(server, acme.spec().tenantId().orElseThrow(), kine)) {
                    long created = other.write(COUNTER, "0", 0).getHeader().getRevision();
                    CompletableFuture<Void> writer =
                            CompletableFuture.runAsync(() -> keepWriting(other, created), Thread.ofPlatform()::start);
                    try (TenantConfigMaps maps =
                            TenantConfigMaps.of(hcp.wake("acme").awaitReady(LIMIT))) {
                        maps.create("after");
                        assertThat(maps.names()).contains("after");
                        assertThat(firstEvent(maps, "after")).isEqualTo(Action.ADDED);
                    } finally {
                        done.set(true);
                        writer.join();
                    }
                }
            } finally {
                hcp.list().forEach(tenant -> hcp.delete(tenant.spec().name()).await(LIMIT));
            }
        }
    }

    private void keepWriting(KineProcess kine, long created) {
        long revision = created;
        while (!done.get()) {
            var response = kine.write(COUNTER, Long.toString(revision), revision);
            assertThat(response.getSucceeded()).isTrue();
            revision = response.getHeader().getRevision();
        }
    }

    /** Watches without a {@code resourceVersion}, which the API server serves like a streaming list. */
    private static Action firstEvent(TenantConfigMaps maps, String name) throws Exception {
        CompletableFuture<Action> first = new CompletableFuture<>();
        Watch watch = maps.client()
                .configMaps()
                .inNamespace("default")
                .withName(name)
                .watch(new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, ConfigMap map) {
                        first.complete(action);
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        first.completeExceptionally(cause);
                    }
                });
        try (watch) {
            return first.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
