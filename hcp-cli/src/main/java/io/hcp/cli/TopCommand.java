package io.hcp.cli;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.usage.FleetUsage;
import io.hcp.api.usage.TenantShare;
import io.hcp.api.usage.TenantUsage;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "top", description = "Measure what the tenants use, the noisiest first.")
final class TopCommand implements Runnable {
    private final Session session;

    @Option(names = "--window", paramLabel = "DURATION", description = "How long to measure. Default: 30s.")
    private Duration window = Duration.ofSeconds(30);

    TopCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (window.isZero()) {
            throw new InvalidSpecException(Problem.of("OptionInvalid", "--window", "0s", "use at least 1s"));
        }
        session.terminal().err().println("Measuring for " + window.toSeconds() + " s");
        FleetUsage fleet = session.hcp().fleet(window);
        session.terminal()
                .table(
                        List.of("NAME", "CPU", "MEMORY", "REQUESTS/S"),
                        fleet.tenants().stream().map(TenantShare::usage).map(TopCommand::row));
        Stream.concat(
                        fleet.missing().stream(),
                        fleet.tenants().stream().flatMap(tenant -> tenant.usage().missing().stream()))
                .distinct()
                .forEach(reason -> session.terminal().err().println("not measured: " + reason));
    }

    private static List<String> row(TenantUsage usage) {
        boolean hasCpu =
                usage.programs().stream().anyMatch(component -> component.cpu().isPresent());
        boolean hasMemory = usage.programs().stream()
                .anyMatch(component -> component.memoryBytes().isPresent());
        return List.of(
                usage.tenant(),
                hasCpu ? Math.round(usage.cpu() * 1_000) + "m" : "<unknown>",
                hasMemory ? (usage.memoryBytes() >> 20) + "Mi" : "<unknown>",
                usage.api()
                        .map(api -> String.format(Locale.ROOT, "%.1f", api.requestsPerSecond()))
                        .orElse("<unknown>"));
    }
}
