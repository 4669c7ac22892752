package io.hcp.cli;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.error.HcpException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** The command line tool. It uses only the public API of the library. */
@Command(
        name = "hcp",
        description = "Manages hosted Kubernetes control planes.",
        scope = ScopeType.INHERIT,
        sortOptions = false,
        usageHelpAutoWidth = true,
        synopsisSubcommandLabel = "COMMAND",
        abbreviateSynopsis = true)
public final class Hcp {
    private Hcp() {}

    /** Runs a command, and exits with 0 after a success, 1 after a failure, and 2 for wrong arguments. */
    public static void main(String[] arguments) {
        GlobalOptions options = new GlobalOptions();
        Session session = new Session(Terminal.system(), options, () -> new RealClusters(options));
        // The hook also runs after Ctrl-C, so that the operator can resume the operation at once.
        Runtime.getRuntime().addShutdownHook(Executors.defaultThreadFactory().newThread(session::close));
        System.exit(commandLine(session, options).execute(arguments));
    }

    static CommandLine commandLine(Session session, GlobalOptions options) {
        CommandLine hcp = new CommandLine(new Hcp()).addMixin("global", options);
        Stream.of(
                        new PlanCommand(session),
                        new ApplyCommand(session),
                        new GetCommand(session),
                        new DescribeCommand(session),
                        new DeleteCommand(session),
                        new KubeconfigCommand(session),
                        new JoinCommand(session),
                        new SnapshotCommand(session),
                        new RotateCommand(session),
                        new UpgradeCommand(session),
                        new RecoverCommand(session),
                        new TopCommand(session),
                        new KamajiCommand(session),
                        new CompletionCommand(hcp))
                .forEach(hcp::addSubcommand);
        Terminal terminal = session.terminal();
        return hcp.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Duration.class, Durations::parse)
                .setParameterExceptionHandler((wrong, arguments) -> {
                    String command = wrong.getCommandLine().getCommandSpec().qualifiedName();
                    terminal.error(wrong.getMessage() + ". See " + command + " --help");
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    if (!(failure instanceof HcpException || failure instanceof KubernetesClientException)) {
                        throw failure;
                    }
                    terminal.error(String.valueOf(failure.getMessage()));
                    return CommandLine.ExitCode.SOFTWARE;
                });
    }
}
