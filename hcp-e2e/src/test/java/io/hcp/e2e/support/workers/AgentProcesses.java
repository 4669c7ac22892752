package io.hcp.e2e.support.workers;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a tenant's Konnectivity agents as local processes, with the flags, environment and mounted files of the tenant's
 * DaemonSet. Only the node's name and address differ: each agent has its own loopback address.
 */
public final class AgentProcesses implements AutoCloseable {
    private static final String SYSTEM = "--namespace=kube-system";

    /** The agents' parent is PID 1 of a PID namespace. All agents exit with it, and it exits with this JVM. */
    private static final String START = """
            mount -t tmpfs tmpfs /var/run
            mkdir -p /var/run/secrets/kubernetes.io/serviceaccount /var/run/secrets/tokens
            cp "$1/ca.crt" "$1/token" /var/run/secrets/kubernetes.io/serviceaccount/
            cp "$1/konnectivity" /var/run/secrets/tokens/
            . "$1/agents.sh"
            exec cat
            """;

    private final Process parent;
    private final Path log;

    private AgentProcesses(Process parent, Path log) {
        this.parent = parent;
        this.log = log;
    }

    /**
     * Starts {@code count} agents.
     *
     * @param kubectl a kubectl for an administrator of the tenant
     * @param client a client for the same administrator
     * @param files an empty directory
     * @param more flags to append to those of the DaemonSet
     */
    public static AgentProcesses start(
            Kubectl kubectl, KubernetesClient client, Path files, int count, String... more) {
        Container agent = client.apps()
                .daemonSets()
                .inNamespace("kube-system")
                .withName("konnectivity-agent")
                .require()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0);
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < count; i++) {
            script.append(command(agent, i, List.of(more)));
        }
        try {
            Files.writeString(files.resolve("agents.sh"), script);
            Files.writeString(files.resolve("ca.crt"), authority(client));
            Files.writeString(files.resolve("token"), token(kubectl));
            Files.writeString(files.resolve("konnectivity"), token(kubectl, "--audience=system:konnectivity-server"));
            // With autogroup scheduling each session gets one share of the CPU. The agents must not use up this JVM's.
            String[] command = {
                "setsid", "unshare", "--mount", "--pid", "--fork", "--kill-child", "bash", "-euc", START, "agents"
            };
            Path log = files.resolve("log");
            Process parent = new ProcessBuilder(Stream.concat(Stream.of(command), Stream.of(files.toString()))
                            .toList())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            return new AgentProcesses(parent, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String authority(KubernetesClient client) {
        Map<String, String> data = client.configMaps()
                .inNamespace("kube-system")
                .withName("kube-root-ca.crt")
                .require()
                .getData();
        return Objects.requireNonNull(data.get("ca.crt"));
    }

    private static String token(Kubectl kubectl, String... options) {
        List<String> command =
                new ArrayList<>(List.of("create", "token", "konnectivity-agent", SYSTEM, "--duration=2h"));
        command.addAll(List.of(options));
        return kubectl.run(command.toArray(String[]::new)).orThrow().strip();
    }

    private static String command(Container agent, int index, List<String> more) {
        String address = "127.77.%d.%d".formatted(index / 250, index % 250 + 1);
        String environment = agent.getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .map(variable -> quoted(variable.getName() + "=" + variable.getValue()))
                .collect(Collectors.joining(" "));
        String flags = Stream.of(
                        agent.getArgs(),
                        List.of("--health-server-host=" + address, "--admin-bind-address=" + address),
                        more)
                .flatMap(List::stream)
                .map(flag -> flag.replace("$(HOST_IP)", address).replace("$(NODE_NAME)", "node-" + index))
                .map(AgentProcesses::quoted)
                .collect(Collectors.joining(" "));
        return "env %s %s %s &%n".formatted(environment, Programs.provide("konnectivity-agent"), flags);
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the combined output of all agents. */
    public String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        parent.destroyForcibly();
        parent.onExit().join();
    }
}
