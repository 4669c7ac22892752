package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members of etcd that are not ready, whether or not it is recorded which volumes have data. */
@Tag("data-safety")
class PodsUnreadyMembersTest extends MaintainedPods {
    private static final TenantControlPlane THREE = ACME.withDataStore(d -> d.etcd(e -> e.members(3)));
    private static final KeyValue STORED = new KeyValue(Octets.utf8("/registry/pods/x"), Octets.utf8("1"), 0);
    private static final String OWN = "TenantControlPlane acme";
    private static final String CLAIM = "PersistentVolumeClaim data-acme-etcd-";

    private final Instance instance = new Instance();

    private void create(TenantControlPlane tenant) {
        instance.hcp.apply(tenant).awaitReady(LIMIT);
        world.ownEtcd("acme-etcd").store(STORED);
    }

    private void maintain() {
        var _ = instance.start();
        rest(Duration.ofMinutes(2));
    }

    private void reconcile() {
        instance.hcp.reconcile("acme").await(LIMIT);
    }

    private void loseVolume(int member) {
        world.destroy(CLAIM + member);
        world.destroy("Pod acme-etcd-" + member);
    }

    private Optional<String> uid(String id) {
        return object(id).flatMap(ClusterObject::uid);
    }

    private String condition() {
        return object(OWN).orElseThrow().objects("status", "conditions").stream()
                .filter(known -> Condition.DATASTORE_MEMBERS_READY.equals(known.get("type")))
                .map(known -> known.get("status") + ": " + known.get("message"))
                .findFirst()
                .orElse("");
    }

    private void assertAllHaveTheData() {
        for (int member = 0; member < 3; member++) {
            assertThat(world.etcdOfMember("acme-etcd-" + member).orElseThrow().entries(KeyRange.only(STORED.key())))
                    .hasSize(1);
        }
        assertThat(instance.hcp.plan("acme").steps()).isEmpty();
    }

    @Test
    void maintain_volumeLost_replacesTheMemberAfterHalfAMinute() {
        create(THREE);
        maintain();

        loseVolume(1);
        pass(Duration.ofSeconds(45));

        assertAllHaveTheData();
        assertThat(condition()).isEqualTo("True: all etcd members are ready");
    }

    @Test
    void maintain_memberThatStaysUnready_isReportedAndKeepsItsVolume() {
        create(THREE);
        maintain();
        Optional<String> claim = uid(CLAIM + 1);

        world.breakPods(pod -> pod.name().equals("acme-etcd-1"));
        rest(Duration.ofMinutes(1));
        assertThat(condition()).startsWith("False: not all etcd members are ready: pod acme-etcd-1 is not ready");
        assertThat(phase("acme")).isEqualTo("Ready");

        world.breakPods(pod -> false);
        pass(Duration.ofSeconds(10));
        assertThat(condition()).startsWith("True");
        assertThat(uid(CLAIM + 1)).isEqualTo(claim);
    }

    @Test
    void maintain_secondVolumeLost_noLongerAdvisesToDeleteAClaim() {
        create(THREE);
        maintain();
        world.breakPods(pod -> pod.name().equals("acme-etcd-1"));
        rest(Duration.ofMinutes(1));
        assertThat(condition()).contains("kubectl delete");

        loseVolume(0);
        loseVolume(2);
        rest(Duration.ofMinutes(2));

        assertThat(phase("acme")).isEqualTo("Blocked");
        assertThat(condition()).contains("etcd has no quorum").doesNotContain("kubectl delete");
    }

    @Test
    void maintain_changeThatAStatusCallHasReadFirst_isStillRepaired() {
        create(THREE);
        maintain();

        world.applyAsOther(
                ClusterObject.named(Kind.STATEFUL_SET, "tenants", "acme-etcd").with(0L, "spec", "replicas"));
        var _ = instance.hcp.get("acme").orElseThrow().status();
        pass(Duration.ofSeconds(20));

        assertAllHaveTheData();
    }

    private void recoverFrom(int member) {
        world.applyAsOther(ClusterObject.named(Kind.TENANT, "tenants", "acme")
                .with("data-acme-etcd-" + member, "metadata", "annotations", TenantResource.RECOVER_FROM));
        reconcile();
    }

    @Test
    @Tag("remedy")
    void recoverFrom_noRecordOfTheVolumes_deletesNoneUntilTheChosenOneServes() {
        create(THREE);
        loseVolume(0);
        loseVolume(2);
        try (Lease lease = instance.cluster.acquire("acme")) {
            var _ = instance.cluster
                    .objects()
                    .replaceStatus(
                            lease, TenantResource.withoutVolumes(object(OWN).orElseThrow()));
        }
        rest(Duration.ofMinutes(1));
        reconcile();
        assertThat(condition()).contains("kubectl annotate tcp acme hcp.io/recover-from=CLAIM");
        Optional<String> intact = uid(CLAIM + 1);

        assertThatThrownBy(() -> recoverFrom(0)).hasMessageContaining("etcd member acme-etcd-0 is not ready");
        assertThat(object(CLAIM + 1).filter(claim -> !claim.isDeleting()).flatMap(ClusterObject::uid))
                .isEqualTo(intact);

        recoverFrom(1);
        assertAllHaveTheData();
    }

    @Test
    void apply_claimsLeftOfAStatefulSetThatWasScaledUp_stillRollsTheMember() {
        create(ACME);
        world.applyAsOther(
                ClusterObject.named(Kind.STATEFUL_SET, "tenants", "acme-etcd").with(3L, "spec", "replicas"));
        assertThat(world.objects()).containsKey(CLAIM + 2);
        reconcile();
        reconcile(); // records the claims
        Optional<String> pod = uid("Pod acme-etcd-0");

        instance.hcp
                .apply(ACME.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000L))))
                .awaitReady(LIMIT);

        assertThat(uid("Pod acme-etcd-0")).isNotEqualTo(pod);
    }

    @Test
    void delete_retainingADeletedClaimThatIsNewAndServes_isBlocked() {
        create(ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)));
        String original = uid(CLAIM + 0).orElseThrow();
        loseVolume(0);
        world.restoreVolume(original, uid(CLAIM + 0).orElseThrow());
        rest(Duration.ofMinutes(1));
        world.destroy(CLAIM + 0);

        assertThatThrownBy(() -> instance.hcp.delete("acme").await(LIMIT))
                .hasMessageContaining("are being deleted and will be removed when their pods end");

        assertThat(world.objects()).containsKey(CLAIM + 0);
    }

    /** An annotation that stayed would allow a later recovery, which loses data, without the user's decision. */
    @Test
    void recoverFrom_setOnAHealthyTenant_isRemovedAtOnce() {
        create(THREE);
        maintain();

        world.applyAsOther(ClusterObject.named(Kind.TENANT, "tenants", "acme")
                .withAnnotation(TenantResource.RECOVER_FROM, "data-acme-etcd-0"));
        rest(Duration.ofSeconds(30));

        assertThat(object(OWN).orElseThrow().annotation(TenantResource.RECOVER_FROM))
                .isEmpty();
        assertAllHaveTheData();
    }
}
