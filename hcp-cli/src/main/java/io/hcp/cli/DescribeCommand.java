package io.hcp.cli;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.DataStoreStatus;
import io.hcp.api.SharedDataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "describe", description = "Check a tenant or a datastore now, and show its conditions.")
final class DescribeCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = Subject.LABEL, description = Subject.DESCRIPTION)
    private String name = "";

    DescribeCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        Subject subject = Subject.parse(name);
        if (subject.isDataStore()) {
            describe(session.dataStore(subject.name()));
        } else {
            describe(session.tenant(name));
        }
    }

    private void describe(SharedDataStore store) {
        DataStoreStatus status = store.status();
        Terminal terminal = session.terminal();
        terminal.out().println("Name:     " + store.spec().name());
        terminal.out()
                .println("Tenants:  " + (status.usedBy().isEmpty() ? "<none>" : String.join(", ", status.usedBy())));
        terminal.out().println();
        print(Stream.concat(Stream.of(status.ready()), store.conditions().stream())
                .distinct());
    }

    private void describe(ControlPlane tenant) {
        TenantControlPlane spec = tenant.spec();
        Terminal terminal = session.terminal();
        terminal.out().println("Name:       " + name);
        terminal.out().println("Labels:     " + (spec.labels().isEmpty() ? "<none>" : new TreeMap<>(spec.labels())));
        terminal.out().println("Version:    " + spec.kubernetesVersion());
        terminal.out().println("Tenant ID:  " + spec.tenantId().orElse("<none>"));
        terminal.out().println("Datastore:  " + spec.dataStore().name().orElse("its own etcd"));
        terminal.out().println();
        print(tenant.status().conditions().stream());
        tenant.lastOperation().ifPresent(this::print);
        terminal.out().println();
        terminal.table(
                List.of("CERTIFICATE", "EXPIRES"),
                tenant.certificates().stream()
                        .map(certificate -> List.of(
                                certificate.name(), certificate.notAfter().toString())));
    }

    private void print(Stream<Condition> conditions) {
        session.terminal()
                .table(
                        List.of("CONDITION", "STATUS", "REASON", "MESSAGE"),
                        conditions.map(condition -> List.of(
                                condition.type(),
                                GetCommand.capitalized(condition.status()),
                                condition.reason(),
                                condition.message())));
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
