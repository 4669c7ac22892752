package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.SharingWorld;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Foreground deletion of a tenant: the garbage collector deletes the dependents of the custom resource before the
 * library does.
 */
@Tag("data-safety")
class PodsForegroundTest extends RequestedPods {
    private static final String OWN = "TenantControlPlane acme";

    PodsForegroundTest() {
        super(SharingWorld.open());
    }

    private void collect(ClusterObject resource) {
        List<String> owned = world.objects().values().stream()
                .filter(object -> object.isOwnedBy(resource))
                .map(ClusterObject::id)
                .toList();
        owned.forEach(world::destroy);
    }

    private void assertComesBackFromItsSnapshot() {
        assertThat(object(OWN)).isEmpty();
        assertThat(world.objects().keySet()).noneMatch(id -> id.contains("acme-etcd"));
        assertThat(snapshots()).hasSize(1);
        askForRestore("back", snapshots().get(0).name());
        pass(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(stored()).containsExactly("one");
    }

    @ParameterizedTest
    @EnumSource
    void delete_withPolicySnapshot_leavesTheSnapshot(DeletionPropagation mode) {
        begin(leavingSnapshot());
        world.destroy(OWN, mode);
        awaitDeletion();
        assertComesBackFromItsSnapshot();
    }

    @ParameterizedTest
    @EnumSource
    void delete_withPolicyRetain_keepsTheData(DeletionPropagation mode) {
        begin(description("acme").with("Retain", "spec", "lifecycle", "deletionPolicy"));
        assertComesBackFromItsVolumes(mode);
    }

    private void assertComesBackFromItsVolumes(DeletionPropagation mode) {
        String id = object(OWN).flatMap(AssignedFields::tenantId).orElseThrow();
        world.destroy(OWN, mode);
        awaitDeletion();
        assertThat(object(OWN)).isEmpty();
        world.applyAsOther(description("acme").with(id, "spec", "tenantId"));
        pass(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(stored()).containsExactly("one");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delete_addressWasRemovedFromTheSpec_leavesTheSnapshot(boolean konnectivity) {
        HostedControlPlanes hcp = new Instance().hcp;
        hcp.apply(ACME.withAddons(a -> a.konnectivity(konnectivity))
                        .withLifecycle(
                                l -> l.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(KEY.recipient())))
                .awaitReady(LIMIT);
        put("one");
        ClusterObject edited = object(OWN).orElseThrow().with(null, "spec", "networkProfile", "address");
        replaceAsUser(konnectivity ? edited.with(null, "spec", "addons", "konnectivity", "address") : edited);

        world.destroy(OWN, DeletionPropagation.FOREGROUND);
        answering();
        awaitDeletion();

        assertThat(object(OWN)).isEmpty();
        assertThat(status(snapshots().get(0).id(), "phase")).isEqualTo("Done");
    }

    @Test
    void delete_sharedDatastoreWithPolicySnapshot_leavesTheSnapshot() {
        answering();
        world.applyAsOther(leavingSnapshot().with("shared", "spec", "dataStore", "name"));
        pass(Duration.ofSeconds(10));
        world.destroy(OWN, DeletionPropagation.FOREGROUND);
        awaitDeletion();
        assertThat(object(OWN)).isEmpty();
        assertThat(status(snapshots().get(0).id(), "phase")).isEqualTo("Done");
    }

    /** The garbage collector may come late, or once more. */
    @Test
    void delete_collectedWhileTheSnapshotIsAwaited_leavesTheSnapshot() {
        full = true;
        begin(leavingSnapshot());
        ClusterObject resource = object(OWN).orElseThrow();
        world.destroy(OWN);
        pass(Duration.ofMinutes(1));
        collect(resource);
        instances.remove().end();
        full = false;
        answering();
        awaitDeletion();
        assertComesBackFromItsSnapshot();
    }

    /** Follows the remedy. */
    @Test
    @Tag("remedy")
    void delete_snapshotCannotBeTakenAndPolicyBecomesRetain_keepsTheData() {
        full = true;
        begin(leavingSnapshot());
        world.destroy(OWN, DeletionPropagation.FOREGROUND);
        pass(Duration.ofMinutes(1));
        String reported = object(OWN).orElseThrow().object("status").toString();
        assertThat(reported)
                .contains("set spec.lifecycle.deletionPolicy to Retain")
                .doesNotContain("deletionPolicy to Delete");
        world.applyAsOther(description("acme").with("Retain", "spec", "lifecycle", "deletionPolicy"));
        assertComesBackFromItsVolumes(DeletionPropagation.BACKGROUND);
    }

    /** A user saved the object while it was being deleted, and applies that copy. */
    @Test
    void delete_objectCopiedFromAnEarlierTenant_leavesASnapshotOfItsOwn() {
        begin(leavingSnapshot().with("acme-last-of-before", "metadata", "annotations", "hcp.io/last-snapshot"));
        world.destroy(OWN);
        awaitDeletion();
        assertComesBackFromItsSnapshot();
    }

    /** Deletes the tenant while no process reconciles it, so that the garbage collector acts first. */
    private void deleteUnattended(boolean noted, Runnable before) {
        Instance ended = instances.remove();
        if (!noted) { // as an earlier library version left it
            try (Lease lease = ended.cluster.acquire("acme")) {
                var _ = ended.cluster
                        .objects()
                        .replaceStatus(
                                lease, TenantResource.withoutVolumes(object(OWN).orElseThrow()));
            }
        }
        assertThat(object(OWN).orElseThrow().texts("status", "volumes").isEmpty())
                .isEqualTo(!noted);
        ended.end();
        before.run();
        world.destroy(OWN, DeletionPropagation.FOREGROUND);
        answering();
        awaitDeletion();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delete_membersDescribedAndNeverAdded_leavesTheSnapshot(boolean noted) {
        begin(leavingSnapshot());
        deleteUnattended(
                noted, () -> world.applyAsOther(leavingSnapshot().with(3L, "spec", "dataStore", "etcd", "members")));
        assertComesBackFromItsSnapshot();
    }

    /** The other members have the data and the quorum. */
    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, true", "1, false", "2, true", "2, false"})
    void delete_oneMemberWithoutItsVolume_leavesTheSnapshot(int member, boolean noted) {
        begin(leavingSnapshot().with(3L, "spec", "dataStore", "etcd", "members"));
        deleteUnattended(noted, () -> world.destroy("PersistentVolumeClaim data-acme-etcd-" + member));
        assertComesBackFromItsSnapshot();
    }

    /** The remaining volume may be incomplete, and members without data must not bootstrap a new etcd cluster. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delete_twoMembersWithoutTheirVolumes_waitsForTheVolumes(boolean noted) {
        begin(leavingSnapshot().with(3L, "spec", "dataStore", "etcd", "members"));
        deleteUnattended(noted, () -> {
            world.destroy("PersistentVolumeClaim data-acme-etcd-0");
            world.destroy("PersistentVolumeClaim data-acme-etcd-1");
        });
        pass(Duration.ofMinutes(15));
        assertThat(snapshots())
                .noneMatch(snapshot -> status(snapshot.id(), "phase").equals("Done"));
        assertThat(object(OWN).orElseThrow().object("status").toString())
                .contains("restore the PersistentVolumeClaims from a backup of the volumes");
        assertThat(object("PersistentVolumeClaim data-acme-etcd-2")).isPresent();
    }

    /** The etcd was started again for the snapshot, with an empty volume in place of the lost one. */
    @Test
    void delete_oneMemberWithoutItsVolumeAndPolicyBecomesRetain_comesBackWithAllMembers() {
        full = true;
        begin(leavingSnapshot().with(3L, "spec", "dataStore", "etcd", "members"));
        deleteUnattended(true, () -> world.destroy("PersistentVolumeClaim data-acme-etcd-0"));
        ClusterObject retained = description("acme")
                .with("Retain", "spec", "lifecycle", "deletionPolicy")
                .with(3L, "spec", "dataStore", "etcd", "members");
        String id = object(OWN).flatMap(AssignedFields::tenantId).orElseThrow();
        world.applyAsOther(retained);
        awaitDeletion();
        assertThat(object(OWN)).isEmpty();
        world.applyAsOther(retained.with(id, "spec", "tenantId"));
        pass(Duration.ofMinutes(30));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(stored()).containsExactly("one");
        assertThat(object("StatefulSet acme-etcd").orElseThrow().number("status", "readyReplicas"))
                .isEqualTo(3);
    }
}
