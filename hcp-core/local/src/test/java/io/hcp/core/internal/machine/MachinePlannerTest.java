package io.hcp.core.internal.machine;

import static io.hcp.api.model.DeletionPolicy.RETAIN;
import static io.hcp.api.model.DeletionPolicy.SNAPSHOT;
import static io.hcp.core.internal.machine.TenantModel.ACME;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.fixture.Goldens;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.machine.state.MachineBlockers;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MachinePlannerTest {
    private static final String START_ETCD = "start etcd";
    private static final TenantControlPlane NODES =
            ACME.withNetworkProfile(n -> n.address("192.0.2.8")).withAddons(a -> a.konnectivity(true));

    private final TenantModel model = TenantModel.runningAsWanted();

    @Test
    void apply_newTenant_makesAll() {
        matches("apply-new-tenant", new TenantModel().plan(ACME));
    }

    @Test
    void apply_unchangedRunning_isEmpty() {
        matches("apply-unchanged-running", model.plan(ACME));
    }

    @Test
    void apply_allStoppedAfterReboot_startsAllAgain() {
        model.running.clear();

        matches("apply-after-reboot", model.plan(ACME));
    }

    @Test
    void apply_controllerManagerGone_startsItAlone() {
        model.running.remove(Component.KUBE_CONTROLLER_MANAGER);

        matches("apply-controller-manager-gone", model.plan(ACME));
    }

    @Test
    void apply_versionChanged_restartsAllButEtcd() {
        matches("apply-version-changed", model.plan(ACME.withKubernetesVersion("1.36.4")));
    }

    @Test
    void apply_portChanged_restartsTheApiServerAndItsClients() {
        matches("apply-port-changed", model.plan(ACME.withNetworkProfile(n -> n.port(6443))));
    }

    @Test
    void apply_versionAndPortChanged_restartsOnce() {
        matches(
                "apply-version-and-port-changed",
                model.plan(ACME.withKubernetesVersion("1.36.4").withNetworkProfile(n -> n.port(6443))));
    }

    @Test
    void apply_etcdTwice_stopsBothAndStartsOne() {
        String digest = model.blueprint(ACME).of(Component.ETCD).digest();
        model.running.put(Component.ETCD, List.of(digest, digest));

        matches("apply-etcd-twice", model.plan(ACME));
    }

    @Test
    void apply_otherSettingsThroughout_stopsClientsBeforeServers() {
        model.running.replaceAll((component, digests) -> List.of("0000000000000000"));

        matches("apply-other-settings-throughout", model.plan(ACME));
    }

    @Test
    void apply_crashedAfterRecord_continuesWithCertificates() {
        matches("apply-crashed-after-record", crashedAfter("record description").plan(ACME));
    }

    @Test
    void apply_crashedAfterCertificates_continuesWithStarts() {
        matches(
                "apply-crashed-after-certificates",
                crashedAfter("create certificates").plan(ACME));
    }

    @Test
    void apply_crashedAfterEtcdStart_leavesEtcdRunning() {
        matches("apply-crashed-after-etcd-start", crashedAfter(START_ETCD).plan(ACME));
    }

    @Test
    void apply_crashedBeforeBootstrapRbac_createsIt() {
        matches(
                "apply-crashed-before-first-roles",
                crashedAfter("start kube-scheduler").plan(ACME));
    }

    @Test
    void apply_certificatesMissingWhileRunning_reissuesThem() {
        model.outdatedCertificates = List.of("apiserver", "etcd/peer");

        matches("apply-certificates-missing-while-running", model.plan(ACME));
    }

    @Test
    void apply_certificatesMissingWhileStopped_reissuesThemBeforeStarts() {
        model.outdatedCertificates = List.of("apiserver");
        model.running.clear();

        matches("apply-certificates-missing-while-stopped", model.plan(ACME));
    }

    private static TenantModel withNodes() {
        TenantModel model = TenantModel.runningAsWanted();
        model.addonsOutdated = true;
        return model;
    }

    @Test
    void apply_nodesEnabled_startsATunnelAndWritesAddons() {
        matches("apply-nodes-wanted", withNodes().plan(NODES));
    }

    @Test
    void apply_nodesDisabled_endsTheTunnelLast() {
        TenantModel nodes = TenantModel.running(NODES);
        nodes.addonsOutdated = true;

        matches("apply-no-more-nodes-wanted", nodes.plan(ACME));
    }

    /** Even if the plan is interrupted, no Konnectivity server keeps running with the old certificate. */
    @Test
    void apply_certificateOfTheTunnelOutdated_isReissuedWhileItDoesNotRun() {
        TenantModel nodes = TenantModel.running(NODES);
        nodes.outdatedCertificates = List.of("konnectivity-server");

        matches("apply-certificate-of-the-tunnel", nodes.plan(NODES));
    }

    @Test
    void delete_runningTenant_stopsClientsBeforeServers() {
        matches("delete-running", model.planDelete());
    }

    @Test
    void delete_stoppedTenant_removesData() {
        model.running.clear();

        matches("delete-stopped", model.planDelete());
    }

    @Test
    void delete_halfDeleted_continues() {
        model.executeUntil(ACME, model.planDelete().steps(), "stop kube-controller-manager");

        matches("delete-half-deleted", model.planDelete());
    }

    @Test
    void delete_orphanOnly_stopsIt() {
        TenantModel orphan = new TenantModel();
        orphan.running.put(Component.ETCD, List.of("0000000000000000"));

        matches("delete-orphan-only", orphan.planDelete());
    }

    @Test
    void apply_newTenant_stepsWaitForWhatIsRightBeforeThem() {
        Plan plan = new TenantModel().plan(ACME);

        assertThat(after(plan, "provide programs")).containsExactly("record description");
        assertThat(after(plan, "create certificates")).containsExactly("provide programs");
        assertThat(after(plan, START_ETCD)).containsExactly("create certificates");
        assertThat(after(plan, "start kube-scheduler")).containsExactly("start kube-apiserver");
        assertThat(after(plan, "bind first roles"))
                .containsExactlyInAnyOrder("start kube-controller-manager", "start kube-scheduler");
    }

    @Test
    void apply_otherSettingsThroughout_stopsWaitForTheirClients() {
        model.running.replaceAll((component, digests) -> List.of("0000000000000000"));
        Plan plan = model.plan(ACME);

        assertThat(after(plan, "stop kube-apiserver"))
                .containsExactlyInAnyOrder("stop kube-scheduler", "stop kube-controller-manager");
        assertThat(after(plan, "stop etcd")).containsExactly("stop kube-apiserver");
        assertThat(after(plan, START_ETCD)).containsExactly("stop etcd");
    }

    @Test
    void apply_deleting_isAnObstacleAndNoOther() {
        model.executeUntil(ACME, model.planDelete().steps(), "mark deletion");
        model.pki = false;
        model.datastore = false;

        assertObstacles(
                model.plan(ACME),
                "DELETING: tenant \"acme\" is being deleted. Remedy: call delete(\"acme\") again to finish the deletion, then"
                        + " apply");
    }

    @Test
    void apply_severalObstacles_areReportedTogether() {
        model.pki = false;
        model.damagedKeys = List.of("secretbox-1", "aesgcm-1");
        model.record = Optional.of(revision(Blueprint.RENDER_REVISION + 1));

        assertObstacles(
                model.plan(ACME),
                "BLOCKED: tenant \"acme\" uses render revision 12, but this library supports only revisions up to 11. Remedy:"
                        + " use the library version that last changed the tenant, or a later one; this version can still take snapshots of it",
                "PKI_DAMAGED: the certificates of tenant \"acme\" are missing, but its datastore exists. Remedy: restore its"
                        + " pki directory from a backup, or restore the tenant from a snapshot (snapshots include the certificates);"
                        + " a new CA would lock out all existing clients");
        assertThat(model.plan(ACME).steps()).extracting(PlanStep::id).contains("create certificates");
    }

    @Test
    void apply_encryptionKeysDamaged_isAnObstacle() {
        model.damagedKeys = List.of("secretbox-1", "aesgcm-1");

        assertObstacles(
                model.plan(ACME),
                "PKI_DAMAGED: encryption keys of tenant \"acme\" are missing or damaged: secretbox-1, aesgcm-1. Remedy:"
                        + " restore its pki directory from a backup, or restore a snapshot under another name (snapshots include the keys);"
                        + " the encrypted data cannot be read without them");
    }

    @Test
    void apply_littleSpaceForNewDatastore_isAnObstacle() {
        TenantModel fresh = new TenantModel();
        fresh.usableBytes = MachineBlockers.LEAST_USABLE_BYTES - 1;

        assertObstacles(
                fresh.plan(ACME),
                "DISK_FULL: the file system of tenant \"acme\" has 255 MiB free. Remedy: free at least 256 MiB, or choose"
                        + " another data directory");
    }

    @Test
    void apply_littleSpaceForKnownDatastore_continues() {
        model.usableBytes = 0;

        assertThat(model.plan(ACME).isEmpty()).isTrue();
        assertObstacles(model.plan(ACME));
    }

    @Test
    void apply_justEnoughSpaceForNewDatastore_continues() {
        TenantModel fresh = new TenantModel();
        fresh.usableBytes = MachineBlockers.LEAST_USABLE_BYTES;

        assertObstacles(fresh.plan(ACME));
    }

    @Test
    void apply_datastoreOfABootstrappedTenantGone_isAnObstacle() {
        model.datastore = false;
        model.usableBytes = 0;

        assertObstacles(
                model.plan(ACME),
                "BLOCKED: the datastore of tenant \"acme\" is missing, and with it all of the tenant's data. Remedy:"
                        + " restore its etcd directory from a backup, or the tenant from a snapshot; delete the tenant only if you"
                        + " have neither (starting with an empty datastore would hide the loss)");
    }

    @Test
    void apply_recordGoneAndDatastoreThere_isAnObstacle() {
        model.record = Optional.empty();

        assertObstacles(
                model.plan(ACME),
                "BLOCKED: the record of tenant \"acme\" is missing, but its datastore exists. Remedy: restore its"
                        + " tenant.yaml from a backup");
    }

    @Test
    void apply_recordGoneAndTheSameTenantId_continuesWithTheData() {
        model.record = Optional.empty();
        model.certifiedId = Optional.of("bcdfghjkmnpqrstv");

        assertObstacles(
                model.plan(ACME),
                "BLOCKED: the record of tenant \"acme\" is missing, but its datastore exists. Remedy: restore its"
                        + " tenant.yaml from a backup, or apply its last spec with tenantId"
                        + " bcdfghjkmnpqrstv");
        assertObstacles(model.plan(ACME.withTenantId("bcdfghjkmnpqrstv")));
    }

    @Test
    void apply_dataRetainedWithoutCas_isAnObstacle() {
        TenantControlPlane kept = ACME.withTenantId("bcdfghjkmnpqrstv").withLifecycle(l -> l.deletionPolicy(RETAIN));
        TenantModel aside = TenantModel.running(kept);
        aside.pki = false;
        aside.execute(kept, aside.planDelete().steps());

        assertObstacles(
                aside.plan(kept),
                "PKI_DAMAGED: the certificates of tenant \"acme\" are missing, but its datastore exists. Remedy: restore its"
                        + " pki directory from a backup, or restore the tenant from a snapshot (snapshots include the certificates);"
                        + " a new CA would lock out all existing clients");
    }

    @Test
    void delete_dataRetainedUnderItsIdAlready_isAnObstacle() {
        TenantControlPlane kept = ACME.withTenantId("bcdfghjkmnpqrstv").withLifecycle(l -> l.deletionPolicy(RETAIN));
        TenantModel running = TenantModel.running(kept);
        running.aside = Optional.of(new TenantModel.Aside(running.record.orElseThrow(), true, Optional.empty(), true));

        assertObstacles(
                running.planDelete(),
                "BLOCKED: retained data already exists under the id of tenant \"acme\". Remedy: move the"
                        + " directory retained/acme-" + kept.tenantId().orElseThrow()
                        + " out of the data directory, and keep it if its data may be needed");
    }

    @Test
    void delete_dataToBeRetainedWithoutId_isAnObstacle() {
        TenantControlPlane nameless = ACME.withLifecycle(l -> l.deletionPolicy(RETAIN));

        assertObstacles(
                TenantModel.running(nameless).planDelete(),
                "BLOCKED: tenant \"acme\" has no tenantId, which is needed to retain its data. Remedy: apply the tenant's spec"
                        + " first, which assigns an id");
    }

    @Test
    void delete_withLastSnapshot_takesItAfterWritersStopAndBeforeRemoval() {
        TenantControlPlane leaving = ACME.withLifecycle(l -> l.deletionPolicy(SNAPSHOT));

        assertThat(TenantModel.running(leaving).planDelete().steps())
                .extracting(PlanStep::id)
                .containsExactly(
                        "stop kube-scheduler",
                        "stop kube-controller-manager",
                        "stop kube-apiserver",
                        "take last snapshot",
                        "mark deletion",
                        "stop etcd",
                        "remove data");
    }

    @Test
    void delete_lastSnapshotOfEtcdThatDoesNotRun_isAnObstacle() {
        TenantModel stopped = TenantModel.running(ACME.withLifecycle(l -> l.deletionPolicy(SNAPSHOT)));
        stopped.running.clear();

        assertObstacles(
                stopped.planDelete(),
                "BLOCKED: the etcd of tenant \"acme\" is not running, so the final snapshot cannot be taken. Remedy: call"
                        + " reconcile(\"acme\") first, which starts etcd");
    }

    @Test
    void apply_controllerManagerFlag_touchesItAlone() {
        Plan plan = model.plan(ACME.withControlPlane(c -> c.controllerManager(m -> m.putExtraArg("v", "3"))));

        assertThat(plan.touches()).containsExactly(Component.KUBE_CONTROLLER_MANAGER);
        assertThat(plan.apiGap()).isZero();
        assertThat(plan.steps())
                .extracting(PlanStep::id)
                .containsExactly(
                        "provide programs",
                        "record description",
                        "stop kube-controller-manager",
                        "start kube-controller-manager",
                        "await readiness");
    }

    @Test
    void observed_laterChangesOfItsSource_areNotSeen() {
        ObservedMachineTenant observed = model.observed();
        model.running.clear();

        assertThat(observed.running(Component.ETCD)).hasSize(1);
    }

    private TenantRecord revision(int revision) {
        TenantRecord known = model.record.orElseThrow();
        return new TenantRecord(
                known.spec(),
                known.ports(),
                known.encryption(),
                revision,
                known.servedVersion(),
                true,
                Optional.empty(),
                false);
    }

    private static TenantModel crashedAfter(String step) {
        TenantModel crashed = new TenantModel();
        crashed.executeUntil(ACME, crashed.steps(ACME), step);
        return crashed;
    }

    private static void assertObstacles(Plan plan, String... expected) {
        assertThat(plan.obstacles())
                .extracting(obstacle ->
                        obstacle.kind() + ": " + obstacle.asException().getMessage())
                .containsExactly(expected);
    }

    private static Set<String> after(Plan plan, String id) {
        return plan.steps().stream()
                .filter(step -> step.id().equals(id))
                .findFirst()
                .orElseThrow()
                .after();
    }

    private static void matches(String golden, Plan plan) {
        Goldens.assertMatches(MachinePlannerTest.class, golden, plan.toString());
    }
}
