package io.hcp.testbed.proof;

import com.sun.management.OperatingSystemMXBean;
import io.hcp.core.internal.component.Program;
import io.hcp.testbed.Programs;
import io.hcp.testbed.kamaji.KamajiFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Lists the proofs, or runs one and ends with {@code PROOF NAME PASS|FAIL figure}. With {@code --record} a proof that passes
 * writes its figure to {@code docs/measurements.md}.
 */
final class ProofMain {
    private static final List<String> TENANT_PROGRAMS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private static final String ISOLATED = "hcp.isolated";

    private ProofMain() {}

    /** Arguments: nothing to list, or {@code [--if-possible] [--record] NAME}. */
    public static void main(String[] arguments) throws IOException {
        List<String> names =
                Arrays.stream(arguments).filter(a -> !a.startsWith("--")).toList();
        if (names.isEmpty()) {
            proofs().forEach(proof -> System.out.printf(
                    Locale.ROOT,
                    "%-20s %3d min  %s%n",
                    proof(proof).name(),
                    proof(proof).minutes(),
                    proof(proof).shows()));
            return;
        }
        Class<?> wanted = proofs().stream()
                .filter(candidate -> proof(candidate).name().equals(names.get(0)))
                .findFirst()
                .orElse(null);
        if (wanted == null) {
            System.err.println("There is no proof \"" + names.get(0) + "\". Without a name they are listed.");
            System.exit(2);
            return;
        }
        Optional<String> missing = missing(proof(wanted));
        if (Arrays.asList(arguments).contains("--if-possible") && missing.isPresent()) {
            System.out.println("PROOF " + names.get(0) + " NOT RUN " + missing.get());
            return;
        }
        if (proof(wanted).isolated() && !Boolean.getBoolean(ISOLATED)) {
            System.exit(runIsolated(arguments));
        }
        boolean recorded = Arrays.asList(arguments).contains("--record");
        System.setProperty(Figure.RECORDED, String.valueOf(recorded));
        Optional<String> figure = run(wanted);
        if (recorded && figure.isPresent()) {
            record(names.get(0), figure.get());
        }
        System.exit(figure.isPresent() ? 0 : 1);
    }

    private static int runIsolated(String[] arguments) throws IOException {
        Stream.concat(TENANT_PROGRAMS.stream(), Stream.of("kubectl"))
                .forEach(Programs::provide); // while there is a network
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--net",
                "--map-root-user",
                "sh",
                "-c",
                "ip link set lo up && exec \"$@\"",
                "sh",
                System.getProperty("java.home") + "/bin/java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-D" + ISOLATED + "=true",
                "-Duser.home=" + System.getProperty("user.home"),
                "-cp",
                Jvm.classPath(),
                ProofMain.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue();
    }

    private static void record(String name, String figure) throws IOException {
        var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        String hardware = "%d cores, %d GiB"
                .formatted(machine.getAvailableProcessors(), Math.round(machine.getTotalMemorySize() / 0x1p30));
        List<String> cells = List.of(figure, LocalDate.now(ZoneOffset.UTC).toString(), hardware);
        Files.writeString(measurements(), Measurements.withRow(Files.readString(measurements()), name, cells));
    }

    static Path measurements() {
        return Path.of(System.getProperty("hcp.top", ".."), "docs", "measurements.md");
    }

    static List<String> names() {
        return proofs().stream().map(type -> proof(type).name()).toList();
    }

    private static Proof proof(Class<?> type) {
        return type.getAnnotation(Proof.class);
    }

    private static List<Class<?>> proofs() {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .filters(ClassNameFilter.includeClassNamePatterns(".*Proof"))
                .selectors(DiscoverySelectors.selectPackage("io.hcp.testbed"))
                .filters(TagFilter.includeTags("proof"))
                .build();
        var plan = LauncherFactory.create().discover(request);
        List<Class<?>> found = new ArrayList<>();
        plan.getRoots()
                .forEach(root -> plan.getChildren(root)
                        .forEach(child -> child.getSource()
                                .filter(ClassSource.class::isInstance)
                                .ifPresent(source -> found.add(((ClassSource) source).getJavaClass()))));
        found.sort(Comparator.comparing(type -> proof(type).name()));
        return found;
    }

    private static Optional<String> missing(Proof proof) throws IOException {
        if (proof.root() && !System.getProperty("user.name").equals("root")) {
            return Optional.of("it needs root");
        }
        if (proof.kamajiFiles() && KamajiFiles.missing().isPresent()) {
            return KamajiFiles.missing();
        }
        if (proof.jdk() > 0 && Jdks.find(proof.jdk()).isEmpty()) {
            return Optional.of("it needs a JDK " + proof.jdk() + " below /usr/lib/jvm");
        }
        Stream<String> ofTests = Stream.concat(TENANT_PROGRAMS.stream(), Arrays.stream(proof.programs()))
                .filter(program -> !Programs.isCached(program));
        Stream<String> ofReleases = Arrays.stream(proof.releases())
                .map(release -> new Program("kube-apiserver", release))
                .filter(program -> !Programs.isCached(program))
                .map(Program::toString);
        return Stream.concat(ofTests, ofReleases)
                .map(program -> program + " is not in the cache")
                .findFirst();
    }

    /** {@return the figure if it passed} */
    private static Optional<String> run(Class<?> proof) {
        String name = proof(proof).name();
        Listener listener = new Listener();
        System.out.println("examples/run proof " + name + ": " + proof(proof).shows());
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(proof))
                                .build(),
                        listener);
        boolean passed = listener.failures.isEmpty() && listener.succeeded > 0;
        String figure = String.join("; ", listener.figures);
        System.out.println("PROOF " + name + (passed ? " PASS " : " FAIL ") + figure);
        return passed ? Optional.of(figure) : Optional.empty();
    }

    /** Prints each test as it ends. */
    private static final class Listener implements TestExecutionListener {
        private final List<String> failures = new ArrayList<>();
        private final List<String> figures = new ArrayList<>();
        private int succeeded;

        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            failures.add(test.getDisplayName() + " was skipped: " + reason);
            System.out.println("  skipped  " + test.getDisplayName() + ": " + reason);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
                failures.add(test.getDisplayName());
                StringWriter trace = new StringWriter();
                result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(trace)));
                System.out.println("  failed   " + test.getDisplayName() + "\n" + trace);
            } else if (test.isTest()) {
                succeeded++;
                System.out.println("  passed   " + test.getDisplayName());
            }
        }

        @Override
        public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
            Optional.ofNullable(entry.getKeyValuePairs().get(Figure.KEY)).ifPresent(figures::add);
        }
    }
}
