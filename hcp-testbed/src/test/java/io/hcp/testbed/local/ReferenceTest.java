package io.hcp.testbed.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the pages below {@code docs/reference} with the main sources and the chart. */
class ReferenceTest {
    private static final Path TOP = Path.of("..");
    private static final List<String> MODULES = List.of(
            "hcp-api",
            "hcp-cli",
            "hcp-core",
            "hcp-datastore",
            "hcp-konnectivity",
            "hcp-micrometer",
            "hcp-operator",
            "hcp-pki");

    private static final Pattern COMMENT = Pattern.compile("(?ms)^ */\\*.*?\\*/|^ *//[^\n]*");
    private static final Pattern WORD_LITERAL = Pattern.compile("\"([A-Z][a-z][A-Za-z]*)\"");
    private static final Pattern WORD_IN_PAGE = Pattern.compile("`([A-Za-z]+)`");
    private static final Pattern BUILDS_CONDITION = Pattern.compile("new (?:Condition|Finding)\\(");

    /** The type, the status and the reason in a row of a table with four columns. */
    private static final Pattern CONDITION_ROW = Pattern.compile("(?m)^\\|((?:[^|\n]*\\|){3})[^|\n]*\\|$");

    private static final Pattern KEY_LITERAL = Pattern.compile("\"([a-z.]*hcp\\.io/[a-z0-9-]*)\"");
    private static final Pattern KEY_ROW = Pattern.compile("(?m)^\\| `[A-Z.]*?(\\.?[a-z.]*hcp\\.io/[a-z0-9-]*)");

    /** Files that define condition types, reasons or phases, but build no condition. */
    private static final Set<String> OTHER_STATUS_FILES = Set.of(
            "io/hcp/api/Condition.java",
            "RotationStage.java",
            "AdoptionStage.java",
            "StatusText.java",
            "request/Request.java",
            "CredentialRequest.java");

    /** Literals in the scanned files that hcp only reads or throws, and never writes to a status. */
    private static final Set<String> NOT_REASONS = Set.of(
            "True",
            "False",
            "Unknown",
            "Accepted",
            "ResolvedRefs",
            "HostnameTaken",
            "ErrImagePull",
            "ImagePullBackOff",
            "InvalidImageName",
            "ErrImageNeverPull",
            "CreateContainerConfigError",
            "CreateContainerError",
            "StartError",
            "ContainerCannotRun",
            "FailedCreate",
            "SuccessfulCreate",
            "PriorityClass",
            "RuntimeClass",
            "DataStoreInUse");

    /** The API version, the formats of snapshot files, and the prefix that a spec must not use. */
    private static final Set<String> NOT_KEYS =
            Set.of("hcp.io/v1alpha1", "hcp.io/snapshot-v", "hcp.io/datastore-v1", "hcp.io/");

    private static final List<Source> SOURCES = new ArrayList<>();

    /** A main source file without its comments. */
    private record Source(Path path, String code) {
        boolean definesStatus() {
            // The findings of hcp doctor are no conditions.
            return (BUILDS_CONDITION.matcher(code).find() && !path.toString().contains("hcp-cli"))
                    || OTHER_STATUS_FILES.stream().anyMatch(path::endsWith);
        }
    }

    @BeforeAll
    static void readSources() throws IOException {
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(TOP.resolve(module))) {
                for (Path file : files.filter(ReferenceTest::isMainSource).toList()) {
                    String code = COMMENT.matcher(Files.readString(file)).replaceAll("");
                    SOURCES.add(new Source(file, code));
                }
            }
        }
    }

    @Test
    void status_ofTheCode_isDocumented() throws Exception {
        Set<String> words = inSources(WORD_LITERAL, Source::definesStatus);
        words.removeAll(NOT_REASONS);

        assertThat(words).contains("Ready", "Serving", "NoAddress", "Distributing", "Revoking");
        assertThat(words)
                .as("types, reasons and phases: add a new one to status.md, and any other word to NOT_REASONS")
                .isSubsetOf(find(WORD_IN_PAGE, page("status.md")));
    }

    @Test
    void conditions_ofThePage_existInTheCode() throws Exception {
        Set<String> known = inSources(WORD_LITERAL, Source::definesStatus);
        Stream.of(ErrorKind.values()).map(ReferenceTest::reason).forEach(known::add);
        String cells = String.join("\n", find(CONDITION_ROW, page("status.md")));

        assertThat(find(WORD_IN_PAGE, cells))
                .contains("Ready", "Serving", "Isolated")
                .isSubsetOf(known);
    }

    @Test
    void labels_ofTheCodeAndThePage_areTheSame() throws Exception {
        Set<String> keys = inSources(KEY_LITERAL, source -> true);
        keys.removeAll(NOT_KEYS);

        assertThat(find(KEY_ROW, page("labels.md")))
                .contains("hcp.io/tenant")
                .containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void chartValues_ofThePage_areThoseOfTheChart() throws Exception {
        assertThat(page("chart-values.md")).contains(Files.readString(TOP.resolve("hcp-operator/chart/values.yaml")));
    }

    private static boolean isMainSource(Path file) {
        String name = file.toString();
        return name.endsWith(".java") && name.contains("/src/main/java/") && !name.contains("/target/");
    }

    private static String page(String name) throws IOException {
        return Files.readString(TOP.resolve("docs/reference").resolve(name));
    }

    private static Set<String> inSources(Pattern pattern, Predicate<Source> filter) {
        return SOURCES.stream()
                .filter(filter)
                .flatMap(source -> find(pattern, source.code()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> find(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the reason under which a status reports an error: {@code INVALID_SPEC} is {@code InvalidSpec}. */
    private static String reason(ErrorKind kind) {
        return Stream.of(kind.name().split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
