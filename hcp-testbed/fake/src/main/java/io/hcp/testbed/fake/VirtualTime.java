package io.hcp.testbed.fake;

import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A virtual clock that advances only on request. A call of {@link #pause} returns immediately, and advances the clock
 * by the duration of the pause. Scheduled tasks run at their due time, on the thread that advances the clock.
 * Thread-safe; if several threads pause at once, the clock advances by the sum of their pauses.
 */
public final class VirtualTime implements Time {
    /** The default start time. */
    public static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    private final Instant beginning;
    private final AtomicLong passed = new AtomicLong();
    private final List<VirtualScheduler> schedulers = new CopyOnWriteArrayList<>();

    /** Creates a clock that starts at {@link #BEGINNING}. */
    public VirtualTime() {
        this(BEGINNING);
    }

    /** Creates a clock that starts at {@code beginning}. */
    public VirtualTime(Instant beginning) {
        this.beginning = beginning;
    }

    @Override
    public Instant instant() {
        return beginning.plusNanos(passed.get());
    }

    @Override
    public long nanoTime() {
        return passed.get();
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // The yield only lets an awaited thread use this CPU.
    public void pause(Duration duration) {
        if (Thread.currentThread().isInterrupted()) {
            throw Time.cancelled();
        }
        advance(duration);
        Thread.yield();
    }

    /** Advances the clock, and runs the tasks that become due. */
    public void advance(Duration duration) {
        long left = Math.max(0, Time.nanos(duration));
        Optional<VirtualScheduler> next = next();
        while (next.isPresent()) {
            long step = Math.max(0, next.get().next() - passed.get());
            if (step > left) {
                break;
            }
            passed.addAndGet(step);
            left -= step;
            next.get().runNext();
            next = next();
        }
        passed.addAndGet(left);
    }

    private Optional<VirtualScheduler> next() {
        return schedulers.isEmpty()
                ? Optional.empty()
                : schedulers.stream()
                        .filter(scheduler -> scheduler.next() < Long.MAX_VALUE)
                        .min(Comparator.comparingLong(VirtualScheduler::next));
    }

    /** Advances the clock until {@code result} is complete. */
    @Override
    public <T> T await(CompletableFuture<T> result) throws ExecutionException {
        for (Optional<VirtualScheduler> next = next(); next.isPresent() && !result.isDone(); next = next()) {
            advance(Duration.ofNanos(Math.max(0, next.get().next() - passed.get())));
        }
        return Time.super.await(result);
    }

    @Override
    public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> result, Duration limit) {
        if (!result.isDone()) {
            ScheduledExecutorService scheduler = scheduler(Thread::new);
            var _ = scheduler.schedule(
                    () -> result.completeExceptionally(new TimeoutException()),
                    Time.nanos(limit),
                    TimeUnit.NANOSECONDS);
            var _ = result.whenComplete((value, failure) -> scheduler.shutdown());
        }
        return result;
    }

    @Override
    public ScheduledExecutorService scheduler(ThreadFactory threads) {
        VirtualScheduler scheduler = new VirtualScheduler(this, schedulers::remove);
        schedulers.add(scheduler);
        return scheduler;
    }
}
