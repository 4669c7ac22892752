package io.hcp.testbed.fake;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Runs the watch events and the delayed tasks of one simulated JVM. Thread-safe. */
final class FakeCallbacks {
    private final VirtualTime time;
    private final FakeFollowing following;
    private final List<Delayed> delayed = new ArrayList<>();
    private volatile boolean hasEventThread;

    private record Delayed(Instant due, Runnable work) {}

    FakeCallbacks(VirtualTime time, FakeFollowing following) {
        this.time = time;
        this.following = following;
    }

    /**
     * Leaves the callbacks to the thread that calls {@link #deliver}. Otherwise they also run within requests, which can
     * deadlock if several threads send requests while they hold the locks of different tenants.
     */
    void useEventThread() {
        hasEventThread = true;
    }

    void later(Duration delay, Runnable work) {
        synchronized (delayed) {
            delayed.add(new Delayed(time.instant().plus(delay), work));
        }
    }

    void beforeRequest() {
        if (!hasEventThread) {
            run();
        }
    }

    /** Runs the pending callbacks. Without an event thread, {@code request} runs them, so that time passes too. */
    void deliver(Runnable request) {
        if (hasEventThread) {
            run();
        } else {
            request.run();
        }
    }

    private void run() {
        List<Delayed> due = new ArrayList<>();
        synchronized (delayed) {
            delayed.removeIf(one -> !one.due().isAfter(time.instant()) && due.add(one));
        }
        following.deliverChanges();
        due.forEach(one -> one.work().run());
    }
}
