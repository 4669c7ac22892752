package io.hcp.cli;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.Plan;
import io.hcp.core.SharedDataStores;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "apply", description = "Create or change the tenants and datastores of a manifest, and wait for them.")
final class ApplyCommand implements Runnable {
    private final Session session;

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            required = true,
            description = "YAML or JSON with tenants and datastores; - for standard input.")
    private String file = "";

    ApplyCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        ManifestFile objects = ManifestFile.read(session.terminal(), file);
        objects.dataStores().stream()
                .map(store -> stores(objects, store).plan(store))
                .toList()
                .forEach(this::review);
        for (DataStore store : objects.dataStores()) {
            stores(objects, store).apply(store);
            session.reportDataStore(store.name(), "applied");
        }
        // Plan all tenants first, so that an invalid one stops the command before any tenant is changed.
        List<Plan> plans = objects.tenants().stream()
                .map(spec -> session.hcp(spec).plan(spec))
                .toList();
        for (int i = 0; i < plans.size(); i++) {
            TenantControlPlane spec = objects.tenants().get(i);
            Plan plan = plans.get(i);
            if (plan.isEmpty() && plan.obstacles().isEmpty()) {
                session.report(spec.name(), "unchanged");
            } else {
                session.execute(session.hcp(spec), plan);
                session.report(spec.name(), plan.createsTenant() ? "created" : "configured");
            }
        }
    }

    /** Leaves the blockers to {@code apply}, which repairs what it can before it reports them. */
    private void review(DataStorePlan plan) {
        if (!plan.steps().isEmpty()) {
            session.terminal().err().println(plan);
        }
        if (!plan.irreversible().isEmpty()) {
            session.confirm("This cannot be undone for datastore \"" + plan.dataStore() + "\".");
        }
    }

    private SharedDataStores stores(ManifestFile objects, DataStore store) {
        return session.hcpIn(objects.namespaceOf(store)).sharedDataStores();
    }
}
