package io.hcp.cli;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Plan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "delete", description = "Delete a tenant, by its deletion policy.")
final class DeleteCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    DeleteCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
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
