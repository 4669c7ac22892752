package io.hcp.testbed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a local program and waits for it to exit. */
public final class CommandLine {
    private CommandLine() {}

    /**
     * The outcome of a command.
     *
     * @param exitCode 0 for success; 128 plus the signal number if a signal ended the process
     * @param output standard output and standard error, merged
     */
    public record Result(int exitCode, String output) {
        /**
         * Returns the output.
         *
         * @throws IllegalStateException if the exit code is not 0
         */
        public String orThrow() {
            if (exitCode != 0) {
                throw new IllegalStateException("exit code " + exitCode + ": " + output);
            }
            return output;
        }
    }

    /**
     * Runs a command.
     *
     * @param limit the timeout, after which the process is killed
     * @param environment variables to add to those of this process
     */
    public static Result run(Duration limit, Map<String, String> environment, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(process::destroyForcibly);
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
