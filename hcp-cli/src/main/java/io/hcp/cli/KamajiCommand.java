package io.hcp.cli;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Manifests;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "kamaji", description = "Convert manifests of Kamaji, and adopt its running tenants.")
final class KamajiCommand {
    private final Session session;

    KamajiCommand(Session session) {
        this.session = session;
    }

    @Command(description = "Print Kamaji's resources as manifests of hcp, with notes on what differs.")
    void convert(
            @Option(
                            names = {"-f", "--filename"},
                            paramLabel = "FILE",
                            required = true,
                            description = "Kamaji's resources; - for standard input.")
                    String file) {
        session.terminal()
                .out()
                .print(Manifests.fromKamaji(session.terminal().read("--filename", file))
                        .toYaml());
    }

    @Command(description = "Take over running tenants. They can be handed back until they are confirmed.")
    int adopt(
            @Option(
                            names = {"-f", "--filename"},
                            paramLabel = "FILE",
                            required = true,
                            description = "Converted manifests, whose datastores are applied; - for standard input.")
                    String file,
            @Option(names = "--dry-run", description = "Only show the plans.") boolean dryRun) {
        List<TenantControlPlane> tenants =
                ManifestFile.read(session.terminal(), file).tenants();
        if (dryRun) {
            return session.show(tenants.stream()
                    .map(spec -> session.hcp(spec).adoptions().plan(spec))
                    .toList());
        }
        for (TenantControlPlane spec : tenants) {
            session.execute(session.hcp(spec), session.hcp(spec).adoptions().plan(spec));
            session.report(spec.name(), "adopted");
        }
        return 0;
    }

    @Command(name = "hand-back", description = "Return an adopted tenant to Kamaji, with its current data.")
    void handBack(@Parameters(paramLabel = "TENANT", description = "Name of the tenant.") String tenant) {
        session.hcp().adoptions().handBack(tenant).await(session.timeout());
        session.report(tenant, "handed back");
    }

    @Command(description = "Delete Kamaji's resource of an adopted tenant. This cannot be undone.")
    void confirm(@Parameters(paramLabel = "TENANT", description = "Name of the tenant.") String tenant) {
        session.execute(session.hcp(), session.hcp().adoptions().planConfirm(tenant));
        session.report(tenant, "confirmed");
    }
}
