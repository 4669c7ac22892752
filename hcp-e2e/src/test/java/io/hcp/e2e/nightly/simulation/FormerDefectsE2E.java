package io.hcp.e2e.nightly.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.Checkout;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.simulation.History;
import io.hcp.testbed.simulation.Simulation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reintroduces each defect in a copy of one source file, whose classes override the library's in a separate JVM. */
@EndToEnd(name = "simulation-defects", method = "Puts six fixed defects back; the simulation must find each")
class FormerDefectsE2E {
    private static final Path SOURCES =
            Checkout.TOP.resolve("hcp-core/kubernetes/src/main/java/io/hcp/core/internal/cluster");
    private static final String ENGINE =
            Checkout.TOP.resolve("hcp-core/engine/src/main/java/io/hcp/core/internal") + "/";
    private static final int MOST_HISTORIES = 1_000;
    private static final int BATCH = 10;

    record Defect(String name, String file, String right, String wrong) {
        Path source() {
            return SOURCES.resolve(file);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Defect> defects() {
        return Stream.of(
                new Defect(
                        "certificates issued by a wrong clock",
                        "state/IssuingClock.java",
                        "cluster.clockAhead()",
                        "Duration.ZERO"),
                new Defect(
                        "no last snapshot after a deletion in the foreground",
                        "deletion/FinalSnapshot.java",
                        "etcd.ensure(context, record);",
                        ""),
                new Defect(
                        "a restore from a backup runs again",
                        "operation/RequestedWork.java",
                        "requireNew(request, outcome);",
                        ""),
                new Defect(
                        "KMS is taken for no encryption",
                        ENGINE + "blueprint/EncryptionFile.java",
                        "Optional.of(writer.kms(true).build())",
                        "Optional.empty()"),
                new Defect(
                        "an older custom resource replaces the keys",
                        "state/KnownDataRecord.java",
                        "List.of(onCaSecret, inSecret, inStatus, inDatastore)",
                        "List.of()"),
                new Defect(
                        "older rotated keys are believed",
                        "state/DataRecords.java",
                        "if (!isDamaged &&",
                        "if (false &&"));
    }

    @ParameterizedTest
    @MethodSource("defects")
    void simulation_defectReintroduced_findsIt(Defect defect, @TempDir Path classes, TestReporter reporter)
            throws IOException {
        Path source = defect.source();
        assertThat(source).content().contains(defect.right());
        Path copy = Files.writeString(
                classes.resolve(source.getFileName()),
                Files.readString(source).replace(defect.right(), defect.wrong()));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-d",
                                classes.toString(),
                                "-cp",
                                Jvm.classPath(),
                                copy.toString()))
                .isZero();

        String found = CommandLine.run(
                        Duration.ofMinutes(20),
                        Map.of(),
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-cp",
                                classes + File.pathSeparator + Jvm.classPath(),
                                FormerDefectsE2E.class.getName()))
                .orThrow();

        System.out.print(found.indent(2));
        History history =
                History.parse(found.substring(found.lastIndexOf('=') + 1).strip());
        assertThat(Simulation.run(history).violation())
                .as("the same history without the defect")
                .isEmpty();
        Figure.publish(
                reporter,
                "the defect \"%s\" was found by random history %d, which shrank to length %d"
                        .formatted(defect, history.seed(), history.steps().size()));
    }

    /** Prints the first violation. */
    public static void main(String[] arguments) {
        System.out.println(LongStream.iterate(1, first -> first <= MOST_HISTORIES, first -> first + BATCH)
                .boxed()
                .flatMap(first -> runBatch(first).stream())
                .filter(result -> result.violation().isPresent())
                .findFirst()
                .orElseThrow()
                .shrunk());
    }

    private static List<Simulation.Result> runBatch(long firstSeed) {
        return LongStream.range(firstSeed, firstSeed + BATCH)
                .parallel()
                .mapToObj(seed -> Simulation.run(History.random(seed)))
                .toList();
    }
}
