package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.BlockedIssuers;
import java.util.Optional;

/** Computes the condition that says whether the tenant's NetworkPolicy blocks one of its JWT issuers. No I/O. */
public final class IssuersCondition {
    private IssuersCondition() {}

    /** Returns the condition if an issuer is blocked; otherwise empty. */
    public static Optional<Condition> of(ClusterObject resource) {
        return Optional.of(resource)
                .filter(object ->
                        !object.object("spec", "kubernetes", "authentication").isEmpty())
                .flatMap(object -> new TenantResource(object).recordIfIntact())
                .flatMap(record -> new BlockedIssuers(record.spec()).warning())
                .map(warning -> new Condition(
                        Condition.ISSUERS_REACHABLE, Status.FALSE, "EgressRestricted", StatusText.cut(warning)));
    }
}
