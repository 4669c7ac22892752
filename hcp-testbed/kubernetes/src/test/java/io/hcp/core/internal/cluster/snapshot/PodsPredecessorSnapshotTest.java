package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.cluster.RemediedPods;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tenant is deleted and created again with the same id. A snapshot from before the deletion is then restored. */
@Tag("remedy")
class PodsPredecessorSnapshotTest extends RemediedPods {
    @Test
    void restore_snapshotHasRotatedKeys_importsOnlyTheData() {
        SnapshotFile snapshot = replaceTenant(true);

        restore("acme", snapshot);

        assertThat(world.objects()).doesNotContainKey("Secret acme.generations");
        assertIsWhole();
    }

    @ParameterizedTest
    @CsvSource({"true, false, acme-ca", "true, false, acme-sa", "false, true, acme-sa", "true, true, acme.generations"})
    void restore_secretIsMissing_doesNotMixRotatedKeys(boolean rotatesFirst, boolean rotatesSecond, String secret) {
        SnapshotFile snapshot = replaceTenant(rotatesFirst);
        if (rotatesSecond) {
            rotate();
        }
        ClusterObject backup = object("Secret " + secret);
        world.destroy(backup.id());

        assertThat(refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot))).contains("restore the Secrets");

        bringBack(backup);
        restore("acme", snapshot);
        assertIsWhole();
    }

    @ParameterizedTest
    @CsvSource({"SERVICE_ACCOUNT_KEY, 1", "CLUSTER_AUTHORITY, 1", "CLUSTER_AUTHORITY, 2", "FRONT_PROXY_AUTHORITY, 1"})
    void restore_onlyRotatedKeysAreLeft_needsASnapshotOfThisTenant(RotatedKey key, int rotations) {
        SnapshotFile earlier = replaceTenant(false);
        restore("acme", earlier);
        for (int i = 0; i < rotations; i++) {
            rotate(Rotation.revoking(key));
        }
        SnapshotFile own = snapshotTo("own.age");
        loseOriginalKeys();

        assertThat(refused(ErrorKind.BLOCKED, () -> restore("acme", earlier))).contains("since the tenant was created");

        restore("acme", own);
        assertIsWhole();
    }

    @ParameterizedTest
    @CsvSource({"SERVICE_ACCOUNT_KEY, 1", "CLUSTER_AUTHORITY, 1", "CLUSTER_AUTHORITY, 7"})
    void restore_onlyRotatedKeysAreLeft_acceptsOwnSnapshotFromBeforeTheRotations(RotatedKey key, int rotations) {
        create(ACME);
        SnapshotFile own = snapshot();
        for (int i = 0; i < rotations; i++) {
            rotate(Rotation.revoking(key));
        }
        loseOriginalKeys();

        restore("acme", own);

        assertIsWhole();
    }

    @Test
    void restore_originalCaHasSignedNoneOfTheRotatedKeys_comparesTheRotatedKeys() {
        SnapshotFile earlier = replaceTenant(true);
        restore("acme", earlier);
        for (int i = 0; i < 6; i++) {
            rotate(Rotation.revoking(RotatedKey.CLUSTER_AUTHORITY));
        }
        loseOriginalKeys();

        assertThat(refused(ErrorKind.BLOCKED, () -> restore("acme", earlier))).contains("since the tenant was created");
    }

    private void loseOriginalKeys() {
        List.of("Secret acme-ca", "Secret acme-proxy", "Secret acme-sa").forEach(world::destroy);
    }

    private SnapshotFile replaceTenant(boolean rotatesFirst) {
        create(ACME.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.DELETE)));
        if (rotatesFirst) {
            rotate();
        }
        SnapshotFile snapshot = snapshot();
        delete();
        apply(ACME);
        return snapshot;
    }

    private void rotate() {
        rotate(Rotation.revoking());
    }

    private void rotate(Rotation rotation) {
        with(hcp -> hcp.rotations().start("acme", rotation).await(LIMIT));
    }
}
