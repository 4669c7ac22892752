package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.SnapshotFile;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.fake.UnderWorld;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore that creates an encrypted tenant stops while it imports the CAs and keys. */
@Tag("remedy")
class PodsInterruptedImportTest extends EncryptedPods {
    @ParameterizedTest(name = "at {0}, with {1}")
    @CsvSource({
        "acme-ca, secretbox-1",
        "acme-sa, secretbox-1",
        "acme-encryption-secretbox-1, secretbox-1",
        "acme.generations, secretbox-2",
        "acme-ca, secretbox-2",
        "acme-sa, secretbox-2",
        "acme-encryption-secretbox-2, secretbox-2"
    })
    void restore_repeated_importsTheRest(String refusedSecret, String key) {
        create(ENCRYPTED);
        if (!encryptionKeys().contains(key)) {
            rotate(RotatedPods.AT_ONCE);
        }
        SnapshotFile snapshot = snapshot();
        world = new UnderWorld();
        world.admit(
                written -> {
                    if (written.id().equals("Secret " + refusedSecret)) {
                        throw new HcpException(ErrorKind.BLOCKED, "exceeded quota", "raise it");
                    }
                    return written;
                },
                false);
        refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot));

        world.admit(written -> written, false);
        restore("acme", snapshot);

        assertThat(encryptionKeys()).containsExactly(key);
        assertIsWhole();
    }
}
