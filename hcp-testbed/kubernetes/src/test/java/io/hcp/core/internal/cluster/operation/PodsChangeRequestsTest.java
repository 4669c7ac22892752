package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.credentials.PodsCredentialsTest;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rotations and upgrades requested by TenantOperations and policies. */
class PodsChangeRequestsTest extends RequestedPods {
    private static final String OPERATION = "TenantOperation change";

    private void ask(String name, String what, Map<String, Object> request) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", name)
                .with(Map.of("tenant", "acme", what, request), "spec"));
    }

    private ClusterObject withWindowInThreeHours() {
        String start =
                world.time().instant().plus(Duration.ofHours(3)).toString().substring(11, 16);
        return description("acme")
                .with(Map.of("start", start, "duration", "1h"), "spec", "lifecycle", "maintenanceWindow");
    }

    private Optional<String> rotated() {
        return object("TenantControlPlane acme").orElseThrow().objects("status", "conditions").stream()
                .filter(condition -> Condition.KEYS_ROTATED.equals(condition.get("type")))
                .map(condition -> String.valueOf(condition.get("message")))
                .findFirst();
    }

    @Test
    void rotate_byObjects_isPausedResumedAndDoneOnce() {
        begin();
        world.applyAsOther(PodsCredentialsTest.kubeconfig("jane").with("24h", "spec", "validFor"));
        ask("change", "rotate", Map.of("overlap", "1h", "pauseAt", "Distributed"));
        rest(Duration.ofMinutes(3));
        assertThat(status(OPERATION, "message")).isEqualTo("stage Distributed, paused");
        ClusterObject former = object("Secret jane.kubeconfig").orElseThrow();

        ask("go-on", "rotate", Map.of("action", "Resume"));
        rest(Duration.ofMinutes(30));
        assertThat(status(OPERATION, "message")).isEqualTo("stage Issued");
        assertThat(object("Secret jane.kubeconfig").orElseThrow().uid()).isNotEqualTo(former.uid());
        rest(Duration.ofMinutes(35));
        assertThat(status(OPERATION, "phase")).isEqualTo("Done");

        world.destroy(OPERATION); // the object is recreated from Git
        ask("change", "rotate", Map.of("overlap", "1h", "pauseAt", "Distributed"));
        rest(Duration.ofMinutes(2));
        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        assertThat(status(OPERATION, "message")).contains("nothing was done", "rotation 1");
        assertThat(rotated().orElseThrow()).startsWith("rotation 1 of").endsWith("is done");

        world.destroy(OPERATION);
        ask("change", "rotate", Map.of("pauseAt", "Requested"));
        rest(Duration.ofMinutes(1));
        world.destroy("TenantOperation go-on");
        ask("go-on", "rotate", Map.of("action", "Resume"));
        rest(Duration.ofMinutes(1));
        assertThat(status("TenantOperation go-on", "message")).contains("nothing was done", "rotation 1");
        assertThat(rotated().orElseThrow()).startsWith("rotation 2 of").endsWith("waits to be resumed");
    }

    @Test
    void rotate_actionComesBackWithinTheRotation_fails() {
        begin();
        ask("change", "rotate", Map.of("pauseAt", "Distributed"));
        ask("stop", "rotate", Map.of("action", "Pause"));
        rest(Duration.ofSeconds(10));
        assertThat(status("TenantOperation stop", "phase")).isEqualTo("Done");

        world.destroy("TenantOperation stop");
        ask("stop", "rotate", Map.of("action", "Pause"));
        rest(Duration.ofSeconds(40));

        assertThat(status("TenantOperation stop", "phase")).isEqualTo("Failed");
        assertThat(status("TenantOperation stop", "message")).contains("nothing was done", "a different name");
    }

    @Test
    void rotate_statusOfAnActionCannotBeWrittenAtFirst_isDone() {
        begin();
        ask("change", "rotate", Map.of("pauseAt", "Requested"));
        rest(Duration.ofSeconds(10));
        instances.element().cluster.fail("replaceStatus TenantOperation", 2);

        ask("stop", "rotate", Map.of("action", "Pause"));
        rest(Duration.ofSeconds(10));
        assertThat(status("TenantOperation stop", "phase")).isEmpty();
        rest(Duration.ofMinutes(1));

        assertThat(status("TenantOperation stop", "phase")).isEqualTo("Done");
    }

    @Test
    void rotate_rolledBackAndFollowedByAnotherBeforeTheNextReconciliation_fails() {
        begin();
        ask("change", "rotate", Map.of("pauseAt", "Requested"));
        pass(Duration.ofSeconds(6));
        ask("back", "rotate", Map.of("action", "TakeBack"));
        pass(Duration.ofSeconds(6));
        ask("next", "rotate", Map.of("pauseAt", "Requested"));
        rest(Duration.ofMinutes(1));

        assertThat(status(OPERATION, "message")).startsWith("rotation 1 was rolled back");
        assertThat(status("TenantOperation next", "phase")).isEqualTo("Running");
    }

    @Test
    void rotate_duringTheOverlap_listsTheNodesSeldom() {
        begin();
        RotatedPods.addNode(world, "off", "v1.35.4", false);
        ask("change", "rotate", Map.of("keys", List.of("ServiceAccountKey")));
        rest(Duration.ofMinutes(2));
        assertThat(status(OPERATION, "message")).startsWith("stage Issued; still used by Node off");
        int before = world.inside().listings("/api/v1/nodes");

        world.inside().change("acme", "/api/v1/nodes/off", Optional.empty());
        rest(Duration.ofMinutes(11));

        assertThat(world.inside().listings("/api/v1/nodes")).isEqualTo(before + 1);
        assertThat(status(OPERATION, "message")).isEqualTo("stage Issued");
    }

    @Test
    void policy_keyIsDue_rotatesInTheWindow() {
        begin(withWindowInThreeHours()
                .with(Map.of("interval", "24h", "keys", List.of("FrontProxyAuthority")), "spec", "pki", "rotation"));
        world.time().advance(Duration.ofHours(26));
        rest(Duration.ofMinutes(50));
        assertThat(rotated()).isEmpty();

        rest(Duration.ofMinutes(15));

        assertThat(rotated()).contains("rotation 1 of [FrontProxyAuthority] is done");
    }

    @Test
    void upgrade_byObject_takesASnapshotFirst() {
        begin();
        ask("change", "upgrade", Map.of("version", "1.37.2", "snapshotRecipient", KEY.recipient()));
        rest(Duration.ofMinutes(5));

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
        assertThat(status("TenantControlPlane acme", "version")).isEqualTo("1.37.2");
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(snapshots())
                .singleElement()
                .returns(Optional.of("1.35.4"), snapshot -> snapshot.text("status", "version"));
    }

    @Test
    void upgrade_unknownVersionOutsideOfTheWindow_failsAtOnce() {
        begin(withWindowInThreeHours());
        ask("change", "upgrade", Map.of("version", "1.73.2"));
        rest(Duration.ofSeconds(10));

        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        assertThat(status(OPERATION, "message")).contains("KubernetesVersionUnknown");
    }

    @Test
    void upgrade_windowClosesDuringTheSnapshot_continues() {
        Instant closing = world.time().instant().plus(Duration.ofHours(4)).truncatedTo(ChronoUnit.MINUTES);
        begin(withWindowInThreeHours());
        world.time().advance(Duration.between(world.time().instant(), closing).minusSeconds(20));
        ask("change", "upgrade", Map.of("version", "1.35.9", "snapshotRecipient", KEY.recipient()));
        rest(Duration.ofMinutes(2));

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
    }

    @Test
    void upgrade_byObjectToABadRelease_failsOnce() {
        begin();
        world.breakPods(pod -> pod.objects("spec", "containers").toString().contains(":v1.36.3"));
        ask("change", "upgrade", Map.of("version", "1.36.3"));
        rest(Duration.ofMinutes(20));

        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        assertThat(status(OPERATION, "message")).contains("is not ready");
        assertThat(status("TenantControlPlane acme", "version")).isEqualTo("1.35.4");
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    private static ClusterObject at(String version) {
        return description("acme").with(version, "spec", "kubernetes", "version");
    }

    @Test
    void upgrade_versionAndObjectInOneCommit_takesTheSnapshotFirstAndFailsWithTheRelease() {
        begin();
        world.breakPods(pod -> UpgradedPods.runs(pod, ":v1.36.3"));

        ask("change", "upgrade", Map.of("version", "1.36.3", "snapshotRecipient", KEY.recipient()));
        world.applyAsOther(at("1.36.3"));
        rest(Duration.ofMinutes(20));

        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        assertThat(status(OPERATION, "message")).contains("is not ready");
        assertThat(snapshots())
                .singleElement()
                .returns(Optional.of("1.35.4"), snapshot -> snapshot.text("status", "version"));

        world.breakPods(pod -> false);
        ask("again", "upgrade", Map.of("version", "1.36.3"));
        rest(Duration.ofMinutes(3));
        assertThat(status("TenantOperation again", "phase")).isEqualTo("Done");
        assertThat(status("TenantControlPlane acme", "version")).isEqualTo("1.36.3");
    }

    @Test
    void upgrade_tenantRunsTheVersion_saysThatNoSnapshotWasTaken() {
        begin();

        ask("change", "upgrade", Map.of("version", "1.35.4", "snapshotRecipient", KEY.recipient()));
        rest(Duration.ofMinutes(1));

        assertThat(status(OPERATION, "phase")).isEqualTo("Done");
        assertThat(status(OPERATION, "message")).contains("no snapshot was taken");
    }

    @Test
    void version_raisedByTwoMinorsInTheSpec_needsTheOptInAndFollowsASnapshot() {
        begin(withWindowInThreeHours());
        world.applyAsOther(at("1.37.2"));
        rest(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Blocked");

        world.applyAsOther(withWindowInThreeHours()
                .with("1.37.2", "spec", "kubernetes", "version")
                .with(true, "spec", "lifecycle", "allowMultiMinorUpgrade")
                .with(KEY.recipient(), "spec", "lifecycle", "snapshotRecipient"));
        rest(Duration.ofMinutes(20));

        assertThat(status("TenantControlPlane acme", "version")).isEqualTo("1.37.2");
        assertThat(snapshots())
                .singleElement()
                .returns(Optional.of("1.35.4"), snapshot -> snapshot.text("status", "version"));
    }
}
