package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.AdoptionStage;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.plan.Obstacles;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Checks the requests of an adoption, and records them as its stage. */
record ClusterAdoption(TenantCache cache, UnderCluster cluster, AdoptionPlanning planning) implements TenantAdoption {

    @Override
    public Plan plan(TenantControlPlane written) {
        Found found = new Observation(cache, cluster).find();
        return OpenAdoption.of(found)
                .map(open -> again(written, open))
                .orElseGet(() -> planning.toStart(written, found))
                .plan();
    }

    /** A hand-back can be reversed, as it has to be if Kamaji's pods do not start. */
    private PlannedWork again(TenantControlPlane written, OpenAdoption open) {
        if (open.own().object().isDeleting()) {
            throw OpenAdoption.unfinished(open.own(), AdoptionStage.RETURNING).asException();
        }
        return open.stage() == AdoptionStage.RETURNING
                ? planning.toAdopt(PlanKind.APPLY, written, open)
                : planning.toApply(PlanKind.APPLY, written, open);
    }

    @Override
    public void start(TenantControlPlane written) {
        Plan plan = plan(written);
        Obstacles.requireNone(plan.obstacles());
        Optional<OwnObject> planned = cache.resource().known();
        if (planned.isPresent()) {
            edit(planned.get(), own -> {
                ClusterObject described =
                        OwnObject.with(own, new OwnObject(own).record().withSpec(plan.wanted()));
                return AdoptionStage.of(own).equals(Optional.of(AdoptionStage.RETURNING))
                        ? AdoptionStage.ADOPTING.on(described)
                        : described;
            });
            return;
        }
        TenantRecord record =
                TenantRecord.planned(plan.wanted(), Optional.empty()).asServed();
        try (Lease lease = acquire()) {
            cluster.objects().create(lease, AdoptionStage.ADOPTING.on(OwnObject.fresh(cluster.namespace(), record)));
        }
    }

    @Override
    public Plan planConfirm() {
        return planning.toConfirm(requireOpen()).plan();
    }

    @Override
    public void confirm() {
        OpenAdoption open = requireOpen();
        Obstacles.requireNone(planning.toConfirm(open).plan().obstacles());
        edit(open.own(), AdoptionStage.CONFIRMED::on);
    }

    @Override
    public void handBack() {
        OpenAdoption open = requireOpen();
        Obstacles.requireNone(planning.toHandBack(open).plan().obstacles());
        edit(open.own(), AdoptionStage.RETURNING::on);
    }

    /** Of two requests at the same time, only one is recorded. */
    private void edit(OwnObject planned, UnaryOperator<ClusterObject> change) {
        try (Lease lease = acquire()) {
            cache.resource().edit(lease, own -> {
                if (!AdoptionStage.of(own).equals(AdoptionStage.of(planned.object()))
                        || own.isDeleting() != planned.object().isDeleting()) {
                    throw new ApprovedSpec(cache.resource(), planned.spec()).changed();
                }
                return change.apply(own);
            });
        }
    }

    private OpenAdoption requireOpen() {
        return OpenAdoption.of(new Observation(cache, cluster).find())
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "tenant \"" + cache.names().tenant() + "\" has no open adoption",
                        "nothing is left to confirm or to hand back"));
    }

    /** Not the tenant's Lease, which an operation may hold. */
    private Lease acquire() {
        return cluster.acquire(cache.names().adoption());
    }
}
