package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A serving tenant gets its scheduled snapshots, regardless of the result of its last operation. */
@Tag("data-safety")
class PodsServingSnapshotsTest extends RequestedPods {
    private void scheduleHourly() {
        world.applyAsOther(ClusterObject.named(Kind.SNAPSHOT_SCHEDULE, "tenants", "hourly")
                .with(Map.of("recipient", KEY.recipient(), "interval", "1h", "keep", 100), "spec"));
    }

    private void rotate(String key) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", "keys")
                .with(Map.of("tenant", "acme", "rotate", Map.of("keys", List.of(key), "overlap", "15m")), "spec"));
    }

    private Map<String, Object> condition(String type) {
        return object("TenantControlPlane acme").orElseThrow().objects("status", "conditions").stream()
                .filter(condition -> type.equals(condition.get("type")))
                .findFirst()
                .orElseThrow();
    }

    private void assertSnapshotsAreTaken() {
        scheduleHourly();
        rest(Duration.ofMinutes(62));

        assertThat(snapshots())
                .filteredOn(snapshot -> snapshot.text("status", "phase").equals(Optional.of("Done")))
                .hasSizeGreaterThanOrEqualTo(2);
        assertThat(status("TenantSnapshotSchedule hourly", "message")).isEmpty();
    }

    @Test
    @Tag("remedy")
    void rotation_waitsForANode_keepsTheTenantReadyAndItsSnapshots() {
        begin();
        RotatedPods.addNode(world, "off", "v1.35.4", false);
        rotate("ServiceAccountKey");
        rest(Duration.ofMinutes(20));

        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(condition(Condition.READY)).containsEntry("status", "True");
        assertThat(condition(Condition.RECONCILED)).containsEntry("reason", "OldKeysInUse");
        assertThat(String.valueOf(condition(Condition.RECONCILED).get("message")))
                .contains("Node off", "delete the nodes and Secrets that are no longer used");
        assertSnapshotsAreTaken();

        world.inside().change("acme", "/api/v1/nodes/off", Optional.empty());
        rest(Duration.ofMinutes(10));

        assertThat(status("TenantOperation keys", "phase")).isEqualTo("Done");
        assertThat(condition(Condition.RECONCILED)).containsEntry("status", "True");
    }

    @Test
    void rotation_waitsForAnObjectAndTheProcessIsReplaced_isFinishedByTheNext() {
        begin(description("acme").with(Map.of("provider", "secretbox"), "spec", "kubernetes", "encryptionAtRest"));
        world.inside().change("acme", RotatedPods.SECRET, Optional.of("""
                {"metadata": {"name": "password", "namespace": "default"}}"""));
        world.inside().refuse(RotatedPods.SECRET::equals);
        rotate("EncryptionKeys");
        rest(Duration.ofMinutes(5));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(condition(Condition.RECONCILED)).containsEntry("reason", "OldKeysInUse");

        instances.remove().end();
        world.inside().refuse(path -> false);
        answering();
        rest(Duration.ofMinutes(5));

        assertThat(status("TenantOperation keys", "phase")).isEqualTo("Done");
    }

    @Test
    void schedule_specIsRefused_takesSnapshots() {
        begin();
        world.applyAsOther(description("acme").with("1.20.0", "spec", "kubernetes", "version"));
        rest(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Blocked");

        assertSnapshotsAreTaken();
    }

    @Test
    void schedule_rolloutFailsAndOldReplicasServe_takesSnapshots() {
        begin();
        world.breakPods(pod -> UpgradedPods.runs(pod, "--v=3"));
        world.applyAsOther(description("acme").with("3", "spec", "controlPlane", "scheduler", "extraArgs", "v"));
        rest(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Failed");

        assertSnapshotsAreTaken();
    }
}
