package io.hcp.core.internal.console;

import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.OperationUpdate;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A terminal that supports cursor movement, with its current size.
 *
 * @param colored whether the user wants colours
 */
public record Terminal(int columns, int rows, boolean colored) {
    private static final int COLUMNS = 80;
    private static final int ROWS = 24;
    private static final String SIZE_OF_OUTPUT = "test -t 1 && { stty size <&1 >&2; true; }";
    private static final String SIZE_OF_ERROR = "test -t 2 && { stty size <&2; true; }";
    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})\\s*");
    private static final String GREEN = "32";
    private static final String YELLOW = "33";
    private static final String RED = "31";

    /**
     * Detects the terminal that a stream writes to.
     *
     * @param environment the environment variables, of which {@code TERM} and {@code NO_COLOR} are used
     * @return empty if the stream does not write to a terminal, or the terminal is dumb
     */
    @SuppressWarnings("ReferenceEquality") // Only the standard streams themselves can be a terminal.
    public static Optional<Terminal> of(PrintStream out, Map<String, String> environment) {
        String type = environment.getOrDefault("TERM", "dumb");
        if (type.equals("dumb") || (out != System.out && out != System.err)) {
            return Optional.empty();
        }
        boolean colored = environment.getOrDefault("NO_COLOR", "").isEmpty();
        return size(out == System.out).map(text -> {
            Matcher size = SIZE.matcher(text);
            return size.matches()
                    ? new Terminal(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)), colored)
                    : new Terminal(COLUMNS, ROWS, colored);
        });
    }

    /**
     * Returns the terminal size of stdout or stderr as {@code stty size} prints it, or empty if that stream is not a
     * terminal. A subprocess is needed because Java cannot check a single stream for a terminal. The subprocess
     * inherits the stream in question, and writes its result to the other stream.
     */
    private static Optional<String> size(boolean ofOutput) {
        ProcessBuilder command = new ProcessBuilder("sh", "-c", ofOutput ? SIZE_OF_OUTPUT : SIZE_OF_ERROR);
        if (ofOutput) {
            command.redirectOutput(ProcessBuilder.Redirect.INHERIT);
        } else {
            command.redirectError(ProcessBuilder.Redirect.INHERIT);
        }
        try {
            Process process = command.start();
            try (InputStream answer = ofOutput ? process.getErrorStream() : process.getInputStream()) {
                boolean found = process.waitFor(1, TimeUnit.SECONDS) && process.exitValue() == 0;
                return found
                        ? Optional.of(new String(answer.readAllBytes(), StandardCharsets.US_ASCII))
                        : Optional.empty();
            } finally {
                process.destroy();
            }
        } catch (IOException e) { // The shell is not available, so assume that there is no terminal.
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * Returns the lines that report an operation's outcome, coloured if colours are enabled. Returns an empty list if
     * the operation succeeded without any steps.
     */
    public List<String> end(OperationUpdate last) {
        List<String> lines = ProgressText.end(last);
        if (colored && !lines.isEmpty()) {
            String color = last.state() == OperationState.DONE
                    ? GREEN
                    : last.state() == OperationState.CANCELLED ? YELLOW : RED;
            lines.set(0, "\u001b[" + color + "m" + lines.get(0) + "\u001b[0m");
        }
        return lines;
    }
}
