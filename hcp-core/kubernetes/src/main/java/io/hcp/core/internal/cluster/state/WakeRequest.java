package io.hcp.core.internal.cluster.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.value.SleepTimes;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets work that holds no lease of a tenant ask for a running API. The process that reconciles the tenant wakes it.
 *
 * @param write replaces the tenant's custom resource
 */
public record WakeRequest(ClusterObjects objects, Consumer<ClusterObject> write) {
    /** Creates a request that is written under the caller's lease. */
    public WakeRequest(ClusterObjects objects, Lease lease) {
        this(objects, tenant -> objects.replace(lease, tenant));
    }

    /** Wakes the tenant, or keeps it from falling asleep. Returns whether the caller must wait for its API. */
    @CanIgnoreReturnValue
    public boolean send(String tenant, Instant now) {
        return annotate(tenant, now)
                .filter(object -> HibernationState.isAsleep(object)
                        || new StatusView(object).phase().equals("Progressing"))
                .isPresent();
    }

    /** Like {@link #send}. Returns the custom resource, or empty if the tenant neither hibernates nor should. */
    public Optional<ClusterObject> annotate(String tenant, Instant now) {
        return ConflictRetry.run(() -> {
            Optional<ClusterObject> found = objects.get(Kind.TENANT, tenant)
                    .filter(object -> !object.isDeleting() && needsRequest(object, now));
            found.map(object -> HibernationState.keptAwake(object, now))
                    .filter(kept -> !kept.equals(found.get()))
                    .ifPresent(write);
            return found;
        });
    }

    private static boolean needsRequest(ClusterObject tenant, Instant now) {
        return HibernationState.isAsleep(tenant)
                || new TenantResource(tenant)
                        .recordIfIntact()
                        .filter(record -> new SleepTimes(record.spec()).isAsleep(now))
                        .isPresent();
    }
}
