package io.hcp.core.internal.cluster.controller;

import io.hcp.core.internal.cluster.view.DeploymentView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Triggers a reconcile when a tenant's Deployment has had another number of ready replicas than its status says for
 * some time. The reconcile corrects the status, so that lists and watches show lost pods. Thread-safe.
 */
final class ReplicaCounts {
    /** Longer than a normal restart of a replica, which needs no reconcile. */
    private static final Duration DELAY = Duration.ofSeconds(20);

    private final BiConsumer<Duration, Runnable> later;
    private final Function<String, Optional<Long>> published;
    private final Consumer<String> reconcile;
    private final Map<String, Long> observed = new ConcurrentHashMap<>();
    private final Set<String> scheduled = ConcurrentHashMap.newKeySet();

    /**
     * Creates an instance.
     *
     * @param published returns {@code status.readyReplicas} of a tenant; empty while an operation will write it anyway
     */
    ReplicaCounts(
            BiConsumer<Duration, Runnable> later,
            Function<String, Optional<Long>> published,
            Consumer<String> reconcile) {
        this.later = later;
        this.published = published;
        this.reconcile = reconcile;
    }

    void seen(String tenant, DeploymentView deployment) {
        observed.put(tenant, deployment.readyReplicas());
        check(tenant);
    }

    /** Schedules the reconcile if the counts differ. Call it when the tenant's status has changed. */
    void check(String tenant) {
        if (differs(tenant) && scheduled.add(tenant)) {
            later.accept(DELAY, () -> {
                scheduled.remove(tenant);
                if (differs(tenant)) {
                    reconcile.accept(tenant);
                }
            });
        }
    }

    private boolean differs(String tenant) {
        Long ready = observed.get(tenant);
        return ready != null
                && published.apply(tenant).filter(count -> !count.equals(ready)).isPresent();
    }

    void forget(String tenant) {
        observed.remove(tenant);
    }
}
