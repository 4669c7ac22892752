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

/** A {@link FleetProcess}, from outside. */
final class RunningFleet implements AutoCloseable {
    private final String agent;
    private final Process process;
    private final BufferedWriter lines;
    private final BufferedReader answers;

    /** Starts one, which has no fleet yet. */
    RunningFleet(Path kubeconfig, String agent) {
        this.agent = agent;
        process = Jvm.start(FleetProcess.class, Map.of(), kubeconfig.toString(), agent);
        lines = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
        answers = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    String agent() {
        return agent;
    }

    /** Says a line without waiting. */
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

    /** Waits until what was said is done. */
    void await() {
        String unused = answer();
    }

    /** Says a line, and waits until it is done. */
    void tell(String line) {
        say(line);
        await();
    }

    /** What is reachable there, in bytes. */
    double heap() {
        say("heap");
        return Double.parseDouble(answer());
    }

    /** The processor time that it has used. */
    Duration used() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** What is under way there is given up. */
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
