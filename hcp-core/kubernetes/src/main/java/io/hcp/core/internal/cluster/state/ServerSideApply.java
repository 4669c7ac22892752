package io.hcp.core.internal.cluster.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import java.util.Optional;

/**
 * Applies the objects of a tenant. Each write carries the last seen resource version, so that a process that was
 * suspended cannot undo the changes of other processes.
 */
public record ServerSideApply(ObjectCache cache, ClusterObjects objects, AdmittedDrift drift) {
    /**
     * Applies an object unless it is up to date. If the object is not in the cache, the request may only create it, so
     * that an existing object of another owner is never overwritten.
     */
    @CanIgnoreReturnValue
    public ClusterObject apply(Lease lease, ClusterObject fields) {
        return ConflictRetry.run(
                () -> {
                    Optional<ClusterObject> live = cache.get(fields.id());
                    ClusterObject stored =
                            live.filter(found -> isUpToDate(fields, found)).orElseGet(() -> store(lease, fields, live));
                    cache.putApplied(stored);
                    return isHeld(stored) && !isHeld(fields) ? release(lease, fields, stored) : stored;
                },
                () -> cache.refresh(fields));
    }

    private static boolean isHeld(ClusterObject object) {
        return object.kind().equals(Kind.DEPLOYMENT) && new DeploymentView(object).isHeld();
    }

    /**
     * Ends the hold of a Deployment that a backup tool has restored from the middle of an upgrade. The tool owns the
     * field, so an apply can remove it only after taking it over.
     */
    private ClusterObject release(Lease lease, ClusterObject fields, ClusterObject held) {
        ClusterObject owned =
                objects.apply(lease, withPrecondition(fields.with(0, "spec", "minReadySeconds"), Optional.of(held)));
        ClusterObject stored = store(lease, fields, Optional.of(owned));
        cache.putApplied(stored);
        return stored;
    }

    private ClusterObject store(Lease lease, ClusterObject fields, Optional<ClusterObject> live) {
        Optional<ClusterObject> immutable =
                live.filter(found -> Boolean.TRUE.equals(found.tree().get("immutable"))
                        && !found.object("data").equals(fields.object("data")));
        immutable.ifPresent(found -> cache.delete(lease, found)); // Its data can only be replaced by creating it again.
        ClusterObject allowed = live.map(found -> StatefulSetView.keepingVolumeSize(fields, found))
                .orElse(fields);
        ClusterObject stored = objects.apply(lease, withPrecondition(allowed, live.filter(any -> immutable.isEmpty())));
        drift.applied(fields, stored);
        return stored;
    }
    /**
     * Applies an object, and returns whether the stored object changed. It may stay unchanged if admission reverts the
     * applied fields.
     */
    public boolean repair(Lease lease, ClusterObject fields) {
        Optional<String> before = cache.get(fields.id()).flatMap(ClusterObject::resourceVersion);
        return !apply(lease, fields).resourceVersion().equals(before);
    }

    private static boolean isUpToDate(ClusterObject fields, ClusterObject live) {
        return !live.isDeleting() && Drift.between(fields.tree(), live.tree()).isEmpty();
    }

    private static ClusterObject withPrecondition(ClusterObject fields, Optional<ClusterObject> live) {
        return live.map(found -> fields.with(found.uid().orElse(""), "metadata", "uid")
                        .with(found.resourceVersion().orElse(""), "metadata", "resourceVersion"))
                .orElseGet(() -> fields.with(ClusterObjects.ABSENT, "metadata", "resourceVersion"));
    }
}
