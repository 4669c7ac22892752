package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Installation;
import io.hcp.api.TenantSummary;
import io.hcp.api.client.TenantCredential;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.Upgrade;
import io.hcp.core.SnapshotKey;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FakeClusterTest extends OnFakeCluster {
    private static final SnapshotKey KEY = SnapshotKey.generate();

    @Test
    void tenant_withReplicasOnASharedEtcd_becomesReady() {
        tenants.addSharedEtcd("shared");

        hcp.create(ACME.withControlPlane(c -> c.replicas(3)).withDataStore(d -> d.name("shared")))
                .awaitReady(LIMIT);

        assertThat(hcp.summaries("")).extracting(TenantSummary::readyReplicas).containsExactly(3);
        assertThat(hcp.sharedDataStores().list())
                .extracting(store -> store.spec().name())
                .containsExactly("shared");
    }

    @Test
    void install_twice_changesNothingTheSecondTime() {
        assertThat(hcp.install().changes()).allMatch(change -> change.action() == Installation.Action.CREATE);
        assertThat(hcp.install().changes()).allMatch(change -> change.action() == Installation.Action.NONE);
    }

    @Test
    void finalSnapshot_ofADeletionByTheLibrary_isTakenByTheOperator() {
        hcp.create(ACME.withLifecycle(
                        l -> l.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(KEY.recipient())))
                .awaitReady(LIMIT);

        hcp.delete("acme").await(LIMIT);

        assertThat(cluster.bucket().list("acme-")).isNotEmpty();
    }

    @Test
    void settle_whileTheOperatorRetriesManyTenants_returns() {
        for (int i = 0; i < 5; i++) {
            tenants.breakPods("t" + i);
            client.create(tenant("t" + i));
        }

        cluster.settle();

        assertThat(client.summaries("")).hasSize(5).noneMatch(TenantSummary::ready);
    }

    @Test
    void apiOutage_failsCallsUntilItEnds() {
        cluster.setApiAvailable(false);
        assertFails(ErrorKind.TIMEOUT, "not answered", () -> client.create(ACME));

        cluster.setApiAvailable(true);
        assertThat(client.create(ACME).awaitReady(LIMIT).ready()).isTrue();
    }

    @Test
    void stoppedOperator_leavesTenantsPendingUntilItStarts() {
        cluster.stopOperator();
        TenantHandle acme = client.create(ACME);
        assertFails(
                ErrorKind.TIMEOUT, "operator manages namespace tenants", () -> acme.awaitReady(Duration.ofMinutes(5)));
        assertThat(acme.summary().phase()).isEqualTo(TenantSummary.Phase.PENDING);

        cluster.startOperator();
        assertThat(acme.awaitReady(LIMIT).ready()).isTrue();
    }

    @Test
    void missingImage_failsAnUpgradeAndKeepsTheVersion() {
        TenantHandle acme = client.create(ACME);
        acme.awaitReady(LIMIT);
        tenants.failImagePulls(image -> image.contains("1.36.3"));

        assertFails(
                ErrorKind.BLOCKED,
                "1.36.3",
                () -> acme.upgrade(Upgrade.to("1.36.3")).await(Duration.ofDays(1)));
        assertThat(acme.summary().version()).contains(KubernetesVersion.parse("1.35.4"));
    }

    @Test
    void advance_byHours_expiresCredentials() {
        TenantHandle acme = client.create(ACME);
        acme.awaitReady(LIMIT);
        TenantCredential<String> view = acme.kubeconfig("view", Duration.ofHours(8));

        cluster.advance(Duration.ofHours(9));

        assertThat(cluster.now()).isAfter(view.expiry());
        assertThat(acme.credentials()).isEmpty();
    }
}
