package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The TenantOperation of an upgrade to a release that fails is recreated, from a backup or from Git. */
class PodsRepeatedUpgradeTest extends RequestedPods {
    private static final String TENANT = "TenantControlPlane acme";
    private static final String OPERATION = "TenantOperation change";
    private static final String BAD = "1.36.3";

    @BeforeEach
    void askForABadRelease() {
        begin();
        world.breakPods(pod -> UpgradedPods.runs(pod, ":v" + BAD));
        ask("change", BAD);
    }

    @ParameterizedTest(name = "with status: {0}")
    @ValueSource(booleans = {true, false})
    @Tag("remedy")
    void upgrade_recreatedAfterTheReleaseFailed_isRefusedUntilItHasAnotherName(boolean withStatus) {
        List<ClusterObject> backups = new ArrayList<>();
        duringTheUpgrade(backups::add);
        awaitFailureAndFixTheRelease();
        assertThat(backups.get(0).text("status", "phase")).contains("Running");

        if (withStatus) {
            restore(backups.get(0));
        } else {
            world.destroy(OPERATION);
            ask("change", BAD);
        }
        rest(Duration.ofMinutes(3));
        assertRefused();

        ask("again", BAD);
        rest(Duration.ofMinutes(3));
        assertThat(status("TenantOperation again", "phase")).isEqualTo("Done");
        assertThat(status(TENANT, "version")).isEqualTo(BAD);
    }

    @Test
    void upgrade_recreatedBeforeTheReleaseFails_isRefused() {
        duringTheUpgrade(this::restore);

        rest(Duration.ofMinutes(20));

        assertRefused();
    }

    @Test
    void upgrade_sameNameForAnotherRelease_runs() {
        awaitFailureAndFixTheRelease();

        world.destroy(OPERATION);
        ask("change", "1.36.4");
        rest(Duration.ofMinutes(3));

        assertThat(status(OPERATION, "phase")).isEqualTo("Done");
        assertThat(status(TENANT, "version")).isEqualTo("1.36.4");
    }

    private void ask(String name, String version) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", name)
                .with(Map.of("tenant", "acme", "upgrade", Map.of("version", version)), "spec"));
    }

    /** Passes the TenantOperation to the action while a reconcile waits for the replica of the bad release. */
    private void duringTheUpgrade(Consumer<ClusterObject> action) {
        instances.element().cluster.later(Duration.ofSeconds(20), () -> {
            assertThat(object(TENANT).flatMap(UpgradeState::inProgress)).isPresent();
            action.accept(object(OPERATION).orElseThrow());
        });
    }

    /** Once the release works, the tenant's version shows whether it was tried again. */
    private void awaitFailureAndFixTheRelease() {
        rest(Duration.ofMinutes(20));
        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        world.breakPods(pod -> false);
    }

    private void restore(ClusterObject backup) {
        world.destroy(backup.id());
        try (FakeUnderCluster cluster = world.open();
                Lease lease = cluster.acquire("backup")) {
            ClusterObject created = cluster.objects()
                    .create(lease, backup.with(null, "metadata", "uid").with(null, "metadata", "resourceVersion"));
            cluster.objects().replaceStatus(lease, created.with(backup.object("status"), "status"));
        }
    }

    private void assertRefused() {
        assertThat(status(TENANT, "version")).isEqualTo("1.35.4");
        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        assertThat(status(OPERATION, "message"))
                .contains("release 1.36.3 has failed", "same name and spec", "a different name");
    }
}
