package io.hcp.cli;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "move", description = "Move the data of a tenant to another datastore, or confirm the move.")
final class MoveCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    @ArgGroup(multiplicity = "1")
    private Stage stage = new Stage();

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    /** The two stages of a move, of which a command runs one. */
    static final class Stage {
        @Option(
                names = "--to",
                paramLabel = "DATASTORE",
                description = "Name of the target, or DedicatedEtcd. Naming the source cancels an unfinished move.")
        Optional<String> target = Optional.empty();

        @Option(names = "--confirm", description = "Delete the copy that the former datastore keeps after the move.")
        boolean confirm;
    }

    MoveCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        HostedControlPlanes hcp = session.hcp();
        ControlPlane tenant = session.tenant(name);
        DataStoreProfile before = tenant.spec().dataStore();
        boolean isUnfinished = tenant.status()
                .condition(Condition.DATA_MOVED)
                .filter(condition -> condition.status() == Condition.Status.FALSE)
                .isPresent();
        DataStoreProfile after = stage.target
                .map(isUnfinished ? before::redirectedTo : before::movedTo)
                .orElseGet(before::confirmed);
        Plan plan = hcp.planUpdate(tenant.spec(), spec -> spec.withDataStore(after));
        if (dryRun) {
            return session.show(List.of(plan));
        }
        session.review(plan);
        if (plan.irreversible().isEmpty() && !plan.apiGap().isZero()) {
            session.confirm("The API of tenant \"" + name + "\" will be unavailable during the move.");
        }
        session.applyAndWait(hcp, plan);
        String outcome = after.moveFrom().isPresent() ? "moved" : stage.confirm ? "move confirmed" : "move cancelled";
        session.report(name, plan.isEmpty() ? "unchanged" : outcome);
        return 0;
    }
}
