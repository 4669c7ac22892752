package io.hcp.testbed.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Adoptions;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.testbed.Programs;
import io.hcp.testbed.pods.RetryingLoad;
import io.hcp.testbed.proof.Figure;
import io.hcp.testbed.proof.Proof;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Proof(
        name = "kamaji-adoption",
        shows =
                "a recorded tenant of Kamaji with two nodes is adopted under load, handed back, adopted again and confirmed",
        minutes = 20,
        programs = {
            "kubelet",
            "kubeadm",
            "kube-proxy",
            "coredns",
            "konnectivity-server",
            "konnectivity-agent",
            "etcdutl"
        },
        root = true,
        kamajiFiles = true)
class AdoptionProof {

    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final Duration LIMIT = RecordedTenant.LIMIT;

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(2).images(Image.ofNetworkAddons(VERSION)));

    @Test
    void recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing(@TempDir Path directory, TestReporter reporter)
            throws Exception {
        try (RecordedTenant tenant = new RecordedTenant(UNDER.cluster(), directory);
                TenantUsers users = new TenantUsers(tenant, UNDER.cluster())) {
            Adoptions adoptions = tenant.hcp().adoptions();
            TenantControlPlane acme = RecordedTenant.description();
            System.out.println(adoptions.plan(acme));
            String addons = users.addons();
            RetryingLoad load = new RetryingLoad(tenant.kubeconfig(), Duration.ofSeconds(3));
            try (load) {
                adoptions.start(acme).await(LIMIT);
                assertThat(tenant.serving()).containsExactly("hcp", "hcp");
                users.assertNoticeNothing();

                adoptions.handBack("acme").await(LIMIT);
                Figure.publish(
                        reporter,
                        "adopted, and handed back with " + tenant.assertIsAsRecorded() + " objects as recorded");
                assertThat(users.addons()).isEqualTo(addons);
                users.assertNoticeNothing();

                adoptions.start(acme).await(LIMIT);
                adoptions.confirm("acme").await(LIMIT);
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(tenant.names(KamajiTenant.NAME_LABEL))
                                .isEmpty());
                assertThat(tenant.hcp().planMaintenance("acme").steps()).isEmpty();
                users.assertNoticeNothing();
            }
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "adopted again and confirmed; %d requests at 50/s, %d repeated, longest %.1f s; each time the old kubeconfigs, a token and exec worked, shop/* was there, and 2 nodes had stayed Ready",
                            load.requests(),
                            load.repeated(),
                            load.longest().toMillis() / 1e3));
            assertThat(load.longest()).isLessThan(Duration.ofSeconds(10));
            assertThat(users.configMaps()).containsAll(load.written());
            // The port that Kamaji wrote into the Service can be removed.
            tenant.hcp()
                    .apply(acme.withAddons(profile -> profile.konnectivity(false)
                            .konnectivitySharesService(false)
                            .konnectivityPort(Optional.empty())))
                    .awaitReady(LIMIT);
        }
    }
}
