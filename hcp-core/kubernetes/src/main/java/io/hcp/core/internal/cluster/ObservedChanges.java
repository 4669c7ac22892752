package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Collection;
import java.util.Map;

/**
 * Tells whether this process has read changes of a tenant's objects without acting on them. {@code status()} and {@code plan()} update the
 * cache like operations do, so that the cache alone cannot tell the maintainer what was reconciled. Thread-safe.
 */
final class ObservedChanges {
    private long observed;
    private long reconciled;
    private String digest = "";
    private long planned;

    /** A change of the status alone is no other version. */
    static String version(ClusterObject object) {
        long generation = object.number("metadata", "generation");
        return object.uid().orElse("")
                + (generation > 0
                        ? " " + generation
                        : "/" + object.resourceVersion().orElse(""));
    }

    /** Compares objects that were read with the cached ones, by id. */
    synchronized void compare(Collection<ClusterObject> objects, Map<String, ClusterObject> cached) {
        for (ClusterObject object : objects) {
            ClusterObject before = cached.get(object.id());
            if (before == null || !version(before).equals(version(object))) {
                observed++;
            }
        }
    }

    /** Requests another reconcile after the operation that is being planned. */
    synchronized void add() {
        observed++;
    }

    synchronized long count() {
        return observed;
    }

    /** Records that a plan has taken so many changes into account. */
    synchronized void planned(String planDigest, long count) {
        digest = planDigest;
        planned = count;
    }

    /** Records that a plan is carried out. If another one was made meanwhile, the tenant is only reconciled once more. */
    synchronized void begun(String planDigest) {
        if (planDigest.equals(digest)) {
            reconciled = Math.max(reconciled, planned);
        }
    }

    /** Returns whether there are changes that no operation has seen. The caller has to reconcile the tenant then. */
    synchronized boolean takeUnreconciled() {
        boolean pending = reconciled < observed;
        reconciled = observed;
        return pending;
    }
}
