package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Rotation;
import io.hcp.core.SnapshotFile;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.fake.UnderWorld;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An encrypted tenant gets lost keys back from its own snapshot. */
@Tag("remedy")
class PodsLostKeysTest extends EncryptedPods {
    private static final String FIRST_KEY = "Secret acme-encryption-secretbox-1";

    @Test
    void restore_allSecretsAreLostAfterARevocation_importsTheCurrentKeys() {
        create(ENCRYPTED);
        rotate(Rotation.revoking());
        SnapshotFile snapshot = snapshot();
        List.copyOf(world.objects().keySet()).stream()
                .filter(id -> id.startsWith("Secret acme"))
                .forEach(world::destroy);

        restore("acme", snapshot);

        assertThat(encryptionKeys()).containsExactly("secretbox-2");
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertIsWhole();
    }

    @Test
    void restore_keyIsDamaged_isRefusedUntilItsSecretIsDeleted() {
        create(ENCRYPTED);
        SnapshotFile snapshot = snapshot();
        Object key = object(FIRST_KEY).object("data");
        var damaged = object(FIRST_KEY).with(Map.of(), "data");
        world.destroy(FIRST_KEY);
        bringBack(damaged);

        assertThat(refused(ErrorKind.PKI_DAMAGED, () -> restore("acme", snapshot)))
                .contains("after you delete the damaged Secrets");
        world.destroy(FIRST_KEY);
        restore("acme", snapshot);

        assertThat(object(FIRST_KEY).object("data")).isEqualTo(key);
        assertIsWhole();
    }

    @Test
    void restore_snapshotHasAnotherKeyOfTheSameName_isRefused() {
        create(ENCRYPTED);
        SnapshotFile ofFormerTenant = snapshot();
        world = new UnderWorld();
        create(ENCRYPTED);
        world.destroy(FIRST_KEY);

        assertThat(refused(ErrorKind.BLOCKED, () -> restore("acme", ofFormerTenant)))
                .contains("under another name");

        assertThat(world.objects()).doesNotContainKey(FIRST_KEY);
    }
}
