package io.hcp.testbed.worker;

import io.hcp.api.progress.HcpListener;
import java.time.Duration;

/** Prints steps, and knows which one runs. */
public final class StepLog implements HcpListener {
    private volatile String running = "";

    String running() {
        return running;
    }

    @Override
    public void stepStarted(String tenant, String step) {
        running = step;
    }

    @Override
    public void stepFinished(String tenant, String step, Duration took) {
        running = "";
        TenantWithNodes.tell(step + ": " + took.toSeconds() + " s");
    }

    @Override
    public void stepFailed(String tenant, String step, Throwable problem) {
        running = "";
        TenantWithNodes.tell(step + " failed: " + problem.getMessage());
    }
}
