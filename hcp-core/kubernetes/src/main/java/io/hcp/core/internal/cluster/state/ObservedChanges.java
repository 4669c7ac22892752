package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Collection;
import java.util.Map;

/**
 * Counts the changes to a tenant's objects that this process has seen but not yet reconciled. Comparing against the
 * object cache is not enough to find them, because read-only calls such as {@code status()} and {@code plan()} also
 * refresh that cache. Thread-safe.
 */
public final class ObservedChanges {
    private long observed;
    private long reconciled;
    private boolean isRequested;

    /**
     * Returns a version string for an object. It is based on {@code metadata.generation} if the object has one, so that
     * status updates do not change it.
     */
    public static String version(ClusterObject object) {
        return object.uid().orElse("")
                + (object.generation() > 0
                        ? " " + object.generation()
                        : "/" + object.resourceVersion().orElse(""));
    }
    /** Counts the listed objects that differ from the cached ones. */
    synchronized void compare(Collection<ClusterObject> listed, Map<String, ClusterObject> cached) {
        for (ClusterObject object : listed) {
            ClusterObject before = cached.get(object.id());
            if (before == null || !version(before).equals(version(object))) {
                observed++;
            }
        }
    }
    /** Requests another reconcile after the operation that is being planned. */
    public synchronized void add() {
        observed++;
    }

    /** Like {@link #add}, for an operation that may change no watched object, so that no event would start the reconcile. */
    public synchronized void requestReconcile() {
        observed++;
        isRequested = true;
    }

    /** Returns whether a reconcile was requested since the last call, and none has started since. */
    public synchronized boolean takeRequest() {
        boolean wasRequested = isRequested && reconciled < observed;
        isRequested = false;
        return wasRequested;
    }

    public synchronized long count() {
        return observed;
    }
    /** Records the start of an operation whose plan covers the changes up to this count. */
    public synchronized void markReconciled(long count) {
        reconciled = Math.max(reconciled, count);
    }
    /**
     * Returns whether there are changes that no operation has covered, and marks them as handled. If the result is
     * true, the caller must reconcile the tenant.
     */
    public synchronized boolean takeUnreconciled() {
        boolean pending = reconciled < observed;
        reconciled = observed;
        return pending;
    }
}
