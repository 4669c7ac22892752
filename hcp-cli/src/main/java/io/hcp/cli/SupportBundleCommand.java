package io.hcp.cli;

import io.hcp.api.TenantSummary;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "support-bundle",
        description = "Collect objects, events, logs and checks for a bug report, without secrets.")
final class SupportBundleCommand implements Runnable {
    private static final int DEFAULT_TENANTS = 10;

    private final Session session;

    @Parameters(
            paramLabel = "TENANT",
            description = "Tenants whose pods and logs to include. Default: ten, those with problems first.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--file", paramLabel = "FILE", description = "The zip file to create. Default: hcp-support.zip.")
    private Path file = Path.of("hcp-support.zip");

    SupportBundleCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (Files.exists(file) || !Files.isWritable(file.toAbsolutePath().resolveSibling(""))) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid", "--file", file, "specify a new file in a directory that this user can write to"));
        }
        names.forEach(session::requireTenant);
        SupportBundle bundle = new SupportBundle(session);
        bundle.add(
                "versions.txt",
                () -> "hcp %s%nJava %s%n%s %s%n"
                        .formatted(
                                Hcp.version(),
                                Runtime.version(),
                                System.getProperty("os.name"),
                                System.getProperty("os.arch")));
        List<String> tenants = new ArrayList<>(names);
        bundle.add("tenants.txt", () -> {
            List<TenantSummary> all = session.hcp().summaries("");
            if (names.isEmpty()) {
                all.stream()
                        .sorted(Comparator.comparing(TenantSummary::ready).thenComparing(TenantSummary::upToDate))
                        .limit(DEFAULT_TENANTS)
                        .map(TenantSummary::name)
                        .forEach(tenants::add);
            }
            return all.stream()
                    .map(tenant -> String.join(" ", GetCommand.row(tenant)) + "\n")
                    .collect(Collectors.joining());
        });
        session.kubernetes().ifPresent(client -> {
            session.terminal().err().println("Collecting namespace " + session.namespace());
            bundle.addNamespace(client);
        });
        for (String tenant : tenants) {
            session.terminal().err().println("Collecting tenant " + tenant);
            bundle.addTenant(tenant);
        }
        write(bundle);
    }

    private void write(SupportBundle bundle) {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            bundle.write(out);
        } catch (IOException e) {
            throw new HcpException(
                    ErrorKind.IO,
                    file + " cannot be written: " + e,
                    "free some space and delete the file, or pass --file",
                    e);
        }
        if (!bundle.missing().isEmpty()) {
            session.terminal()
                    .err()
                    .println(bundle.missing().size()
                            + " parts could not be read; missing.txt in the bundle has the reasons.");
        }
        session.terminal()
                .err()
                .println("The bundle has names and addresses of your cluster. Read it before you share it.");
        session.terminal().out().println(file);
    }
}
