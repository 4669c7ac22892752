package io.hcp.core.internal.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.model.RotationStage;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.UnderWorld;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tenant's data is restored from a backup of its volume or database, from before a rotation. */
@Tag("data-safety")
class PodsOlderDataTest extends EncryptedPods {
    private static final KeyRange ALL = KeyRange.below("/registry/");

    /** Rotates the keys, and then puts the data from before back. */
    private void restoreDataFromBeforeRotation(int rotationsBeforeBackup) {
        create(ENCRYPTED);
        for (int i = 0; i < rotationsBeforeBackup; i++) {
            rotate(RotatedPods.AT_ONCE);
        }
        storeEncrypted(encryptionKeys().get(0));
        FakeEtcd etcd = world.ownEtcd("acme-etcd");
        List<KeyValue> backup = etcd.entries(ALL);
        storeEncrypted("secretbox-" + (rotationsBeforeBackup + 2)); // The fake API servers rewrite nothing in etcd.
        rotate(RotatedPods.AT_ONCE.withPauseAt(RotationStage.ISSUED));
        with(hcp -> hcp.rotations().resume("acme").await(LIMIT));
        assertThat(encryptionKeys()).hasSize(1);
        try (EtcdClient client =
                new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority()).as("root")) {
            var _ = client.keys().delete(ALL) + client.keys().put(backup);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, secretbox-2, secretbox-1", "1, secretbox-3, secretbox-2"})
    void reconcile_dataNeedsAWithdrawnKey_getsItForReadingOnly(
            int rotationsBeforeBackup, String current, String withdrawn) {
        restoreDataFromBeforeRotation(rotationsBeforeBackup);

        with(hcp -> assertThat(hcp.plan("acme").toString()).contains("rolls control plane"));
        reconcile();

        assertThat(encryptionKeys()).containsExactly(current, withdrawn);
        assertIsWhole();
    }

    @Test
    void snapshot_beforeTheNextReconcile_hasTheWithdrawnKey() {
        restoreDataFromBeforeRotation(0);
        SnapshotFile snapshot = keptSnapshot();

        world = new UnderWorld();
        restore("acme", snapshot);

        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
    }

    @Test
    @Tag("remedy")
    void reconcile_withdrawnKeyWasDeleted_isBlockedUntilItIsSupplied() {
        restoreDataFromBeforeRotation(0);
        ClusterObject key = object("Secret acme-encryption-secretbox-1");
        world.destroy(key.id());

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).startsWith("restore " + key.id());
        refused(ErrorKind.PKI_DAMAGED, this::keptSnapshot);

        bringBack(key);
        reconcile();
        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
    }

    @Test
    @Tag("remedy")
    void restore_snapshotLacksTheKeyOfAnObject_replacesNoDataUntilTheKeyIsSupplied() {
        create(ENCRYPTED);
        rotate(RotatedPods.AT_ONCE);
        storeEncrypted("secretbox-1");
        SnapshotFile snapshot = keptSnapshot();
        storeEncrypted("secretbox-2");
        ClusterObject key = object("Secret acme-encryption-secretbox-1");
        world.destroy(key.id());
        List<String> pods = podUids();

        assertThat(refused(ErrorKind.PKI_DAMAGED, () -> restore("acme", snapshot)))
                .startsWith("restore " + key.id());
        assertThat(podUids()).isEqualTo(pods);

        bringBack(key);
        restore("acme", snapshot);
        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
    }

    @Test
    void rotation_valueCannotBeReachedThroughTheApi_keepsItsKeyAndSaysSo() {
        create(ENCRYPTED);
        storeEncrypted("secretbox-1");

        rotate(RotatedPods.AT_ONCE);

        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
        assertThat(object(OWN).conditionMessage(Condition.KEYS_ROTATED, "True").orElseThrow())
                .contains("not updated: encryption key secretbox-1");
    }
}
