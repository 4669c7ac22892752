package io.hcp.cli;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "plan", description = "Show what a manifest would change, or what a reconcile would repair.")
final class PlanCommand implements Callable<Integer> {
    private final Session session;

    @ArgGroup(multiplicity = "1")
    private Subject subject = new Subject();

    static final class Subject {
        @Option(
                names = {"-f", "--filename"},
                paramLabel = "FILE",
                description = "YAML or JSON with tenants and datastores; - for standard input.")
        private Optional<String> file = Optional.empty();

        @Parameters(paramLabel = "TENANT", description = "Name of an existing tenant.")
        private String name = "";
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "json or yaml.")
    private Optional<Format> format = Optional.empty();

    PlanCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (subject.file.isEmpty()) {
            session.requireTenant(subject.name);
            Plan plan = session.hcp().plan(subject.name);
            print(plan);
            return plan.obstacles().isEmpty() ? 0 : 1;
        }
        ManifestFile objects = ManifestFile.read(session.terminal(), subject.file.get());
        List<Obstacle> blockers = new ArrayList<>();
        for (DataStore store : objects.dataStores()) {
            DataStorePlan plan =
                    session.hcpIn(objects.namespaceOf(store)).sharedDataStores().plan(store);
            print(plan);
            blockers.addAll(plan.obstacles());
        }
        for (TenantControlPlane tenant : objects.tenants()) {
            Plan plan = session.hcp(tenant).plan(tenant);
            print(plan);
            blockers.addAll(plan.obstacles());
        }
        return blockers.isEmpty() ? 0 : 1;
    }

    private void print(Object plan) {
        session.terminal()
                .out()
                .println(format.map(chosen -> chosen.write(plan)).orElseGet(plan::toString));
    }
}
