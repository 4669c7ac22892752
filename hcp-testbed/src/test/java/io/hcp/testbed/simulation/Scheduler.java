package io.hcp.testbed.simulation;

import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.fake.VirtualTime;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the threads of all simulated processes one at a time, in virtual time and in an order that only the seed decides. A thread runs
 * until it sends a request or waits. While it waits with a monitor held, the other threads of its process wait, too: they could block
 * on that monitor where the scheduler does not see it.
 */
final class Scheduler implements AutoCloseable {
    /** A limit that only a hanging thread reaches. */
    private static final int LONGEST_TURN_MINUTES = 10;

    private final VirtualTime time;
    private final Random random;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("simulated-"));
    private final Semaphore turnEnded = new Semaphore(0);
    private final List<Task> tasks = new ArrayList<>();
    private final Map<Owner, Task> ranLast = new HashMap<>();
    private @Nullable Task current;
    private @Nullable Throwable failure;

    /** A process. */
    interface Owner {
        boolean isDead();
    }

    private static final class Task {
        final Owner owner;
        final Runnable work;
        final Semaphore turn = new Semaphore(0);

        @Nullable
        Thread thread;

        long due;
        BooleanSupplier early = () -> false;

        @Nullable
        Boolean blocksProcess;

        Task(Owner owner, Runnable work, long due) {
            this.owner = owner;
            this.work = work;
            this.due = due;
        }
    }

    Scheduler(VirtualTime time, Random random) {
        this.time = time;
        this.random = random;
    }

    void start(Owner owner, Duration delay, Runnable work) {
        tasks.add(new Task(owner, work, after(delay)));
    }

    private long after(Duration delay) {
        return time.nanoTime() + Math.min(Time.nanos(delay), Long.MAX_VALUE / 2);
    }

    /**
     * Ends the caller's turn until the limit passes, the condition holds or its process dies. The condition must not
     * take a monitor of that process.
     */
    void await(Duration limit, BooleanSupplier condition) {
        endTurn(limit, condition, null);
    }

    /** Ends the caller's turn, and blocks the other threads of its process until the caller has run again. */
    void suspend(Duration duration) {
        endTurn(duration, () -> false, true);
    }

    private void endTurn(Duration limit, BooleanSupplier condition, @Nullable Boolean blocksProcess) {
        Task task = Objects.requireNonNull(current, "not a simulated thread");
        task.due = after(limit);
        task.early = condition;
        task.blocksProcess = blocksProcess;
        turnEnded.release();
        task.turn.acquireUninterruptibly();
    }

    /** Runs threads until the limit passes or {@code done} holds, which is checked after each turn. */
    void run(Duration limit, BooleanSupplier done) {
        long end = after(limit);
        while (time.nanoTime() < end && !done.getAsBoolean()) {
            long now = time.nanoTime();
            List<Task> ready = tasks.stream()
                    .filter(task ->
                            (task.due <= now || task.owner.isDead() || task.early.getAsBoolean()) && mayRun(task))
                    .toList();
            if (ready.isEmpty()) {
                time.advance(Duration.ofNanos(tasks.stream()
                                .mapToLong(task -> task.due)
                                .filter(due -> due > now)
                                .reduce(end, Math::min)
                        - now));
            } else {
                giveTurn(ready.get(random.nextInt(ready.size())));
            }
        }
    }

    private boolean mayRun(Task task) {
        Task last = ranLast.get(task.owner);
        if (last == null || last == task) {
            return true;
        }
        if (last.blocksProcess == null) {
            long[] id = {Objects.requireNonNull(last.thread).threadId()};
            last.blocksProcess = ManagementFactory.getThreadMXBean()
                            .getThreadInfo(id, true, false)[0]
                            .getLockedMonitors()
                            .length
                    > 0;
        }
        return !last.blocksProcess;
    }

    private void giveTurn(Task task) {
        current = task;
        ranLast.put(task.owner, task);
        if (task.thread == null) {
            threads.execute(() -> execute(task));
        } else {
            task.turn.release();
        }
        try {
            if (!turnEnded.tryAcquire(LONGEST_TURN_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a thread blocks outside of the scheduler: "
                        + Arrays.toString(Objects.requireNonNull(task.thread).getStackTrace()));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        current = null;
        Throwable thrown = failure;
        failure = null;
        if (thrown != null) {
            throw thrown instanceof Violation violation
                    ? violation
                    : Violation.of("a thread ended with an exception", thrown);
        }
    }

    private void execute(Task task) {
        task.thread = Thread.currentThread();
        try {
            task.work.run();
        } catch (RuntimeException | Error e) {
            failure = task.owner.isDead() ? null : e;
        } finally {
            tasks.remove(task);
            ranLast.remove(task.owner);
            turnEnded.release();
        }
    }

    /** Lets all threads end. Their processes have to be dead. */
    @Override
    public void close() {
        run(Duration.ofDays(1), tasks::isEmpty);
        threads.shutdown();
    }
}
