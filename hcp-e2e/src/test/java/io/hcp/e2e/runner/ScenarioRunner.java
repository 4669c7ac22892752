package io.hcp.e2e.runner;

import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs scenarios one at a time, and records the result of each as soon as it ends. */
public final class ScenarioRunner {
    private static final String ISOLATED = "hcp.isolated";

    private final String commit = Checkout.commit();
    private final String hardware = Hardware.ofThisMachine();

    /** Returns whether this JVM runs in namespaces of its own. */
    public static boolean isUnshared() {
        return Boolean.getBoolean(ISOLATED);
    }

    /**
     * Returns false if the scenario failed or could not run. A missed goal is recorded, but is no failure.
     *
     * @param next the scenario that follows, which may need the shared under cluster
     */
    boolean run(ScenarioClass scenario, String inputs, Optional<ScenarioClass> next) {
        if (scenario.isolated() && !isUnshared()) {
            // The child process has no network to download these.
            Stream.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
                    .forEach(Programs::provide);
            return runUnshared(scenario, List.of("--net", "--map-root-user"), "ip link set lo up");
        }
        if (scenario.ownHosts() && !isUnshared()) {
            SharedCluster.stop();
            return runUnshared(
                    scenario,
                    List.of("--mount"),
                    "copy=$(mktemp) && cp /etc/hosts $copy && chmod 644 $copy && mount --bind $copy /etc/hosts && rm $copy");
        }
        System.out.println("== " + scenario.suite().id() + "/" + scenario.name() + ": " + scenario.method());
        scenario.jit().apply();
        long start = System.nanoTime();
        ResultListener listener = new ResultListener(System.out);
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(scenario.type()))
                                .build(),
                        listener);
        // A scenario that failed must not pass its cluster on. What the cluster leaves behind is this scenario's
        // failure.
        if (!listener.hasPassed() || next.filter(ScenarioClass::sharesCluster).isEmpty()) {
            try {
                SharedCluster.stop();
            } catch (RuntimeException | AssertionError e) {
                listener.fail("removal of the under cluster", e);
            }
        }
        long seconds = Math.max(1, Duration.ofNanos(System.nanoTime() - start).toSeconds());
        Optional<Result.Outcome> outcome = listener.outcome();
        String date = LocalDate.now(ZoneOffset.UTC).toString();
        outcome.map(known -> new Result(
                        known, commit, inputs, date, hardware, seconds, listener.figures(), listener.problems()))
                .ifPresent(result -> result.save(scenario.name()));
        System.out.printf(
                "E2E %s %s in %d s: %s%n",
                scenario.name(),
                outcome.map(Enum::name).orElse("NOT_RUN"),
                seconds,
                String.join(
                        "; ",
                        Stream.concat(listener.figures().stream(), listener.problems().stream())
                                .toList()));
        return listener.hasPassed();
    }

    /** Runs a scenario in another JVM, in new namespaces that a script has prepared. */
    private static boolean runUnshared(ScenarioClass scenario, List<String> namespaces, String script) {
        List<String> command = new ArrayList<>(List.of("unshare"));
        command.addAll(namespaces);
        command.addAll(
                List.of("sh", "-c", script + " && exec \"$@\"", "sh", System.getProperty("java.home") + "/bin/java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-D" + ISOLATED + "=true", "-Duser.home=" + System.getProperty("user.home")));
        command.addAll(List.of("-cp", Jvm.classPath(), Main.class.getName(), scenario.name()));
        try {
            Process child = new ProcessBuilder(command).inheritIO().start();
            // A signal to this JVM alone must also end the scenario, which would otherwise keep its cluster running.
            Runtime.getRuntime().addShutdownHook(new Thread(child::destroy));
            return child.onExit().join().exitValue() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
