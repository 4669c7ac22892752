package io.hcp.cli;

import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.DataStoreSnapshots;
import io.hcp.core.SnapshotKey;
import io.hcp.core.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "snapshot", description = "Take, list, verify and restore snapshots.")
final class SnapshotCommand {
    private final Session session;

    SnapshotCommand(Session session) {
        this.session = session;
    }

    @Command(description = "Write a new private key for snapshots to a file, and print its public key.")
    void keygen(
            @Parameters(paramLabel = "FILE", description = "The file to create. Store it outside of the cluster.")
                    Path file) {
        SnapshotKey key = SnapshotKey.generate();
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, "# public key: " + key.recipient() + "\n" + key.identity() + "\n");
        } catch (IOException e) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid", "FILE", file, "specify a new file in a directory that this user can write to"));
        }
        print(key.recipient());
    }

    @Command(description = "Take a snapshot, and print its name.")
    void take(
            @Parameters(paramLabel = Subject.LABEL, description = Subject.DESCRIPTION) String name,
            @Option(
                            names = "--recipient",
                            paramLabel = "KEY",
                            required = true,
                            description = "Public age key to encrypt for.")
                    String recipient,
            @Mixin StorageOptions storage) {
        Subject subject = Subject.parse(name);
        storage.withSnapshots(
                session,
                snapshots -> print(
                        subject.isDataStore()
                                ? snapshots.ofDataStores().take(subject.name(), recipient)
                                : snapshots.take(name, recipient)));
    }

    @Command(description = "List the snapshots of a tenant or a datastore, oldest first.")
    void list(
            @Parameters(paramLabel = Subject.LABEL, description = Subject.DESCRIPTION) String name,
            @Mixin StorageOptions storage) {
        Subject subject = Subject.parse(name);
        storage.withSnapshots(session, snapshots -> {
            List<String> names =
                    subject.isDataStore() ? snapshots.ofDataStores().list(subject.name()) : snapshots.list(name);
            names.forEach(this::print);
            if (names.isEmpty()) {
                session.terminal().err().println("No snapshots of " + subject + " found in " + storage + ".");
            }
        });
    }

    @Command(description = "Read a whole snapshot and check it, without restoring it.")
    void verify(
            @Parameters(paramLabel = "SNAPSHOT", description = "Name of the snapshot, as list prints it.")
                    String snapshot,
            @Mixin IdentityOption identity,
            @Mixin StorageOptions storage) {
        String key = identity.read(session.terminal());
        storage.withSnapshots(
                session,
                snapshots -> print(
                        snapshot.contains(".datastore-")
                                ? describe(snapshots.ofDataStores().verify(snapshot, key))
                                : describe(snapshots.verify(snapshot, key))));
    }

    @Command(
            description =
                    "Replace the data of a tenant or a managed etcd with a snapshot, or create the tenant from it.")
    void restore(
            @Parameters(paramLabel = Subject.LABEL, description = Subject.DESCRIPTION) String name,
            @Parameters(paramLabel = "SNAPSHOT", description = "Name of the snapshot, as list prints it.")
                    String snapshot,
            @Mixin IdentityOption identity,
            @Mixin StorageOptions storage) {
        String key = identity.read(session.terminal());
        Subject subject = Subject.parse(name);
        storage.withSnapshots(session, snapshots -> {
            if (subject.isDataStore()) {
                restoreDataStore(snapshots.ofDataStores(), subject, snapshot, key);
            } else {
                restoreTenant(snapshots, subject, snapshot, key);
            }
        });
    }

    private void restoreTenant(Snapshots snapshots, Subject tenant, String snapshot, String key) {
        if (session.hcp().get(tenant.name()).isPresent()) {
            session.confirm("Everything that " + tenant + " has stored since the snapshot will be lost.");
        }
        snapshots.restore(tenant.name(), snapshot, key).awaitReady(session.timeout());
        session.report(tenant.name(), "restored");
    }

    /** Ignores {@code --timeout}, because a restore that stops halfway leaves all tenants down. */
    private void restoreDataStore(DataStoreSnapshots snapshots, Subject store, String snapshot, String key) {
        session.confirm("Everything that the tenants of " + store + " have stored since the snapshot will be lost.");
        session.terminal()
                .err()
                .println("Verifying the snapshot. After that, the tenants of " + store
                        + " are down until the restore has finished.");
        snapshots.restore(store.name(), snapshot, key);
        session.reportDataStore(store.name(), "restored");
    }

    private void print(String line) {
        session.terminal().out().println(line);
    }

    private static String describe(DataStoreSnapshot snapshot) {
        return "The snapshot is intact: datastore \"%s\" at revision %d, etcd %s, taken at %s"
                .formatted(snapshot.dataStore(), snapshot.revision(), snapshot.etcdVersion(), snapshot.takenAt());
    }

    private static String describe(TenantSnapshot snapshot) {
        return "The snapshot is intact: %d objects of tenant \"%s\", Kubernetes %s, taken at %s"
                .formatted(snapshot.keys(), snapshot.tenant(), snapshot.kubernetesVersion(), snapshot.takenAt());
    }
}
