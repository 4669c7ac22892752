package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.certificates.PodsForeignSecretsTest;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The user chooses release 1.36.4 while an upgrade to another version is unfinished. */
@Tag("data-safety")
class PodsRedirectedUpgradeTest extends RequestedPods {
    private static final String TENANT = "TenantControlPlane acme";
    private static final String CHOSEN = "1.36.4";

    private static ClusterObject at(String version) {
        return description("acme")
                .with(2, "spec", "controlPlane", "replicas")
                .with(version, "spec", "kubernetes", "version")
                .with(true, "spec", "lifecycle", "allowMultiMinorUpgrade")
                .with(KEY.recipient(), "spec", "lifecycle", "snapshotRecipient");
    }

    private void ask(String name, Map<String, Object> upgrade) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", name)
                .with(Map.of("tenant", "acme", "upgrade", upgrade), "spec"));
    }

    /** Kills the operator at its first write after this time. */
    private void killAfter(int seconds) {
        FakeUnderCluster cluster = instances.element().cluster;
        cluster.later(Duration.ofSeconds(seconds), () -> cluster.crashAt(cluster.writes() + 1, true));
        for (int second = 0; second < 120 && !cluster.isCrashed(); second++) {
            pass(Duration.ofSeconds(1));
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        assertThat(object(TENANT).flatMap(UpgradeState::inProgress)).isPresent();
    }

    private void commitVersionWithOperation() {
        ask("second", Map.of("version", CHOSEN, "snapshotRecipient", KEY.recipient()));
        world.applyAsOther(at(CHOSEN));
        PodsForeignSecretsTest.maintainOnce(world); // Only a background reconcile falls back to the accepted spec.
        answering();
        rest(Duration.ofMinutes(5));
        assertThat(status("TenantOperation second", "phase"))
                .as(status("TenantOperation second", "message"))
                .isEqualTo("Done");
    }

    private void assertRunsTheChosenVersion() {
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(status(TENANT, "version")).isEqualTo(CHOSEN);
        assertThat(object(TENANT).orElseThrow().text("spec", "kubernetes", "version"))
                .contains(CHOSEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15, 25})
    void operation_replacesAnOperationForALaterVersion_failsThatOne(int seconds) {
        begin(at("1.35.4"));
        ask("first", Map.of("version", "1.37.2"));
        killAfter(seconds + 6);

        commitVersionWithOperation();

        assertRunsTheChosenVersion();
        assertThat(status("TenantOperation first", "phase")).isEqualTo("Failed");
        assertThat(status("TenantOperation first", "message")).contains("spec.kubernetes.version was changed");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15, 25})
    void call_replacesAnOperationForALaterVersion_failsThatOne(int seconds) {
        begin(at("1.35.4"));
        ask("first", Map.of("version", "1.37.2"));
        killAfter(seconds + 6);

        world.applyAsOther(at(CHOSEN));
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            hcp.upgrades().start("acme", Upgrade.to(CHOSEN)).await(LIMIT);
        }
        answering();
        rest(Duration.ofMinutes(5));

        assertRunsTheChosenVersion();
        assertThat(status("TenantOperation first", "phase")).isEqualTo("Failed");
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 25})
    void operation_replacesALaterVersionInTheSpec_doesNotContinueToThatVersion(int seconds) {
        begin(at("1.35.4"));
        ask("first", Map.of("version", "1.37.2"));
        world.applyAsOther(at("1.37.2"));
        killAfter(seconds + 6);

        commitVersionWithOperation();

        assertRunsTheChosenVersion();
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 25})
    void operation_replacesAPatchRelease_takesItsSnapshotOfThatRelease(int seconds) {
        begin(at("1.35.4"));
        world.applyAsOther(at("1.36.3"));
        killAfter(seconds);

        commitVersionWithOperation();

        assertRunsTheChosenVersion();
        assertThat(snapshots())
                .singleElement()
                .returns(Optional.of("1.36.3"), snapshot -> snapshot.text("status", "version"));
    }

    @Test
    void operation_statusWithTheAcceptedSpecIsLost_followsTheOpenUpgrade() {
        begin(at("1.35.4"));
        world.applyAsOther(at("1.36.3"));
        killAfter(15);
        FakeUnderCluster cluster = world.open();
        try (Lease lease = cluster.acquire("backup")) {
            cluster.objects().replaceStatus(lease, object(TENANT).orElseThrow().with(Map.of(), "status"));
        }

        commitVersionWithOperation();

        assertRunsTheChosenVersion();
    }

    @Test
    void operation_comesWithTheFixForAnEditThatBlocksTheRollback_appliesTheFix() {
        begin(at("1.35.4"));
        instances.remove().end();
        world.breakPods(pod -> pod.object("spec").toString().contains("example.com/bad"));
        world.applyAsOther(at("1.36.3")
                .with(
                        List.of(Map.of("name", "logs", "image", "example.com/bad:1")),
                        "spec",
                        "controlPlane",
                        "additionalContainers"));
        assertThatThrownBy(() -> PodsForeignSecretsTest.maintainOnce(world)).hasMessageContaining("was not ready");

        commitVersionWithOperation();

        assertRunsTheChosenVersion();
    }

    @Test
    void operation_replacesABadRelease_followsItsRollback() {
        begin(at("1.35.4"));
        world.breakPods(pod -> pod.object("spec").toString().contains("kube-apiserver:v1.36.3"));
        world.applyAsOther(at("1.36.3"));
        killAfter(25);

        commitVersionWithOperation();

        assertRunsTheChosenVersion();
        assertThat(snapshots())
                .singleElement()
                .returns(Optional.of("1.35.4"), snapshot -> snapshot.text("status", "version"));
    }
}
