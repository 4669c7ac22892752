package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Triggers reconciles for a tenant whose pods are placed badly, or differently than its status says. They repeat while
 * that lasts, because no watch reports that a node has returned. Thread-safe.
 */
final class PlacementChecks {

    /** Longer than the restart of a replica, which needs no reconcile. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(30);

    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

    private final BiConsumer<Duration, Runnable> later;
    private final Predicate<String> needsReconcile;
    private final Consumer<String> reconcile;
    private final Set<String> scheduled = ConcurrentHashMap.newKeySet();

    PlacementChecks(
            BiConsumer<Duration, Runnable> later, Predicate<String> needsReconcile, Consumer<String> reconcile) {
        this.later = later;
        this.needsReconcile = needsReconcile;
        this.reconcile = reconcile;
    }

    void changed(String tenant) {
        if (needsReconcile.test(tenant) && scheduled.add(tenant)) {
            later.accept(FIRST_DELAY, () -> check(tenant, FIRST_DELAY));
        }
    }

    private void check(String tenant, Duration delay) {
        scheduled.remove(tenant);
        if (needsReconcile.test(tenant)) {
            reconcile.accept(tenant);
            Duration next = Time.min(delay.multipliedBy(2), LONGEST_DELAY);
            if (scheduled.add(tenant)) {
                later.accept(next, () -> check(tenant, next));
            }
        }
    }
}
