package io.hcp.cli;

import io.hcp.api.Condition;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "hibernate", description = "Stop all components of a tenant. Its address, data and keys stay.")
final class HibernateCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    @Option(names = "--by-schedule", description = "Let the tenant follow its awake hours again.")
    private boolean bySchedule;

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    HibernateCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        HostedControlPlanes hcp = session.hcp();
        Optional<Boolean> hibernated = bySchedule ? Optional.empty() : Optional.of(true);
        Plan plan = hcp.planUpdate(
                session.tenant(name).spec(),
                spec -> spec.withLifecycle(spec.lifecycle().withHibernated(hibernated)));
        if (dryRun) {
            return session.show(List.of(plan));
        }
        if (plan.obstacles().isEmpty() && !plan.isEmpty()) {
            session.confirm("The API of tenant \"" + name + "\" will be unavailable while it hibernates.");
        }
        session.execute(hcp, plan);
        session.report(
                name,
                session.tenant(name)
                        .status()
                        .condition(Condition.HIBERNATED)
                        .map(condition -> condition.status() == Condition.Status.TRUE
                                ? "hibernated"
                                : "not hibernated yet: " + condition.message())
                        .orElse("awake"));
        return 0;
    }
}
