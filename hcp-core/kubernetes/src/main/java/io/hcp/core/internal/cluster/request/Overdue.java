package io.hcp.core.internal.cluster.request;

import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.render.TenantNames;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A tenant whose scheduled snapshot is overdue.
 *
 * @param last the scheduled time of the tenant's latest snapshot; empty if it has no snapshot
 * @param ready whether the tenant is ready. Snapshots are taken only of ready tenants
 */
public record Overdue(String tenant, Optional<Instant> last, boolean ready) {
    /** The maximum number of tenants that the status message lists. */
    private static final int SHOWN = 20;

    static String message(List<Overdue> all) {
        return ShortList.ofClauses(all.stream().map(Overdue::text).toList(), SHOWN)
                + ". Remedy: check their status with kubectl get tenantsnapshots,tenantcontrolplanes";
    }

    private String text() {
        TenantNames names = new TenantNames("", tenant);
        return "%s %s has %s%s"
                .formatted(
                        names.ownerKind(),
                        names.dataStore().orElse(tenant),
                        last.map(moment -> "no snapshot since " + moment).orElse("no snapshot"),
                        ready ? "" : ", and is not ready");
    }
}
