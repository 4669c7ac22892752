package io.hcp.cli;

import io.hcp.api.TenantSnapshot;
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
        storage.withSnapshots(
                session,
                snapshots -> snapshots.list(tenant).forEach(session.terminal().out()::println));
    }

    @Command(description = "Read a whole snapshot and check it, without restoring it.")
    void verify(
            @Parameters(paramLabel = "SNAPSHOT", description = "Name of the snapshot, as list prints it.")
                    String snapshot,
            @Option(
                            names = "--identity",
                            paramLabel = "FILE",
                            required = true,
                            description = "File with the age private key.")
                    String identity,
            @Mixin StorageOptions storage) {
        String key = session.terminal().read("--identity", identity);
        storage.withSnapshots(
                session, snapshots -> session.terminal().out().println(describe(snapshots.verify(snapshot, key))));
    }

    @Command(description = "Replace a tenant's data with a snapshot, or create the tenant from it.")
    void restore(
            @Parameters(paramLabel = "TENANT", description = "Name of the tenant.") String tenant,
            @Parameters(paramLabel = "SNAPSHOT", description = "Name of the snapshot, as list prints it.")
                    String snapshot,
            @Option(
                            names = "--identity",
                            paramLabel = "FILE",
                            required = true,
                            description = "File with the age private key.")
                    String identity,
            @Mixin StorageOptions storage) {
        String key = session.terminal().read("--identity", identity);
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
