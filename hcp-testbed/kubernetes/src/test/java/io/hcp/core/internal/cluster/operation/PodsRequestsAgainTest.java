package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Request objects are recreated without their status, from a backup or from Git. */
@Tag("data-safety")
class PodsRequestsAgainTest extends RequestedPods {
    /**
     * Recreates the object with a new uid, as a restore from a backup does. The backup may predate the object's
     * annotations.
     */
    private void bringBack(ClusterObject object, boolean annotated) {
        world.destroy(object.id());
        pass(Duration.ofSeconds(10));
        ClusterObject bare = ClusterObject.named(object.kind(), object.namespace(), object.name())
                .with(object.object("metadata", "labels"), "metadata", "labels")
                .with(object.object("spec"), "spec");
        world.applyAsOther(
                annotated ? bare.with(object.object("metadata", "annotations"), "metadata", "annotations") : bare);
        pass(Duration.ofMinutes(1));
    }

    private ClusterObject restored() {
        begin();
        askForSnapshot("before");
        pass(Duration.ofSeconds(10));
        askForRestore("back", "before");
        pass(Duration.ofSeconds(30));
        put("two");
        return object("TenantOperation back").orElseThrow();
    }

    private void assertRefused() {
        assertThat(status("TenantOperation back", "phase")).isEqualTo("Failed");
        assertThat(status("TenantOperation back", "message"))
                .contains("was already restored by a TenantOperation with the same name and spec")
                .contains("create a TenantOperation with a different name");
    }

    @Test
    @Tag("remedy")
    void restore_doneAndBackWithoutStatus_isRefusedUntilItHasAnotherName() {
        bringBack(restored(), false);
        assertThat(stored()).containsExactly("one", "two");
        assertRefused();
        askForRestore("back-again", "before");
        pass(Duration.ofSeconds(30));
        assertThat(stored()).containsExactly("one");
    }

    /** The annotation that recorded the restore was deleted with the tenant. */
    @Test
    void restore_doneOnATenantThatIsGoneAndBackWithoutStatus_doesNotMakeIt() {
        ClusterObject back = restored();
        world.destroy("TenantControlPlane acme");
        pass(Duration.ofMinutes(1));
        bringBack(back, true);
        assertThat(object("TenantControlPlane acme")).isEmpty();
        assertRefused();
    }

    /** The tenant is paused, so that no reconcile corrects the older copies before the request is read. */
    @Test
    void restore_backWithTheTenantAndItsCaFromBeforeIt_isRefused() {
        begin();
        ClusterObject ca = object("Secret acme-ca").orElseThrow();
        ClusterObject tenant = object("TenantControlPlane acme").orElseThrow();
        askForSnapshot("before");
        pass(Duration.ofSeconds(10));
        askForRestore("back", "before");
        pass(Duration.ofMinutes(1));
        put("two");

        overwrite(tenant.withAnnotation("hcp.io/paused-until", "2099-01-01T00:00:00Z"));
        overwrite(ca);
        bringBack(object("TenantOperation back").orElseThrow(), false);

        assertThat(stored()).containsExactly("one", "two");
        assertRefused();
    }

    @Test
    void restore_recordSecretOfAnEarlierTenantIsLeft_runs() {
        begin(description("acme").with("Delete", "spec", "lifecycle", "deletionPolicy"));
        askForSnapshot("before");
        pass(Duration.ofSeconds(10));
        askForRestore("back", "before");
        pass(Duration.ofMinutes(1));
        ClusterObject leftOver = world.objects().values().stream()
                .filter(object -> object.id().startsWith("Secret acme.record-") && listsARestore(object))
                .findFirst()
                .orElseThrow();
        List.of("TenantOperation back", "TenantSnapshot before", "TenantControlPlane acme")
                .forEach(world::destroy);
        awaitDeletion();
        bringBack(leftOver, true);
        world.applyAsOther(description("acme").with("t234bcdfghjkmnpq", "spec", "tenantId"));
        pass(Duration.ofMinutes(1));
        put("successor");
        askForSnapshot("before");
        pass(Duration.ofSeconds(10));
        put("two");
        assertThat(object(leftOver.id())).isPresent();

        askForRestore("back", "before");
        pass(Duration.ofMinutes(1));

        assertThat(status("TenantOperation back", "message")).isEmpty();
        assertThat(stored()).containsExactly("successor");
    }

