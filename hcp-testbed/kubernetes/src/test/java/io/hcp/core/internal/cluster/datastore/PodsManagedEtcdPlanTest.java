package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.fake.InMemoryPods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** The preview of a managed etcd's changes. */
class PodsManagedEtcdPlanTest extends ManagedEtcdPods {

    /** Plans, and asserts that planning writes nothing. */
    private DataStorePlan plan(DataStore store) {
        SortedMap<String, ClusterObject> before = world.objects();
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            DataStorePlan plan = hcp.sharedDataStores().plan(store);
            assertThat(world.objects()).isEqualTo(before);
            return plan;
        }
    }

    private static List<String> ids(DataStorePlan plan) {
        return plan.steps().stream().map(PlanStep::id).toList();
    }

    @Test
    void plan_newDataStore_createsEtcdAndIsEmptyAfterwards() {
        DataStorePlan plan = plan(store(3));

        assertThat(ids(plan)).containsExactly("apply objects", "create etcd", "admit tenants");
        assertThat(plan.irreversible()).isEmpty();
        apply(store(3));
        assertThat(plan(store(3))).hasToString("Plan for datastore \"shared\": nothing to do");
    }

    @Test
    void plan_newerVersion_showsTheRoll() {
        apply(store(etcd -> etcd.version("3.7.3")));

        assertThat(plan(store(etcd -> etcd.version("3.7.5")))).hasToString("""
        Plan for datastore "shared": 1 change, 1 step

        Changes:
          ~ spec.managedEtcd.version  3.7.3 -> 3.7.5

        Steps:
          1  roll etcd     the members restart one at a time, with the settings of the spec

        APIs of its tenants: not interrupted""");
    }

    @Test
    void plan_restartOfTheOnlyMember_interruptsTenants() {
        apply(store(1));

        assertThat(plan(store(etcd -> etcd.members(1).version("3.7.5"))).interruptsTenants())
                .isTrue();
    }

    @Test
    void apply_moreMembersAndAnUpgrade_neverRunsTheOlderVersionBesideOthers() {
        apply(store(etcd -> etcd.members(1).version("3.6.16")));
        DataStore raised = store(etcd -> etcd.version("3.7.3"));
        DataStorePlan plan = plan(raised);
        List<String> started = new ArrayList<>();
        world.pods().admit(pod -> {
            started.add(pod.name());
            return Optional.empty();
        });

        apply(raised);

        assertThat(ids(plan)).containsExactly("apply objects", "upgrade the only member", "add members", "roll etcd");
        assertThat(plan.irreversible())
                .containsExactly("etcd members cannot be removed", "etcd cannot be downgraded to 3.6.16");
        assertThat(started).startsWith("shared--etcd-0");
        assertSettled(raised);
    }

    @Test
    void plan_certificatesAreDue_renewsThemWithoutARoll() {
        apply(store(3));
        world.time().advance(Duration.ofDays(250));

        assertThat(plan(store(3)).steps())
                .singleElement()
                .extracting(PlanStep::reason)
                .isEqualTo("missing or outdated: Secret shared--etcd-0, Secret shared--etcd-1, Secret shared--etcd-2");
    }

    @Test
    void plan_largerVolumes_cannotBeUndone() {
        apply(store(3));

        DataStorePlan plan =
                plan(store(etcd -> etcd.profile(profile -> profile.storage(storage -> storage.size("16Gi")))));

        assertThat(ids(plan)).containsExactly("grow volumes");
        assertThat(plan.irreversible()).containsExactly("volumes cannot shrink");
    }

    @Test
    void plan_volumesLost_replacesOneMemberAndIsBlockedByTwo() {
        apply(store(3));

        loseVolume(0);
        assertThat(ids(plan(store(3)))).containsExactly("replace members");

        loseVolume(1);
        assertThat(plan(store(3)).obstacles())
                .singleElement()
                .extracting(Obstacle::remedy)
                .asString()
                .contains("hcp.io/recover-from=data-shared--etcd-2");
    }

    @Test
    void plan_caOfTheMembersLost_isBlocked() {
        apply(store(1));
        world.destroy("Secret shared--etcd-ca");

        assertThat(plan(store(1)).obstacles()).extracting(Obstacle::kind).containsExactly(ErrorKind.PKI_DAMAGED);
    }

    @Test
    void plan_fewerMembers_isRefused() {
        apply(store(3));

        assertThatThrownBy(() -> plan(store(1)))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("use at least 3");
    }

    @Test
    void apply_volumeLostAndMoreMembers_replacesBeforeItAdds() {
        apply(store(3));
        loseVolume(1);

        assertThat(ids(plan(store(5)))).containsSubsequence("replace members", "add members");
        apply(store(5));

        assertSettled(store(5));
    }

    @Test
    void plan_signerLost_saysThatTenantsAreLockedOut() {
        apply(store(1));
        create(ACME);
        world.destroy("Secret shared--etcd-signer");

        DataStorePlan plan = plan(store(1));

        assertThat(plan.interruptsTenants()).isTrue();
        assertThat(plan.irreversible()).singleElement().asString().contains("restore its Secret from a backup");
    }

    @Test
    void plan_creationThatWouldDeleteVolumes_cannotBeUndone() {
        apply(store(1));
        annotate("Secret shared--etcd-ca", "hcp.io/etcd-phase", "Creating");

        assertThat(plan(store(1)).irreversible()).containsExactly("the existing volumes are deleted");
    }

    @Test
    void plan_allMembersDown_isBlockedUnlessItRollsThem() {
        apply(store(3));
        world.breakPods(pod -> true);
        members().forEach(pod -> world.destroy(pod.object().id()));
        world.time().advance(Duration.ofMinutes(1));

        assertThat(plan(store(3)).toString()).contains("blocked", "no etcd member");
        assertThat(plan(store(etcd -> etcd.version("3.7.5"))).interruptsTenants())
                .isTrue();
    }

    @Test
    void plan_rollWhileAClaimIsBeingDeleted_isBlocked() {
        apply(store(3));
        world.destroy("PersistentVolumeClaim data-shared--etcd-0");

        DataStorePlan plan = plan(store(etcd -> etcd.version("3.7.5")));

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.obstacles())
                .singleElement()
                .extracting(Obstacle::problem)
                .asString()
                .contains("data-shared--etcd-0");
    }
}
