package io.hcp.e2e.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.api.model.DataStore;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.postgresql.DatabaseOperator;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.under.UnderNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "standby-clone",
        method = "Kills the node of a CloudNativePG primary while a new standby waits for its base backup")
class StandbyCloneE2E {
    private static final String NAMESPACE = "tenants";
    private static final int INSTANCES = 3;
    private static final int ROWS = 500_000;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofSeconds(2);

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(
            () -> List.of(PostgresImage.kine(), DatabaseOperator.image(), PostgresImage.provide()));

    @Test
    void clone_nodeOfPrimaryKilled_startsAgainAndCompletes(TestReporter reporter) {
        createDataStore();
        Pod primary = ready("primary").get(0);
        // A base backup waits for a checkpoint, and PostgreSQL spreads the writing of these rows over minutes.
        sql(primary, "CREATE TABLE filler AS SELECT generate_series(1, " + ROWS + ")");
        String standby = ready("replica").get(0).getMetadata().getName();
        kubectl("delete", "--wait=false", "pvc/" + standby, "pod/" + standby);
        await().atMost(LIMIT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(sql(primary, "SELECT phase FROM pg_stat_progress_basebackup"))
                        .isEqualTo("waiting for checkpoint to finish"));

        long begun = System.nanoTime();
        UnderNode node = UNDER.cluster().node(primary.getSpec().getNodeName());
        node.kill();
        node.start();
        await().atMost(LIMIT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(ready("replica")).as("standbys").hasSize(INSTANCES - 1));

        assertThat(Stream.concat(ready("primary").stream(), ready("replica").stream()))
                .extracting(instance -> sql(instance, "SELECT count(*) FROM filler"))
                .hasSize(INSTANCES)
                .containsOnly(Integer.toString(ROWS));
        Figure.publish(
                reporter,
                "%d s after the node was killed and restarted, all %d instances were ready and had all rows"
                        .formatted(Duration.ofNanos(System.nanoTime() - begun).toSeconds(), INSTANCES));
    }

    /** The instances get separate nodes, so that the clone survives the node of the primary. */
    private static void createDataStore() {
        DatabaseOperator.install(UNDER.cluster().client());
        Tenants.createNamespace(UNDER.cluster().client(), NAMESPACE);
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(KubernetesBackend.using(UNDER.cluster().client())
                        .inNamespace(NAMESPACE)
                        .postgresql(new JdbcPostgresqlConnector()))) {
            hcp.install();
            hcp.apply(DataStore.builder()
                    .name("replicated")
                    .cloudNativePg(c -> c.imageName(PostgresImage.NAME)
                            .instances(INSTANCES)
                            .separateNodes(true)
                            .storageSize("1Gi"))
                    .build());
        }
    }

    private static List<Pod> ready(String role) {
        return UNDER
                .cluster()
                .client()
                .pods()
                .inNamespace(NAMESPACE)
                .withLabel("cnpg.io/instanceRole", role)
                .list()
                .getItems()
                .stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .toList();
    }

    @CanIgnoreReturnValue
    private static String sql(Pod instance, String statement) {
        return kubectl(
                "exec", instance.getMetadata().getName(), "--container=postgres", "--", "psql", "-Atc", statement);
    }

    @CanIgnoreReturnValue
    private static String kubectl(String... arguments) {
        try (Kubectl kubectl = new Kubectl(UNDER.cluster().kubeconfig())) {
            return kubectl.run(Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(arguments))
                            .toArray(String[]::new))
                    .orThrow()
                    .strip();
        }
    }
}
