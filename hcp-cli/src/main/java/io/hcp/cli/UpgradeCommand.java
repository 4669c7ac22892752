package io.hcp.cli;

import io.hcp.api.FleetUpgrade;
import io.hcp.api.TenantSummary;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "upgrade",
        description = {
            "Upgrade Kubernetes, with preflight checks and rollback.",
            "Several tenants are upgraded in waves, each in its maintenance window."
        })
final class UpgradeCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Names of the tenants.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "SELECTOR",
            description = "Upgrade the tenants with these labels instead.")
    private Optional<String> selector = Optional.empty();

    @Option(names = "--to", paramLabel = "VERSION", required = true, description = "Target version, such as 1.37.2.")
    private String version = "";

    @Option(names = "--dry-run", description = "Only show the plans.")
    private boolean dryRun;

    UpgradeCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (names.isEmpty() == selector.isEmpty()) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid",
                    "--selector",
                    selector.orElse(""),
                    "specify either names of tenants or a selector"));
        }
        Upgrade upgrade = Upgrade.to(version);
        names.forEach(session::requireTenant);
        HostedControlPlanes hcp = session.hcp();
        List<String> tenants = selector.map(labels ->
                        hcp.summaries(labels).stream().map(TenantSummary::name).toList())
                .orElse(names);
        if (tenants.isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "no tenant matches " + selector.orElse(""),
                    "check it with hcp get --selector");
        }
        if (dryRun) {
            return session.show(tenants.stream()
                    .map(name -> hcp.upgrades().plan(name, upgrade))
                    .toList());
        }
        if (names.size() == 1) {
            session.execute(hcp, hcp.upgrades().plan(names.get(0), upgrade));
            session.report(names.get(0), "upgraded");
            return 0;
        }
        session.confirm("The upgrade of " + String.join(", ", tenants) + " to " + version + " cannot be undone.");
        return report(session.within(() -> hcp.upgrades().inWaves(tenants, upgrade)));
    }

    private int report(FleetUpgrade result) {
        result.upgraded().forEach(name -> session.report(name, "upgraded"));
        result.blocked().forEach((name, reason) -> session.report(name, "blocked: " + reason));
        result.failed().forEach((name, reason) -> session.report(name, "failed: " + reason));
        result.untouched().forEach(name -> session.report(name, "not started"));
        return result.isComplete() ? 0 : 1;
    }
}
