package io.hcp.core.internal.cluster.plan;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.plan.PlanBuilder;
import io.hcp.core.internal.plan.StepReasons;

/** The steps by which a tenant's data is brought back to a snapshot, or the tenant is made from it. Pure. */
final class ClusterRestore {
    private ClusterRestore() {}

    /** Nothing that knows the old data runs while that is replaced. */
    static void plan(PlanBuilder steps, TenantControlPlane wanted, ObservedClusterTenant observed) {
        boolean own = wanted.dataStore().name().isEmpty();
        steps.add(ClusterTask.VERIFY, "what is damaged must not replace anything");
        steps.add(ClusterTask.MARK_RESTORING, "no API server may start until everything is back");
        if (observed.authorities() != Authorities.PRESENT) {
            steps.add(ClusterTask.TAKE_OVER, "the tenant's clients and nodes know them");
        }
        if (observed.hasAny(Kind.DEPLOYMENT)) {
            steps.add(ClusterTask.STOP_CONTROL_PLANE, "what is stored is replaced");
        }
        // A record of claims that are gone would make the new ones look like replacements of lost ones.
        boolean hasClaims =
                !observed.volumes().isEmpty() || !observed.volumes().noted().isEmpty();
        if (own && (observed.hasAny(Kind.STATEFUL_SET) || hasClaims)) {
            steps.add(ClusterTask.CLEAR_DATASTORE, "its members begin anew");
        }
        steps.add(ClusterTask.EXPOSE, "at an address of its own");
        steps.add(ClusterTask.ISSUE, "all that the pods need");
        if (own) {
            steps.add(ClusterTask.SEED_DATASTORE, "above all revisions that clients know");
        } else {
            steps.add(ClusterTask.ADMIT, new StepReasons(wanted, observed).toAdmit());
        }
        steps.add(ClusterTask.RESTORE, "from the snapshot");
        steps.add(ClusterTask.START_CONTROL_PLANE, "version " + wanted.kubernetesVersion());
        steps.add(ClusterTask.AWAIT_ROLLOUT, "of every replica");
        steps.add(ClusterTask.BOOTSTRAP, "the snapshot may be without them");
        steps.add(ClusterTask.AWAIT_READY, "of the whole control plane");
        if (!wanted.addons().manifests().isEmpty()) {
            steps.add(ClusterTask.APPLY_MANIFESTS, "the snapshot may be without them");
        }
    }
}
