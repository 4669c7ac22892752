package io.hcp.core.internal.plan;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import java.util.List;
import java.util.Optional;

/**
 * How a tenant's part of a datastore that it shares is.
 *
 * @param store the datastore's name
 * @param admitted true if the tenant is let in there, and nowhere else
 * @param filled true if anything is stored there
 * @param own true if the datastore was told that the tenant uses it, so that what is stored there is the tenant's
 * @param outdated why a tenant that is let in has to be admitted again
 * @param formerLogins the roles that can still log in beside the tenant's present one
 */
public record StoreState(
        String store,
        boolean admitted,
        boolean filled,
        boolean own,
        Optional<String> outdated,
        List<String> formerLogins) {
    /** Copies the list. */
    public StoreState {
        formerLogins = List.copyOf(formerLogins);
    }

    /** Describes a part whose logins are up to date. */
    public StoreState(String store, boolean admitted, boolean filled, boolean own) {
        this(store, admitted, filled, own, Optional.empty(), List.of());
    }

    /** {@return what to say if there is something under the id of a tenant that is new} */
    public Obstacle foreign(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "datastore \"%s\" has data under the tenant id of \"%s\", and no such tenant is known here"
                        .formatted(store, tenant),
                "restore what is kept of the tenant from a backup, or a snapshot of it under another name; or leave tenantId"
                        + " out to begin with nothing");
    }

    /** {@return what to say if a tenant that is made from a snapshot would replace what somebody has stored} */
    public Obstacle occupied(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "datastore \"%s\" has data under the tenant id of \"%s\", and no such tenant is known here: it may be served elsewhere"
                        .formatted(store, tenant),
                "restore the snapshot under another name; or, if the data is what was retained of the tenant, apply it with"
                        + " its tenantId first");
    }

    /** {@return what to say if there is nothing of a tenant that has served} */
    public Obstacle lost(String tenant) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "datastore \"%s\" has no data of tenant \"%s\" any more".formatted(store, tenant),
                "restore the datastore from a backup, or the tenant from a snapshot: an empty part would hide the loss");
    }

    /** Is part of the digests of plans, so it keeps its text; logins are there as steps. */
    @Override
    public String toString() {
        return "StoreState[store=%s, admitted=%s, filled=%s, own=%s]".formatted(store, admitted, filled, own);
    }
}
