package io.hcp.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the recorded results, the bounds and the documents of this checkout consistent. */
class RecordedResultsTest {
    private static final List<Measurement> ALL = Measurement.all();
    private static final List<String> NAMES =
            ALL.stream().map(Measurement::name).toList();
    private static final Pattern CITATION = Pattern.compile("examples/run e2e ([a-z][a-z0-9-]*)");

    @Test
    void generatedParts_ofTheDocuments_areUpToDate() {
        Report report = new Report(ALL);
        String remedy =
                "a result or its inputs changed. Remedy: run \"examples/run e2e --report\" and commit the changes";
        String page = Checkout.read(Report.PAGE);
        String readme = Checkout.read(Report.README);

        assertThat(page.equals(Report.replace(page, report.page()))).as(remedy).isTrue();
        assertThat(readme.equals(Report.replace(readme, report.headlines())))
                .as(remedy)
                .isTrue();
    }

    @Test
    void resultFiles_belongToScenarios() throws IOException {
        assertThat(NAMES).doesNotHaveDuplicates();
        assertThat(files(Result.DIRECTORY, ".yaml"))
                .extracting(file -> String.valueOf(file.getFileName()).replace(".yaml", ""))
                .isSubsetOf(NAMES);
    }

    @Test
    void bounds_inTheFile_areThoseThatTheCodeReads() throws IOException {
        Pattern use = Pattern.compile("(?:Bounds\\.\\w+\\(|goalAtMost\\(\\s*reporter,)\\s*\"([^\"]+)\"");
        Set<String> used = new TreeSet<>();
        for (Path source : files(Checkout.TOP.resolve("hcp-e2e/src"), ".java")) {
            use.matcher(Checkout.read(source)).results().forEach(found -> used.add(found.group(1)));
        }

        assertThat(Checkout.read(Checkout.TOP.resolve("hcp-e2e/bounds.properties"))
                        .lines()
                        .filter(line -> line.matches("[a-z].*")))
                .extracting(line -> line.substring(0, line.indexOf('=')))
                .containsExactlyInAnyOrderElementsOf(used);
    }

    @Test
    void documents_citingAScenario_sayIfItFails() throws IOException {
        List<Path> pages = Stream.concat(files(Checkout.TOP.resolve("docs"), ".md").stream(), Stream.of(Report.README))
                .filter(page -> !page.equals(Report.PAGE))
                .toList();
        for (Path page : pages) {
            for (String line : Checkout.read(page).lines().toList()) {
                CITATION.matcher(line).results().forEach(cited -> {
                    if (Selection.select(ALL, List.of(cited.group(1))).stream()
                            .anyMatch(one -> one.status() == Measurement.Status.FAILING)) {
                        assertThat(line)
                                .as("%s cites %s, which fails", page, cited.group(1))
                                .contains("failing");
                    }
                });
            }
        }
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
