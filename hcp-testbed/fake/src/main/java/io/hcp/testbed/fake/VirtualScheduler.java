package io.hcp.testbed.fake;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs each scheduled task when {@link VirtualTime} reaches its due time. The task runs on the thread that advances the
 * clock. Thread-safe.
 */
final class VirtualScheduler extends AbstractExecutorService implements ScheduledExecutorService {
    private final VirtualTime time;
    private final Consumer<VirtualScheduler> end;
    private final PriorityQueue<Task<?>> tasks = new PriorityQueue<>(
            Comparator.<Task<?>>comparingLong(task -> task.due).thenComparingLong(task -> task.number));
    private long numbers;
    private boolean closed;

    /** Creates a scheduler that calls {@code end} when it is shut down. */
    VirtualScheduler(VirtualTime time, Consumer<VirtualScheduler> end) {
        this.time = time;
        this.end = end;
    }

    private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
        private final long number;
        private final long period;
        private long due;

        Task(Callable<V> work, long due, long period) {
            super(work);
            this.number = numbers++;
            this.due = due;
            this.period = period;
        }

        @Override
        public void run() {
            if (period == 0) {
                super.run();
            } else if (runAndReset()) {
                due = time.nanoTime() + period;
                add(this);
            }
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - time.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    private synchronized <V> Task<V> add(Callable<V> work, long delay, long period, TimeUnit unit) {
        Task<V> task = new Task<>(work, time.nanoTime() + unit.toNanos(delay), unit.toNanos(period));
        add(task);
        return task;
    }

    private synchronized void add(Task<?> task) {
        if (!closed) {
            tasks.add(task);
        }
    }

    /** Returns when the next task is due; {@link Long#MAX_VALUE} if there is none. */
    synchronized long next() {
        tasks.removeIf(FutureTask::isDone);
        return tasks.isEmpty() ? Long.MAX_VALUE : tasks.element().due;
    }

    /** Runs the next task if it is due. */
    void runNext() {
        Task<?> task;
        synchronized (this) {
            task = next() <= time.nanoTime() ? tasks.poll() : null;
        }
        if (task != null) {
            task.run();
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
        return add(Executors.callable(work), delay, 0, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> work, long delay, TimeUnit unit) {
        return add(work, delay, 0, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable work, long delay, long period, TimeUnit unit) {
        return scheduleWithFixedDelay(work, delay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable work, long delay, long period, TimeUnit unit) {
        return add(Executors.callable(work), delay, period, unit);
    }

    @Override
    public void execute(Runnable work) {
        var _ = schedule(work, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void shutdown() {
        var _ = shutdownNow();
    }

    @Override
    public synchronized List<Runnable> shutdownNow() {
        closed = true;
        List<Runnable> left = List.copyOf(tasks);
        tasks.clear();
        end.accept(this);
        return left;
    }

    @Override
    public synchronized boolean isShutdown() {
        return closed;
    }

    @Override
    public synchronized boolean isTerminated() {
        return closed;
    }

    @Override
    public boolean awaitTermination(long limit, TimeUnit unit) {
        return isTerminated();
    }
}
