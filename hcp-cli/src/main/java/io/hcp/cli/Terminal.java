package io.hcp.cli;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.error.Redaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The streams of the process. Results go to {@code out}; plans under way, progress and errors go to {@code err}.
 *
 * @param ask shows a question and returns the answer; empty if no user can answer
 */
record Terminal(InputStream in, PrintStream out, PrintStream err, Function<String, Optional<String>> ask) {
    static Terminal system() {
        return new Terminal(
                System.in,
                System.out,
                System.err,
                question -> Optional.ofNullable(System.console()).map(console -> console.readLine("%s", question)));
    }

    /** Prints an error, without any credential that the user has passed in the wrong place. */
    void error(String message) {
        err.println("error: " + Redaction.ofMessage(message));
    }

    /** Reads a text file, or standard input for {@code -}. */
    String read(String option, String file) {
        try {
            return file.equals("-")
                    ? new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    : Files.readString(Path.of(file));
        } catch (IOException | InvalidPathException e) {
            throw new InvalidSpecException(
                    Problem.of("OptionInvalid", option, file, "specify a text file that this user can read"));
        }
    }

    /** Prints rows in aligned columns, as kubectl does. */
    void table(List<String> header, Stream<List<String>> body) {
        List<List<String>> rows = Stream.concat(Stream.of(header), body).toList();
        int[] widths = IntStream.range(0, header.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .toArray();
        for (List<String> row : rows) {
            out.println(IntStream.range(0, widths.length)
                    .mapToObj(column -> row.get(column)
                            + " ".repeat(widths[column] - row.get(column).length()))
                    .collect(Collectors.joining("   "))
                    .stripTrailing());
        }
    }
}
