package io.hcp.e2e.workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Starts a call every 200 ms, without waiting for earlier calls to finish. */
final class RepeatedCall implements AutoCloseable {
    private static final long PERIOD_MILLIS = 200;
    private static final int CALLERS = 50;
    private static final Duration LAST = Duration.ofSeconds(30);

    private final String name;
    private final Callable<?> call;
    private final ScheduledExecutorService callers = Executors.newScheduledThreadPool(CALLERS);
    private final List<String> failures = new ArrayList<>();
    private final long begun = System.nanoTime();
    private int made;

    RepeatedCall(String name, Callable<?> call) {
        this.name = name;
        this.call = call;
        for (int caller = 0; caller < CALLERS; caller++) {
            var _ = callers.scheduleAtFixedRate(
                    this::call, caller * PERIOD_MILLIS, CALLERS * PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void call() {
        double second = (System.nanoTime() - begun) / 1e9;
        try {
            var _ = call.call();
            count(List.of());
        } catch (Exception e) {
            count(List.of("%s after %.1f s: %s".formatted(name, second, e)));
        }
    }

    private synchronized void count(List<String> failed) {
        made++;
        failures.addAll(failed);
    }

    /** Stops calling, waits for the running calls, and returns the failures. */
    List<String> end() throws InterruptedException {
        callers.shutdown();
        boolean ended = callers.awaitTermination(LAST.toSeconds(), TimeUnit.SECONDS);
        synchronized (this) {
            if (!ended) {
                failures.add(name + " does not end");
            }
            System.out.printf("  %s: %d calls, %d failed%n", name, made, failures.size());
            failures.stream().limit(10).forEach(failure -> System.out.println("    " + failure));
            return List.copyOf(failures);
        }
    }

    @Override
    public void close() {
        callers.shutdownNow();
    }
}
