package io.hcp.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "doctor", description = "Check the under cluster and the namespace, or one tenant end to end.")
final class DoctorCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(
            paramLabel = "TENANT",
            arity = "0..1",
            description = "Name of a tenant to check instead of the cluster.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--probe",
            description = "Create a Service of type LoadBalancer and delete it again. A cloud may charge for it.")
    private boolean probe;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "json or yaml.")
    private Optional<Format> format = Optional.empty();

    DoctorCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        List<Finding> findings = new ArrayList<>();
        Doctor doctor = new Doctor(session, finding -> {
            findings.add(finding);
            if (format.isEmpty()) {
                session.terminal().out().println(finding);
            }
        });
        name.ifPresentOrElse(
                doctor::checkTenant,
                () -> doctor.checkCluster(probe ? ClusterChecks::probeLoadBalancer : ClusterChecks::loadBalancers));
        format.ifPresent(chosen -> session.terminal()
                .out()
                .println(chosen.write(Map.of(
                        "findings", findings.stream().map(DoctorCommand::fields).toList()))));
        return findings.stream().anyMatch(Finding::isProblem) ? 1 : 0;
    }

    private static Map<String, String> fields(Finding finding) {
        return new TreeMap<>(
                Map.of("check", finding.check(), "result", finding.result().name(), "message", finding.message()));
    }
}
