package io.hcp.core.internal.maintain;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * A delay queue of tenants to reconcile. A tenant is queued at most once, and is never given to two workers at a time.
 * All times are {@code nanoTime} values of one clock. Thread-safe.
 */
final class WorkQueue {
    private record Entry(long due, String tenant) {}

    private final TreeSet<Entry> waiting =
            new TreeSet<>(Comparator.comparingLong(Entry::due).thenComparing(Entry::tenant));
    private final Map<String, Long> due = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Map<String, Integer> failures = new HashMap<>();
    private final Map<String, Integer> waits = new HashMap<>();
    private final Map<String, Long> hints = new HashMap<>();

    /**
     * Queues a tenant to become due at {@code moment}, unless it is already queued for an earlier time. If a worker is
     * processing the tenant, it is queued once that worker has finished.
     */
    synchronized void add(String tenant, long moment) {
        Long known = due.get(tenant);
        if (known == null || moment < known) {
            withdraw(tenant);
            due.put(tenant, moment);
            if (!taken.contains(tenant)) {
                waiting.add(new Entry(moment, tenant));
            }
        }
    }

    /** Queues a tenant for a reconcile that a user is waiting for, and resets the tenant's backoff. */
    synchronized void addRequested(String tenant, long moment) {
        failures.replace(tenant, 0);
        waits.replace(tenant, 0);
        add(tenant, moment);
    }

    /**
     * Queues a tenant because of a change event. Does nothing if the tenant is backing off after a failure, because
     * change events must not shorten the backoff.
     */
    synchronized void hint(String tenant, long moment) {
        if (taken.contains(tenant)) {
            hints.merge(tenant, moment, Math::min);
        } else if (!isFailing(tenant)) {
            add(tenant, moment);
        }
    }

    private void withdraw(String tenant) {
        Long known = due.remove(tenant);
        if (known != null) {
            waiting.remove(new Entry(known, tenant));
        }
    }

    /**
     * Removes a tenant from the queue and forgets its failures. If a worker is processing the tenant, any requests to
     * queue it again are dropped too.
     */
    synchronized void remove(String tenant) {
        withdraw(tenant);
        failures.remove(tenant);
        waits.remove(tenant);
        hints.remove(tenant);
    }

    /** Takes the tenant that has been due the longest. */
    synchronized Optional<String> take(long now) {
        if (waiting.isEmpty() || waiting.first().due() > now) {
            return Optional.empty();
        }
        String tenant = waiting.first().tenant();
        withdraw(tenant);
        taken.add(tenant);
        return Optional.of(tenant);
    }

    /**
     * Records that a worker has finished with a tenant successfully. If the tenant was added again in the meantime, it
     * is queued now.
     *
     * @param earliest the earliest time at which the tenant may become due again. A delay is useful because the
     *     reconcile's own writes cause most of the change events
     */
    synchronized void done(String tenant, long earliest) {
        failures.remove(tenant);
        waits.remove(tenant);
        release(tenant, earliest);
        Optional.ofNullable(hints.remove(tenant)).ifPresent(moment -> add(tenant, Math.max(moment, earliest)));
    }

    /**
     * Records that a worker's reconcile of a tenant has failed. If the tenant was added again in the meantime, it is
     * queued now.
     *
     * @param earliest the earliest time at which the tenant may become due again
     * @return the number of consecutive failures, including this one
     */
    synchronized int failed(String tenant, long earliest) {
        release(tenant, earliest);
        hints.remove(tenant);
        waits.remove(tenant);
        return failures.merge(tenant, 1, Integer::sum);
    }

    /**
     * Records that a worker could not reconcile a tenant, because another operation holds the tenant's lease. This does
     * not count as a failure. If the tenant was added again in the meantime, it is queued now.
     *
     * @param earliest the earliest time at which the tenant may become due again
     * @return the number of consecutive attempts that found the lease held, including this one
     */
    synchronized int held(String tenant, long earliest) {
        release(tenant, earliest);
        hints.remove(tenant);
        return waits.merge(tenant, 1, Integer::sum);
    }

    private void release(String tenant, long earliest) {
        taken.remove(tenant);
        Optional.ofNullable(due.remove(tenant)).ifPresent(asked -> add(tenant, Math.max(asked, earliest)));
    }

    /**
     * Returns whether the tenant's last reconcile failed, or could not start because another operation held the
     * tenant's lease.
     */
    synchronized boolean isFailing(String tenant) {
        return failures.containsKey(tenant) || waits.containsKey(tenant);
    }

    /** Returns the number of tenants that are due at {@code now}, and that no worker has taken. */
    synchronized int depth(long now) {
        return waiting.headSet(new Entry(now + 1, "")).size();
    }

    synchronized int running() {
        return taken.size();
    }

    /** Returns the earliest due time of the waiting tenants, or empty if none is waiting. */
    synchronized OptionalLong next() {
        return waiting.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(waiting.first().due());
    }
}
