package io.hcp.e2e.nodeloss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.pods.Timeline;
import io.hcp.testbed.BulkyObjects;
import io.hcp.testbed.Programs;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "etcd-full",
        method = "Fills a dedicated etcd, and recovers by deleting objects and by raising the quota")
class EtcdFullE2E {
    private static final String NAMESPACE = "tenants";
    private static final int MEMBERS = 3;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final TenantControlPlane TENANT = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .dataStore(d -> d.etcd(e -> e.members(MEMBERS).quotaBackendBytes("64Mi")))
            .build();

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @Test
    @SuppressWarnings("try") // The timeline only has to print.
    void etcdIsFull(TestReporter reporter) {
        KubernetesClient client = UNDER.cluster().client();
        Tenants.createNamespace(client, NAMESPACE);
        try (HostedControlPlanes hcp = HostedControlPlanes.on(
                KubernetesBackend.using(client).inNamespace(NAMESPACE).etcd(new GrpcEtcdConnector()))) {
            hcp.install();
            ControlPlane tenant = hcp.apply(TENANT).awaitReady(LIMIT);
            try (Timeline timeline = new Timeline(client, NAMESPACE, Map.of("hcp.io/tenant", TENANT.name()));
                    BulkyObjects bulky = new BulkyObjects(tenant);
                    Load reads = Load.start(
                            TenantAccess.of(tenant), options -> options.onlyRead("/api/v1/namespaces/default"))) {
                step("the reads have started; filling etcd");
                fill(hcp, bulky);
                int objects = bulky.created();

                step("deleting the objects");
                bulky.delete();
                long begun = System.nanoTime();
                looked(hcp, "HasSpace");
                bulky.create("after-deletions");
                double relieved = (System.nanoTime() - begun) / 1e9;

                step("filling etcd again");
                fill(hcp, bulky);
                step("raising the quota");
                begun = System.nanoTime();
                hcp.apply(TENANT.withDataStore(d -> d.etcd(e -> e.quotaBackendBytes("128Mi"))))
                        .awaitReady(LIMIT);
                bulky.create("after-the-quota-was-raised");
                double raised = (System.nanoTime() - begun) / 1e9;
                LoadResult result = reads.stop();
                Figure.publish(
                        reporter,
                        String.format(
                                Locale.ROOT,
                                "an etcd with 3 members and a 64 MiB quota was full after %d objects, and the status reported it; writes succeeded again %.0f s after the objects were"
                                        + " deleted and, when it was full again, %.0f s after the quota was raised to 128 MiB; for reads, %s",
                                objects,
                                relieved,
                                raised,
                                result));
                assertThat(result.failures()).isEmpty();
            }
            hcp.delete(TENANT.name()).await(LIMIT);
        }
    }

    /**
     * Fills etcd until the tenant reports {@code NoSpace}. This takes several rounds, since reconciling frees old
     * revisions.
     */
    private static void fill(HostedControlPlanes hcp, BulkyObjects bulky) {
        await().atMost(LIMIT).until(() -> {
            System.out.println("  create: " + bulky.fill().replaceAll("Received status.*", ""));
            hcp.reconcile(TENANT.name()).await(LIMIT);
            return told(hcp)
                    .filter(reported -> reported.reason().equals("NoSpace"))
                    .isPresent();
        });
        System.out.println("  " + told(hcp).orElseThrow().message());
    }

    private static void step(String what) {
        System.out.println("  " + Timeline.now() + " " + what);
    }

    private static Optional<Condition> told(HostedControlPlanes hcp) {
        return hcp.get(TENANT.name()).orElseThrow().status().condition(Condition.DATASTORE_HAS_SPACE);
    }

    /** Reconciles until the condition has the given reason. The operator reconciles every minute when space is low. */
    private static void looked(HostedControlPlanes hcp, String reason) {
        Condition reported = await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(5))
                .until(
                        () -> {
                            hcp.reconcile(TENANT.name()).await(LIMIT);
                            return told(hcp);
                        },
                        condition -> condition
                                .filter(found -> found.reason().equals(reason))
                                .isPresent())
                .orElseThrow();
        System.out.println("  " + reported.reason() + ": " + reported.message());
    }
}
