package io.hcp.core;

import io.hcp.api.error.Redaction;
import io.hcp.core.internal.snapshot.AgeEncryption;

/**
 * A key pair for snapshots, like those that {@code age-keygen} makes. Its text form does not show the identity. Immutable and
 * thread-safe.
 *
 * @param recipient whom to encrypt for, beginning with {@code age1}: no secret
 * @param identity what decrypts, beginning with {@code AGE-SECRET-KEY-1}: a secret, without which snapshots are lost
 */
public record SnapshotKey(String recipient, String identity) {
    /** {@return a new one} */
    public static SnapshotKey generate() {
        return AgeEncryption.newKey(SnapshotKey::new);
    }

    @Override
    public String toString() {
        return Redaction.ofMessage(recipient); // the arguments may have been swapped
    }
}
