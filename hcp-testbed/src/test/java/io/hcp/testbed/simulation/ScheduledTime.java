package io.hcp.testbed.simulation;

import io.hcp.core.internal.time.Time;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** The clocks and threads of one simulated process. */
record ScheduledTime(Scheduler scheduler, FakeUnderCluster cluster) implements Time, Scheduler.Owner {
    /** How soon a waiting thread notices that it was interrupted. */
    private static final Duration SLICE = Duration.ofSeconds(2);

    @Override
    public boolean isDead() {
        return cluster.isCrashed();
    }

    @Override
    public Instant instant() {
        return cluster.time().instant();
    }

    @Override
    public long nanoTime() {
        return cluster.time().nanoTime();
    }

    @Override
    public void pause(Duration duration) {
        waitFor(duration, () -> false);
    }

    void waitFor(Duration limit, BooleanSupplier condition) {
        long deadline = nanoTime() + Time.nanos(limit);
        do {
            scheduler.await(Time.min(SLICE, left(deadline)), condition);
            if (isDead()) {
                throw new Crashed(cluster.toString());
            }
            if (Thread.currentThread().isInterrupted()) {
                throw Time.cancelled();
            }
        } while (!condition.getAsBoolean() && !left(deadline).isZero());
    }

    /** Stops all threads of this process. */
    void suspend(Duration duration) {
        scheduler.suspend(duration);
        if (isDead()) {
            throw new Crashed(cluster.toString());
        }
    }

    void later(Duration delay, Runnable work) {
        scheduler.start(this, delay, () -> {
            if (!isDead()) {
                work.run();
            }
        });
    }

    @Override
    public void join(CompletableFuture<?> end, Duration limit)
            throws ExecutionException, InterruptedException, TimeoutException {
        scheduler.await(limit, end::isDone);
        end.get(0, TimeUnit.SECONDS);
    }

    /** Work of a dead process still starts, and fails at its first request: that ends its operations. */
    @Override
    public ExecutorService executor(ThreadFactory threads) {
        return new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()) {
            @Override
            public void execute(Runnable work) {
                scheduler.start(ScheduledTime.this, Duration.ZERO, work);
            }
        };
    }
}