    /** The copy is of an operation that never finished. A later one with the same name and spec has done its work. */
    @Test
    void restore_earlierOperationComesBackAsRunning_isDoneAndKeepsTheData() {
        Instant start = world.time().instant();
        ClusterObject later = restored();
        world.destroy(later.id());
        askForRestore("back", "before");
        try (FakeUnderCluster cluster = world.open();
                Lease lease = cluster.acquire("backup")) {
            Request copy = new Request(object(later.id()).orElseThrow());
            cluster.objects().replaceStatus(lease, copy.begun(start));
        }
        pass(Duration.ofMinutes(1));

        assertThat(status(later.id(), "phase")).isEqualTo("Done");
        assertThat(later.text("status", "endedAt")).contains(status(later.id(), "endedAt"));
        assertThat(stored()).containsExactly("one", "two");
    }

    private static boolean listsARestore(ClusterObject secret) {
        return DataRecord.on(secret)
                .filter(record -> !record.restores().isEmpty())
                .isPresent();
    }

    private void overwrite(ClusterObject backup) {
        ClusterObject present = object(backup.id()).orElseThrow();
        replaceAsUser(present.with(backup.object("metadata", "annotations"), "metadata", "annotations"));
    }

    @Test
    void snapshot_backWithoutStatus_hasItsFileAgain() {
        begin();
        askForSnapshot("before");
        pass(Duration.ofMinutes(1));
        ClusterObject before = object("TenantSnapshot before").orElseThrow();
        put("two");
        bringBack(before, true);
        assertThat(object("TenantSnapshot before").orElseThrow().object("status"))
                .hasToString(before.object("status").toString());
        assertThat(directory.toFile().list()).hasSize(1);
    }

    /** The object is from an earlier library version, which did not annotate it. */
    @Test
    void snapshot_lastOneOfAFormerTenantBackWithoutStatus_isNotTakenOfTheNextOne() {
        begin(leavingSnapshot());
        world.destroy("TenantControlPlane acme");
        awaitDeletion();
        ClusterObject last = snapshots().get(0);
        world.applyAsOther(description("acme"));
        pass(Duration.ofMinutes(1));
        bringBack(last, false);
        assertThat(status(last.id(), "phase")).isEqualTo("Failed");
        assertThat(status(last.id(), "message"))
                .contains("final snapshot of an earlier tenant", "its file is still in the snapshot storage");
        assertThat(directory.toFile().list()).hasSize(1);
    }

    @Test
    void snapshot_scheduledLongAgoAndBackWithoutStatus_isNotTakenAgain() {
        begin();
        List.of("acme-nightly-20200101t000000z", "acme-nightly-20200102t000000z")
                .forEach(name -> world.applyAsOther(ClusterObject.named(Kind.SNAPSHOT, "tenants", name)
                        .with(Map.of("hcp.io/schedule", "nightly"), "metadata", "labels")
                        .with(Map.of("tenant", "acme", "recipient", KEY.recipient()), "spec")));
        pass(Duration.ofMinutes(1));
        assertThat(status("TenantSnapshot acme-nightly-20200101t000000z", "phase"))
                .isEqualTo("Failed");
        assertThat(status("TenantSnapshot acme-nightly-20200102t000000z", "phase"))
                .isEqualTo("Done");
    }

    @Test
    void restore_tenantAndOperationAreSyncedAgainAfterRetain_doesNotRunAgain() {
        assertRestoresOnceDespiteRetain();
    }

    /** The first attempt records the completion only in the custom resource, which is then deleted. */
    @Test
    void restore_interruptedBetweenItsRecordsAndSyncedAgainAfterRetain_doesNotRunAgain() {
        AtomicBoolean interrupted = new AtomicBoolean();
        world.admit(
                written -> {
                    if (listsARestore(written) && !interrupted.getAndSet(true)) {
                        throw new HcpException(ErrorKind.TIMEOUT, "the API server did not answer", "try again");
                    }
                    return written;
                },
                false);

        assertRestoresOnceDespiteRetain();

        assertThat(interrupted).isTrue();
    }

    private void assertRestoresOnceDespiteRetain() {
        ClusterObject tenant = description("acme")
                .with("t234bcdfghjkmnpq", "spec", "tenantId")
                .with("Retain", "spec", "lifecycle", "deletionPolicy");
        begin(tenant);
        askForSnapshot("monday");
        pass(Duration.ofSeconds(10));
        askForRestore("back", "monday");
        pass(Duration.ofMinutes(1));
        assertThat(status("TenantOperation back", "phase")).isEqualTo("Done");
        put("two");

        world.destroy("TenantOperation back");
        world.destroy(tenant.id());
        pass(Duration.ofMinutes(1));
        assertThat(object(tenant.id())).isEmpty();
        world.applyAsOther(tenant);
        askForRestore("back", "monday");
        pass(Duration.ofMinutes(2));

        assertThat(status("TenantOperation back", "message")).contains("was already restored");
        assertThat(stored()).containsExactly("one", "two");
    }
}
