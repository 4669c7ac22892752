package io.hcp.cli;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Plan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "delete", description = "Delete a tenant by its deletion policy, or a datastore that has no tenants.")
final class DeleteCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = Subject.LABEL, description = Subject.DESCRIPTION)
    private String name = "";

    DeleteCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        Subject subject = Subject.parse(name);
        if (subject.isDataStore()) {
            deleteDataStore(subject);
        } else {
            deleteTenant();
        }
    }

    private void deleteDataStore(Subject store) {
        session.confirm("If hcp runs the etcd or PostgreSQL of " + store + ", its volumes will be deleted too.");
        session.hcp().sharedDataStores().delete(store.name());
        session.reportDataStore(store.name(), "deleted");
    }

    private void deleteTenant() {
        session.requireTenant(name);
        Plan plan = session.hcp().planDelete(name);
        session.review(plan);
        if (plan.irreversible().isEmpty()) {
            session.confirm("The API of tenant \"" + name + "\" will stop.");
        }
        // A plan would be refused while an operation runs, and a tenant whose creation hangs must be deletable.
        Plan now = session.hcp().planDelete(name);
        if (!now.wanted().tenantId().equals(plan.wanted().tenantId())
                || !now.wanted().lifecycle().equals(plan.wanted().lifecycle())) {
            throw new HcpException(
                    ErrorKind.PLAN_STALE,
                    "tenant \"" + name + "\" has changed since the question",
                    "run the command again");
        }
        session.hcp().delete(name).await(session.timeout());
        session.report(name, "deleted");
    }
}
