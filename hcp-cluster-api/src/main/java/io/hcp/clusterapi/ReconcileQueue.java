package io.hcp.clusterapi;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs work for keys: at most once at a time for each key, and again if the key was added meanwhile. Thread-safe. */
final class ReconcileQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ReconcileQueue.class);

    private final Executor executor;
    private final Executor delayed;
    private final Predicate<String> work;
    private final Set<String> due = new HashSet<>();
    private final Set<String> active = new HashSet<>();
    private final Set<String> retrying = new HashSet<>();

    /**
     * Creates an empty queue.
     *
     * @param delayed runs a task after the delay between retries
     * @param work returns whether it has to be retried
     */
    ReconcileQueue(Executor executor, Executor delayed, Predicate<String> work) {
        this.executor = executor;
        this.delayed = delayed;
        this.work = work;
    }

    synchronized void add(String key) {
        due.add(key);
        if (active.add(key)) {
            executor.execute(() -> run(key));
        }
    }

    private void run(String key) {
        synchronized (this) {
            due.remove(key);
        }
        boolean retry = true;
        try {
            retry = work.test(key);
        } catch (RuntimeException e) {
            LOG.warn("reconciling {} failed and will be retried: {}", key, e.toString());
        } finally {
            finish(key, retry);
        }
    }

    private synchronized void finish(String key, boolean retry) {
        active.remove(key);
        if (due.contains(key)) {
            add(key);
        } else if (retry && retrying.add(key)) {
            delayed.execute(() -> retry(key));
        }
    }

    private synchronized void retry(String key) {
        retrying.remove(key);
        add(key);
    }
}
