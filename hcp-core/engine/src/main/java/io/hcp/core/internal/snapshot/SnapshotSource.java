package io.hcp.core.internal.snapshot;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStoreProfile;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;
import java.util.function.Function;

/**
 * A snapshot to read, with its decryption key and restore options. Immutable and thread-safe; {@code toString()} shows
 * no key.
 *
 * @param name the name to use in messages, for example a file path
 * @param content opens the snapshot from its start on every call
 * @param identity the age identity (private key) that decrypts the snapshot, starting with {@code AGE-SECRET-KEY-1}
 * @param dataStore the datastore for a tenant that is created from the snapshot; if empty, the datastore in the
 *     snapshot's spec is used
 * @param addresses whether a tenant that the Kubernetes backend creates from the snapshot keeps its IP addresses
 * @param rollsBack whether an existing tenant returns to the snapshot's Kubernetes version
 * @param confirm runs once, under the tenant's lease, before the restore is planned; throws to abort the restore
 */
public record SnapshotSource(
        String name,
        Content content,
        String identity,
        Optional<DataStoreProfile> dataStore,
        Addresses addresses,
        boolean rollsBack,
        Runnable confirm) {
    /** Determines whether a restored tenant requests its previous IP addresses or gets new ones. */
    public enum Addresses {
        /** The tenant requests the addresses that it had when the snapshot was taken. */
        KEPT,
        /**
         * The tenant gets new addresses if clients reach it by hostname. Otherwise it requests its previous addresses.
         */
        NEW_BEHIND_NAMES,
        /** The tenant always gets new addresses. */
        NEW
    }

    /**
     * Creates a source that restores a tenant with the datastore and the IP addresses that are named in the snapshot.
     */
    public SnapshotSource(String name, Content content, String identity) {
        this(name, content, identity, Optional.empty(), Addresses.KEPT, false, () -> {});
    }

    public SnapshotSource withContent(Content changed) {
        return new SnapshotSource(name, changed, identity, dataStore, addresses, rollsBack, confirm);
    }

    public SnapshotSource into(DataStoreProfile changed) {
        return new SnapshotSource(name, content, identity, Optional.of(changed), addresses, rollsBack, confirm);
    }

    public SnapshotSource at(Addresses changed) {
        return new SnapshotSource(name, content, identity, dataStore, changed, rollsBack, confirm);
    }

    public SnapshotSource rollingBack() {
        return new SnapshotSource(name, content, identity, dataStore, addresses, true, confirm);
    }

    public SnapshotSource confirmedBy(Runnable changed) {
        return new SnapshotSource(name, content, identity, dataStore, addresses, rollsBack, changed);
    }

    /** Supplies the encrypted bytes of a snapshot. */
    @FunctionalInterface
    public interface Content {
        /** Opens a channel at the start of the snapshot. The caller closes it. */
        ReadableByteChannel open() throws IOException;
    }

    /**
     * Opens the snapshot, passes the reader to {@code work}, and closes it.
     *
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the snapshot is damaged, or encrypted for another
     *     key
     */
    public <T> T read(Function<SnapshotReader, T> work) {
        try (SnapshotReader reader = new SnapshotReader(this)) {
            return work.apply(reader);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
