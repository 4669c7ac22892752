package io.hcp.cli;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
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
    private Arguments arguments = new Arguments();

    static final class Arguments {
        @Option(
                names = {"-f", "--filename"},
                paramLabel = "FILE",
                description = "YAML or JSON with tenants and datastores; - for standard input.")
        private Optional<String> file = Optional.empty();

        @Parameters(paramLabel = Subject.LABEL, description = Subject.DESCRIPTION)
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
        List<Obstacle> blockers = arguments
                .file
                .map(file -> planAll(ManifestFile.read(session.terminal(), file)))
                .orElseGet(() -> planRepair(Subject.parse(arguments.name)));
        return blockers.isEmpty() ? 0 : 1;
    }

    private List<Obstacle> planRepair(Subject subject) {
        if (subject.isDataStore()) {
            return plan(session.hcp(), session.dataStore(subject.name()).spec());
        }
        session.requireTenant(subject.name());
        Plan plan = session.hcp().plan(subject.name());
        print(plan);
        return plan.obstacles();
    }

    private List<Obstacle> planAll(ManifestFile objects) {
        List<Obstacle> blockers = new ArrayList<>();
        objects.dataStores().forEach(store -> blockers.addAll(plan(session.hcpIn(objects.namespaceOf(store)), store)));
        for (TenantControlPlane tenant : objects.tenants()) {
            HostedControlPlanes hcp = session.hcp(tenant);
            Optional<String> awaited = tenant.dataStore()
                    .name()
                    .filter(name -> objects.dataStores().stream()
                            .anyMatch(store -> store.name().equals(name)))
                    .filter(name -> hcp.sharedDataStores().get(name).isEmpty());
            if (awaited.isPresent()) {
                session.terminal()
                        .err()
                        .printf(
                                "Tenant \"%s\" can be planned once datastore \"%s\" exists.%n",
                                tenant.name(), awaited.get());
            } else {
                Plan plan = hcp.plan(tenant);
                print(plan);
                blockers.addAll(plan.obstacles());
            }
        }
        return blockers;
    }

    private List<Obstacle> plan(HostedControlPlanes hcp, DataStore store) {
        DataStorePlan plan = hcp.sharedDataStores().plan(store);
        print(plan);
        return plan.obstacles();
    }

    private void print(Object plan) {
        session.terminal()
                .out()
                .println(format.map(chosen -> chosen.write(plan)).orElseGet(plan::toString));
    }
}
