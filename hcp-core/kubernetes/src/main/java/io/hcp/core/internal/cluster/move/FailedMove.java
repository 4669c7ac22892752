package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.spec.value.Stores;
import java.util.Optional;

/**
 * A move that has failed and was rolled back. It is stored in an annotation, so that reconciles do not repeat it.
 *
 * @param target the target's name, as in {@link Stores}
 */
record FailedMove(String target, String cause) {
    private static final String SEPARATOR = ": ";

    static Optional<FailedMove> of(ClusterObject tenant) {
        return tenant.annotation(DataLocation.FAILED_MOVE)
                .map(text -> text.split(SEPARATOR, 2))
                .map(parts -> new FailedMove(parts[0], parts[parts.length - 1]));
    }

    ClusterObject on(ClusterObject tenant) {
        return tenant.withAnnotation(DataLocation.FAILED_MOVE, target + SEPARATOR + cause);
    }

    static ClusterObject removeFrom(ClusterObject tenant) {
        return tenant.withAnnotation(DataLocation.FAILED_MOVE, null);
    }

    Obstacle blocker(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "tenant \"%s\" stays in its datastore, because the move to %s has failed: %s"
                        .formatted(tenant, Stores.describe(target), cause),
                "set spec.dataStore back; or fix the cause, and try again with apply or: kubectl annotate tcp %s %s-"
                        .formatted(tenant, DataLocation.FAILED_MOVE));
    }
}
