package io.hcp.testbed.fake;

import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Virtual time for several threads. The clock moves only while every background task waits, so no timeout expires
 * because another thread was slow. Thread-safe.
 */
final class CooperativeTime implements Time {
    private static final Duration STEP = Duration.ofMillis(500);

    /** How often a waiting thread checks whether the running tasks are blocked by a lock that a waiting thread holds. */
    private static final long RECHECK_MILLIS = 200;

    private final VirtualTime clock;
    private final Runnable afterStep;
    private final ExecutorService steps = executor(DaemonThreads.named("hcp-fake-"));

    /** The threads that execute a background task, whether they run or wait. */
    private final Set<Thread> taskThreads = new HashSet<>();

    /** The times at which the pausing threads wake up. */
    private final Queue<Long> alarms = new PriorityQueue<>();

    /** The number of background tasks that are submitted and not finished. */
    private int tasks;

    /** The number of those tasks that do not wait. */
    private int running;

    /**
     * Creates a time source.
     *
     * @param afterStep runs as a background task each time the clock has moved
     */
    CooperativeTime(VirtualTime clock, Runnable afterStep) {
        this.clock = clock;
        this.afterStep = afterStep;
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public long nanoTime() {
        return clock.nanoTime();
    }

    @Override
    public ScheduledExecutorService scheduler(ThreadFactory threads) {
        return clock.scheduler(threads);
    }

    @Override
    public ExecutorService executor(ThreadFactory threads) {
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), threads) {
            @Override
            public void execute(Runnable task) {
                count(1, 1);
                try {
                    super.execute(() -> runCounted(task));
                } catch (RuntimeException | Error e) {
                    count(-1, -1);
                    throw e;
                }
            }
        };
    }

    private void runCounted(Runnable task) {
        synchronized (this) {
            taskThreads.add(Thread.currentThread());
        }
        try {
            task.run();
        } finally {
            synchronized (this) {
                taskThreads.remove(Thread.currentThread());
                count(-1, -1);
            }
        }
    }

    private synchronized void count(int moreTasks, int moreRunning) {
        tasks += moreTasks;
        running += moreRunning;
        notifyAll();
    }

    /** Returns 1 if this thread executes a background task, and otherwise 0. */
    private synchronized int ownTasks() {
        return taskThreads.contains(Thread.currentThread()) ? 1 : 0;
    }

    @Override
    public synchronized void pause(Duration duration) {
        Long alarm = nanoTime() + Time.nanos(duration);
        int own = ownTasks();
        alarms.add(alarm);
        count(0, -own);
        try {
            while (awaitTurn(alarm)) {
                // A long pause takes larger steps, or a simulated day would take a real minute.
                long left = alarm - nanoTime();
                clock.advance(Duration.ofNanos(Math.min(left, Math.max(STEP.toNanos(), left / 50))));
                if (!steps.isShutdown()) {
                    steps.execute(afterStep);
                }
            }
        } finally {
            alarms.remove(alarm);
            count(0, own);
        }
    }

    /** Waits until no task runs and no thread wakes up earlier. Returns whether the clock has to move for the alarm. */
    private synchronized boolean awaitTurn(long alarm) {
        boolean stuck = false;
        while (!(running <= 0 || stuck) || alarms.element() < alarm) {
            stuck = isStuckAfterWait();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw Time.cancelled();
        }
        return nanoTime() < alarm;
    }

    @SuppressWarnings("WaitNotInLoop") // The callers loop.
    private synchronized boolean isStuckAfterWait() {
        long begun = System.nanoTime();
        try {
            wait(RECHECK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        }
        return System.nanoTime() - begun >= TimeUnit.MILLISECONDS.toNanos(RECHECK_MILLIS)
                && taskThreads.size() == tasks
                && taskThreads.stream()
                        .noneMatch(thread ->
                                !thread.equals(Thread.currentThread()) && thread.getState() == Thread.State.RUNNABLE);
    }

    /** Lets time pass until no background task is left except that of this thread, or until the limit has passed. */
    synchronized void finishTasks(Duration limit) {
        long deadline = nanoTime() + limit.toNanos();
        do {
            pause(STEP);
        } while (tasks > ownTasks() && nanoTime() < deadline);
    }

    @Override
    public void join(CompletableFuture<?> end, Duration limit)
            throws ExecutionException, InterruptedException, TimeoutException {
        int own = ownTasks();
        AtomicBoolean waiting = new AtomicBoolean(true);
        Runnable resume = () -> count(0, waiting.getAndSet(false) ? own : 0);
        count(0, -own);
        // The task counts as running from the completion on, and not only once its thread has woken up.
        var unused = end.whenComplete((result, failure) -> resume.run());
        try {
            Time.super.join(end, limit);
        } finally {
            resume.run();
        }
    }

    synchronized void close() {
        steps.shutdownNow();
    }
}
