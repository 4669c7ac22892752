package io.hcp.cli;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = "Check a tenant now, and show its conditions, last operation and certificates.")
final class DescribeCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    DescribeCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        ControlPlane tenant = session.tenant(name);
        TenantControlPlane spec = tenant.spec();
        Terminal terminal = session.terminal();
        terminal.out().println("Name:       " + name);
        terminal.out().println("Labels:     " + (spec.labels().isEmpty() ? "<none>" : new TreeMap<>(spec.labels())));
        terminal.out().println("Version:    " + spec.kubernetesVersion());
        terminal.out().println("Tenant ID:  " + spec.tenantId().orElse("<none>"));
        terminal.out().println("Datastore:  " + spec.dataStore().name().orElse("its own etcd"));
        terminal.out().println();
        terminal.table(
                List.of("CONDITION", "STATUS", "REASON", "MESSAGE"),
                tenant.status().conditions().stream()
                        .map(condition -> List.of(
                                condition.type(),
                                GetCommand.capitalized(condition.status()),
                                condition.reason(),
                                condition.message())));
        tenant.lastOperation().ifPresent(this::print);
        terminal.out().println();
        terminal.table(
                List.of("CERTIFICATE", "EXPIRES"),
                tenant.certificates().stream()
                        .map(certificate -> List.of(
                                certificate.name(), certificate.notAfter().toString())));
    }

    private void print(OperationReport operation) {
        Terminal terminal = session.terminal();
        terminal.out()
                .printf(
                        "%nLast operation: %s, begun %s, %s%n",
                        GetCommand.capitalized(operation.kind()),
                        operation.begun(),
                        GetCommand.capitalized(operation.state()));
        operation.problem().ifPresent(terminal.out()::println);
        terminal.table(
                List.of("STEP", "STATE", "SECONDS"),
                operation.steps().stream()
                        .map(step -> List.of(
                                step.id(),
                                GetCommand.capitalized(step.state()),
                                String.valueOf(step.took().toSeconds()))));
    }
}
