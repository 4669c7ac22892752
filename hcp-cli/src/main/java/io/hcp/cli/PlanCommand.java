package io.hcp.cli;

import io.hcp.api.plan.Plan;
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
                description = "YAML or JSON with tenants; - for standard input.")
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
        }
        List<Plan> plans = subject.file
                .map(file -> ManifestFile.read(session.terminal(), file).tenants().stream()
                        .map(spec -> session.hcp(spec).plan(spec))
                        .toList())
                .orElseGet(() -> List.of(session.hcp().plan(subject.name)));
        for (Plan plan : plans) {
            session.terminal()
                    .out()
                    .println(format.map(chosen -> chosen.write(plan)).orElseGet(plan::toString));
        }
        return plans.stream().allMatch(plan -> plan.obstacles().isEmpty()) ? 0 : 1;
    }
}
