package io.hcp.cli;

import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rotate", description = "Replace the CAs and keys of a tenant in stages.")
final class RotateCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Key to replace: ${COMPLETION-CANDIDATES}. Repeatable. Default: all.")
    private List<RotatedKey> keys = new ArrayList<>();

    @Option(names = "--overlap", paramLabel = "DURATION", description = "How long the old keys stay valid.")
    private Optional<Duration> overlap = Optional.empty();

    @Option(names = "--revoke", description = "Withdraw the old keys at once, after a leak.")
    private boolean revoke;

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    RotateCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        session.requireTenant(name);
        HostedControlPlanes hcp = session.hcp();
        Plan plan = hcp.rotations()
                .plan(
                        name,
                        Rotation.builder()
                                .keys(keys)
                                .overlap(overlap)
                                .revoke(revoke)
                                .build());
        if (dryRun) {
            return session.show(List.of(plan));
        }
        session.review(plan);
        if (plan.irreversible().isEmpty()) {
            // The step that withdraws the old keys is planned only near the end of the overlap.
            session.confirm(
                    "After the overlap, credentials from the old keys of tenant \"" + name + "\" stop working.");
        }
        session.applyAndWait(hcp, plan);
        session.report(
                name, "rotation: " + hcp.rotations().status(name).orElseThrow().stage());
        return 0;
    }
}
