package io.hcp.e2e.nightly.fleet;

import static org.awaitility.Awaitility.await;

import io.hcp.testbed.Jvm;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Starts and controls a {@link FleetProcess}. */
final class RunningFleet implements AutoCloseable {
    private final String agent;
    private final Process process;
    private final BufferedWriter lines;
    private final BufferedReader answers;

    RunningFleet(Path kubeconfig, String agent) {
        this.agent = agent;
        process = Jvm.start(FleetProcess.class, Map.of(), kubeconfig.toString(), agent);
        lines = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
        answers = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    String agent() {
        return agent;
    }

    /** Sends a command without waiting for the reply. */
    void say(String line) {
        try {
            lines.write(line + "\n");
            lines.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String answer() {
        try {
            String answer = answers.readLine();
            if (answer == null) {
                throw new IllegalStateException("the process has ended");
            }
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void requireAlive() {
        if (!process.isAlive()) {
            throw new IllegalStateException("the process has ended");
        }
    }

    /** Waits for the reply to the last command. */
    void await() {
        var _ = answer();
    }

    /** Sends a command and waits for the reply. */
    void tell(String line) {
        say(line);
        await();
    }

    /** Returns the heap that the process uses, in bytes. */
    double heap() {
        say("heap");
        return Double.parseDouble(answer());
    }

    /** Returns the CPU time that the process has used. */
    Duration used() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Kills the process without waiting for running work. */
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
