package io.hcp.cli;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.SnapshotKey;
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
        session.terminal().out().println(key.recipient());
    }

    @Command(description = "Take a snapshot, and print its name.")
    void take(
            @Parameters(paramLabel = "TENANT", description = "Name of the tenant.") String tenant,
            @Option(
                            names = "--recipient",
                            paramLabel = "KEY",
                            required = true,
                            description = "Public age key to encrypt for.")
                    String recipient,
            @Mixin StorageOptions storage) {
        storage.withSnapshots(
                session, snapshots -> session.terminal().out().println(snapshots.take(tenant, recipient)));
    }

    @Command(description = "List the snapshots of a tenant, oldest first.")
    void list(
            @Parameters(paramLabel = "TENANT", description = "Name of the tenant.") String tenant,
            @Mixin StorageOptions storage) {
        storage.withSnapshots(session, snapshots -> {
            List<String> names = snapshots.list(tenant);
            names.forEach(session.terminal().out()::println);
            if (names.isEmpty()) {
                session.terminal().err().println("No snapshots of tenant \"" + tenant + "\" found in " + storage + ".");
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
                session, snapshots -> session.terminal().out().println(describe(snapshots.verify(snapshot, key))));
    }

    @Command(description = "Replace a tenant's data with a snapshot, or create the tenant from it.")
    void restore(
            @Parameters(paramLabel = "TENANT", description = "Name of the tenant.") String tenant,
            @Parameters(paramLabel = "SNAPSHOT", description = "Name of the snapshot, as list prints it.")
                    String snapshot,
            @Mixin IdentityOption identity,
            @Mixin StorageOptions storage) {
        String key = identity.read(session.terminal());
        storage.withSnapshots(session, snapshots -> {
            if (session.hcp().get(tenant).isPresent()) {
                session.confirm(
                        "Everything that tenant \"" + tenant + "\" has stored since the snapshot will be lost.");
            }
            snapshots.restore(tenant, snapshot, key).awaitReady(session.timeout());
            session.report(tenant, "restored");
        });
    }

    private static String describe(TenantSnapshot snapshot) {
        return "The snapshot is intact: %d objects of tenant \"%s\", Kubernetes %s, taken at %s"
                .formatted(snapshot.keys(), snapshot.tenant(), snapshot.kubernetesVersion(), snapshot.takenAt());
    }
}
