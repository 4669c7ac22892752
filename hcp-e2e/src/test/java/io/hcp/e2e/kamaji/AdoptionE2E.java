package io.hcp.e2e.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Adoptions;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.JitPriority;
import io.hcp.e2e.support.pods.SharedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "kamaji-adoption",
        jit = JitPriority.NORMAL,
        method =
                "Adopts a recorded Kamaji tenant with two nodes under load, hands it back, adopts and confirms it. Kamaji's operator does not run; needs `HCP_KAMAJI_FILES`")
class AdoptionE2E {

    private static final Duration LIMIT = RecordedTenant.LIMIT;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @Test
    void recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing(@TempDir Path directory, TestReporter reporter)
            throws Exception {
        try (RecordedTenant tenant = RecordedTenant.withDataStore(UNDER.cluster(), directory);
                TenantUsers users = new TenantUsers(tenant, UNDER.cluster())) {
            Adoptions adoptions = tenant.hcp().adoptions();
            TenantControlPlane acme = RecordedTenant.description();
            System.out.println(adoptions.plan(acme));
            String addons = users.addons();
            try (Load load = Load.start(
                    TenantAccess.of(tenant.kubeconfig()),
                    options -> options.newConnections(50).writeEvery(10).timeout(Duration.ofSeconds(3)))) {
                adoptions.start(acme).await(LIMIT);
                assertThat(tenant.serving()).containsExactly("hcp", "hcp");
                users.assertNoticeNothing();

                adoptions.handBack("acme").await(LIMIT);
                Figure.publish(
                        reporter,
                        "after an adoption and a hand-back, all " + tenant.assertIsAsRecorded()
                                + " objects of Kamaji were unchanged");
                assertThat(users.addons()).isEqualTo(addons);
                users.assertNoticeNothing();

                adoptions.start(acme).await(LIMIT);
                adoptions.confirm("acme").await(LIMIT);
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(tenant.names(KamajiTenant.NAME_LABEL))
                                .isEmpty());
                assertThat(tenant.hcp().planMaintenance("acme").steps()).isEmpty();
                users.assertNoticeNothing();
                LoadResult result = load.stop();
                Figure.publish(
                        reporter,
                        "during the adoption, the hand-back and a second, confirmed adoption, %s; clients waited at most %d ms"
                                .formatted(result, result.longestWait().toMillis()));
                assertThat(result.failedShare())
                        .as("%s", result.failures())
                        .isLessThanOrEqualTo(Bounds.of("kamaji-adoption.max-failed-share"));
                assertThat(result.longestWait()).isLessThan(Bounds.seconds("kamaji-adoption.max-wait-seconds"));
                load.assertNothingLost();
            }
            // The port that Kamaji wrote into the Service can be removed.
            tenant.hcp()
                    .apply(acme.withAddons(profile -> profile.konnectivity(false)
                            .konnectivitySharesService(false)
                            .konnectivityPort(Optional.empty())))
                    .awaitReady(LIMIT);
        }
    }
}
