package io.hcp.cli;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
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
    /** Shows the progress of waves, and warnings except those of fabric8 about the alpha version of hcp's API. */
    private static final Map<String, String> LOGGING = Map.ofEntries(
            Map.entry("defaultLogLevel", "warn"),
            Map.entry("showThreadName", "false"),
            Map.entry("showLogName", "false"),
            Map.entry("log.io.hcp.core.Upgrades", "info"),
            // Vert.x warns of blocked threads while the JVM writes its archive for class data sharing.
            Map.entry("log.io.vertx", "error"),
            // Vert.x may stop its event loop before a closed connection has notified its listeners.
            Map.entry("log.io.netty.util.concurrent.DefaultPromise.rejectedExecution", "off"),
            Map.entry("log.io.fabric8.kubernetes.client.dsl", "error"));

    @Option(names = "--version", versionHelp = true, description = "Show the version of this tool.")
    boolean version;

    private Hcp() {}

    /** Runs a command, and exits with 0 after a success, 1 after a failure, and 2 for wrong arguments. */
    public static void main(String[] arguments) {
        LOGGING.forEach((key, value) -> System.getProperties().putIfAbsent("org.slf4j.simpleLogger." + key, value));
        GlobalOptions options = new GlobalOptions();
        Session session = new Session(Terminal.system(), options, () -> new RealClusters(options));
        // The hook also runs after Ctrl-C, so that the operator can resume the operation at once.
        Runtime.getRuntime().addShutdownHook(Executors.defaultThreadFactory().newThread(session::close));
        System.exit(commandLine(session, options).execute(arguments));
    }

    /** Returns the version in the manifest of this tool's jar. */
    static String version() {
        return Objects.requireNonNullElse(Hcp.class.getPackage().getImplementationVersion(), "unreleased");
    }

    static CommandLine commandLine(Session session, GlobalOptions options) {
        CommandLine hcp = new CommandLine(new Hcp()).addMixin("global", options);
        hcp.getCommandSpec().version("hcp " + version());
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
                        new MoveCommand(session),
                        new DrainCommand(session),
                        new HibernateCommand(session),
                        new WakeCommand(session),
                        new RecoverCommand(session),
                        new TopCommand(session),
                        new KamajiCommand(session),
                        new DoctorCommand(session),
                        new SupportBundleCommand(session),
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
                    boolean isUsage = failure instanceof InvalidSpecException invalid
                            && invalid.problems().stream()
                                    .allMatch(problem -> problem.code().equals("OptionInvalid"));
                    return isUsage ? CommandLine.ExitCode.USAGE : CommandLine.ExitCode.SOFTWARE;
                });
    }
}
