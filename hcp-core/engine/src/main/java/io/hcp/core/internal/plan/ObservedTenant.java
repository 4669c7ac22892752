package io.hcp.core.internal.plan;

import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The part of a tenant's observed state that every backend needs for planning. */
public interface ObservedTenant {
    /** Returns the tenant's stored spec and state, or empty for a new tenant. */
    Optional<TenantRecord> record();

    /**
     * Returns the state of the tenant's data and access in a shared datastore. Returns empty if the tenant has its own
     * etcd, or if the plan does not depend on that state.
     */
    Optional<StoreState> store();

    /** Returns the measured duration of each step, by step id. */
    Map<String, Duration> took();

    /** Returns true if the tenant has ever been ready. */
    default boolean bootstrapped() {
        return record().filter(TenantRecord::bootstrapped).isPresent();
    }

    /** Returns true if the tenant's deletion has started. */
    default boolean isDeleting() {
        return record().filter(TenantRecord::deleting).isPresent();
    }

    /**
     * Returns true if the deletion policy is {@code RETAIN}. The tenant's data is then kept after a deletion, so that
     * the tenant can be recreated.
     */
    default boolean retainsData() {
        return record().filter(TenantRecord::retainsData).isPresent();
    }
}
