package io.hcp.e2e.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.support.workers.TenantWithNodes;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Runs a command with {@code exec} in each of two pods, once a second. */
final class RepeatedExec implements AutoCloseable {
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger atRestarts = new AtomicInteger();

    /** Failures during kubelet restarts are counted separately, because a restarting kubelet refuses connections. */
    RepeatedExec(TenantWithNodes tenant, BooleanSupplier kubeletsRestart) {
        for (String pod : tenant.pods().names()) {
            var _ = threads.scheduleWithFixedDelay(() -> call(tenant, pod, kubeletsRestart), 0, 1, TimeUnit.SECONDS);
        }
    }

    private void call(TenantWithNodes tenant, String pod, BooleanSupplier kubeletsRestart) {
        calls.incrementAndGet();
        try {
            var _ = tenant.pods().exec(pod);
        } catch (Exception e) {
            String failure = "exec in " + pod + ": " + e + (e.getCause() == null ? "" : ", " + e.getCause());
            TenantWithNodes.tell(failure);
            if (kubeletsRestart.getAsBoolean()) {
                atRestarts.incrementAndGet();
            } else {
                failures.add(failure);
            }
        }
    }

    int failedAtRestarts() {
        return atRestarts.get();
    }

    List<String> end() throws InterruptedException {
        threads.shutdown();
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        return List.copyOf(failures);
    }

    @Override
    public String toString() {
        return "of %d `exec` calls, %d failed during kubelet restarts and %d at other times"
                .formatted(calls.get(), atRestarts.get(), failures.size());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
