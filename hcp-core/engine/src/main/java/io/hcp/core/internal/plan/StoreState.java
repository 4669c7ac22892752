package io.hcp.core.internal.plan;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of a tenant's data and access in a shared datastore. The tenant's data is a key prefix in etcd, or
 * a database in PostgreSQL.
 *
 * @param store the datastore's name
 * @param admitted true if the tenant can access its own data, and nothing else
 * @param filled true if the datastore has data under the tenant's id
 * @param own true if the tenant is registered as a user of the datastore, which shows that this data belongs to the
 *     tenant
 * @param outdated why the tenant's existing access must be granted again; empty if it is up to date
 * @param formerLogins the tenant's earlier roles that can still log in
 */
public record StoreState(
        String store,
        boolean admitted,
        boolean filled,
        boolean own,
        Optional<String> outdated,
        List<String> formerLogins) {
    public StoreState {
        formerLogins = List.copyOf(formerLogins);
    }

    /** Creates the state of a tenant whose access is up to date and that has no earlier logins to revoke. */
    public StoreState(String store, boolean admitted, boolean filled, boolean own) {
        this(store, admitted, filled, own, Optional.empty(), List.of());
    }

    /** Returns this state with a reason to grant the access again. */
    public StoreState withOutdated(String reason) {
        return new StoreState(store, admitted, filled, own, Optional.of(reason), formerLogins);
    }

    /** Returns the failed precondition for a new tenant whose id already has data in the datastore. */
    public Obstacle foreign(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "datastore \"%s\" has data under the tenant id of \"%s\", but this installation has no record of that tenant"
                        .formatted(store, tenant),
                "restore the tenant's record and keys from a backup, or restore a snapshot of it under another name; or omit tenantId to create an empty tenant");
    }

    /**
     * Returns the failed precondition for a tenant that is created from a snapshot and would overwrite existing data.
     */
    public Obstacle occupied(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "datastore \"%s\" has data under the tenant id of \"%s\", but this installation has no record of that tenant: it may be running elsewhere"
                        .formatted(store, tenant),
                "restore the snapshot under another name; or, if the data was retained when the tenant was deleted, apply the tenant with"
                        + " its tenantId first");
    }

    /**
     * Returns the failed precondition for a tenant that was running earlier, but whose data is gone from the datastore.
     */
    public Obstacle lost(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "datastore \"%s\" no longer has the data of tenant \"%s\"".formatted(store, tenant),
                "restore the datastore from a backup, or the tenant from a snapshot: starting with empty data would hide the loss");
    }

    /**
     * Returns a text that is hashed into plan digests, so its format must not change. It omits {@code outdated} and
     * {@code formerLogins}. They result in plan steps, which the digest already covers.
     */
    @Override
    public String toString() {
        return "StoreState[store=%s, admitted=%s, filled=%s, own=%s]".formatted(store, admitted, filled, own);
    }
}
