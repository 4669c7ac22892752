package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.testbed.CommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Runs the commands of a page of the documentation, section by section. */
public final class Guide {
    private static final Pattern COMMANDS =
            Pattern.compile("(?s)\n#+ ([^\n]*)\n(?:[^\n#][^\n]*\n|\n)*?```sh\n(.*?)```");

    private final Terminal terminal;
    private final Map<String, String> left;

    public Guide(String page, Terminal terminal) {
        this.terminal = terminal;
        this.left = sections(page);
    }

    public static String commands(String page, String heading) {
        return Objects.requireNonNull(sections(page).get(heading), heading);
    }

    private static Map<String, String> sections(String page) {
        Map<String, String> sections = new LinkedHashMap<>();
        try {
            COMMANDS.matcher(Files.readString(Terminal.TOP.resolve("docs").resolve(page)))
                    .results()
                    .forEach(found -> sections.put(found.group(1), found.group(2)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sections;
    }

    /** Runs the next section, which has to have this heading. */
    @CanIgnoreReturnValue
    public String run(String heading) {
        assertThat(left.keySet()).first().isEqualTo(heading);
        long begun = System.nanoTime();
        CommandLine.Result result = terminal.attempt(Objects.requireNonNull(left.remove(heading)));
        System.out.printf(
                Locale.ROOT,
                "  %s (%.0f s)%n%s",
                heading,
                (System.nanoTime() - begun) / 1e9,
                result.output().indent(4));
        if (result.exitCode() != 0) {
            System.out.println(
                    terminal.attempt("kubectl get pods,hcp -A; kubectl -n hcp-system logs deployment/hcp-operator")
                            .output());
        }
        return result.orThrow();
    }

    public void assertFinished() {
        assertThat(left).isEmpty();
    }
}
