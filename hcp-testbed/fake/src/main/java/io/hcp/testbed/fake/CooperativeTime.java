package io.hcp.testbed.fake;

import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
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
import java.util.concurrent.locks.LockSupport;

/**
 * Virtual time for several threads. The clock moves only while every background task waits, so no timeout expires
 * because another thread was slow. Thread-safe.
 */
final class CooperativeTime implements Time {
    private static final Duration STEP = Duration.ofMillis(500);

    /** How often a waiting thread checks whether the running tasks are blocked by a lock that a waiting thread holds. */
    private static final Duration RECHECK = Duration.ofMillis(200);

    private final VirtualTime clock;
    private final Runnable afterStep;
    private final ExecutorService steps = executor(DaemonThreads.named("hcp-fake-"));

    /** The threads that execute a background task, whether they run or wait. */
    private final Set<Thread> taskThreads = new HashSet<>();

    /** The pausing threads, in the order in which they wake up. Only the first is notified, as there may be hundreds. */
    private final NavigableSet<Alarm> alarms =
            new TreeSet<>(Comparator.comparingLong(Alarm::due).thenComparingLong(Alarm::number));

    private record Alarm(long due, long number, Thread thread) {}

    /** Counts the pauses, and the changes of {@link #tasks} and {@link #running}. */
    private long changes;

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
        changes++;
        if (!alarms.isEmpty()) {
            LockSupport.unpark(alarms.first().thread());
        }
    }

    /** Returns 1 if this thread executes a background task, and otherwise 0. */
    private synchronized int ownTasks() {
        return taskThreads.contains(Thread.currentThread()) ? 1 : 0;
    }

    @Override
    public void pause(Duration duration) {
        int own = ownTasks();
        Alarm alarm = addAlarm(duration, own);
        try {
            do {
                awaitTurn(alarm);
            } while (step(alarm));
        } finally {
            removeAlarm(alarm, own);
        }
    }

    private synchronized Alarm addAlarm(Duration duration, int own) {
        Alarm alarm = new Alarm(nanoTime() + Time.nanos(duration), changes, Thread.currentThread());
        alarms.add(alarm);
        count(0, -own);
        return alarm;
    }

    private synchronized void removeAlarm(Alarm alarm, int own) {
        alarms.remove(alarm);
        count(0, own);
    }

    /** Moves the clock towards the alarm. Returns false if it is due. */
    private boolean step(Alarm alarm) {
        long left = alarm.due() - nanoTime();
        if (left <= 0) {
            return false;
        }
        // A long pause takes larger steps, or a simulated day would take a real minute.
        clock.advance(Duration.ofNanos(Math.min(left, Math.max(STEP.toNanos(), left / 50))));
        if (!steps.isShutdown()) {
            steps.execute(afterStep);
        }
        return true;
    }

    /** Waits until no task runs and no thread wakes up earlier. */
    private void awaitTurn(Alarm alarm) {
        long seen = -1;
        long quietSince = 0;
        while (!Thread.currentThread().isInterrupted()) {
            synchronized (this) {
                if (seen != changes) {
                    seen = changes;
                    quietSince = System.nanoTime();
                }
                if (alarms.first().equals(alarm) && (running <= 0 || isStalled(quietSince))) {
                    return;
                }
            }
            LockSupport.parkNanos(RECHECK.toNanos());
        }
        throw Time.cancelled();
    }

    /** Returns whether nothing has changed for a while, and each running task is blocked. */
    private boolean isStalled(long quietSince) {
        return System.nanoTime() - quietSince >= RECHECK.toNanos()
                && taskThreads.size() == tasks
                && taskThreads.stream()
                        .noneMatch(thread ->
                                !thread.equals(Thread.currentThread()) && thread.getState() == Thread.State.RUNNABLE);
    }

    /** Lets time pass until no background task is left except that of this thread, or until the limit has passed. */
    void finishTasks(Duration limit) {
        long deadline = nanoTime() + limit.toNanos();
        do {
            pause(STEP);
        } while (hasOtherTasks() && nanoTime() < deadline);
    }

    private synchronized boolean hasOtherTasks() {
        return tasks > ownTasks();
    }

    @Override
    public void join(CompletableFuture<?> end, Duration limit)
            throws ExecutionException, InterruptedException, TimeoutException {
        int own = ownTasks();
        AtomicBoolean waiting = new AtomicBoolean(true);
        Runnable resume = () -> count(0, waiting.getAndSet(false) ? own : 0);
        count(0, -own);
        // The task counts as running from the completion on, and not only once its thread has woken up.
        var _ = end.whenComplete((result, failure) -> resume.run());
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
