package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UserMetadata;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Handles requests to start, confirm or undo the adoption of a tenant from Kamaji. Each request is validated, and then
 * stored on the tenant's custom resource as an {@link AdoptionStage}.
 */
public record ClusterAdoption(UnderCluster cluster, TenantResourceClient resource, TenantReader reader, Adopter adopter)
        implements TenantAdoption {
    @Override
    public Plan plan(TenantControlPlane submitted) {
        StoredTenant stored = reader.read();
        return OpenAdoption.of(stored)
                .map(open -> again(submitted, open))
                .orElseGet(() -> adopter.toStart(submitted, stored))
                .plan();
    }
    /**
     * Plans a repeated start request for a tenant whose adoption is not finished. If the tenant is being handed back to
     * Kamaji, the request reverses the hand-back. Users need this if Kamaji's pods fail to start.
     */
    private ClusterPlan again(TenantControlPlane submitted, OpenAdoption open) {
        if (open.resource().object().isDeleting()) {
            throw OpenAdoption.unfinished(open.resource(), AdoptionStage.RETURNING)
                    .asException();
        }
        return open.stage() == AdoptionStage.RETURNING
                ? adopter.toResume(PlanKind.APPLY, submitted, open)
                : adopter.toApply(PlanKind.APPLY, submitted, open);
    }

    @Override
    public void start(TenantControlPlane submitted) {
        Plan plan = plan(submitted);
        Blockers.requireNone(plan.obstacles());
        Optional<TenantResource> planned = resource.known();
        if (planned.isPresent()) {
            edit(planned.get(), object -> {
                TenantRecord stored = new TenantResource(object).record();
                ClusterObject updated = TenantResource.with(
                        UserMetadata.write(object, TenantMetadata.merge(submitted, Optional.of(stored.spec()))),
                        stored.withSpec(plan.wanted()));
                return AdoptionStage.of(object).equals(Optional.of(AdoptionStage.RETURNING))
                        ? AdoptionStage.ADOPTING.on(updated)
                        : updated;
            });
            return;
        }
        TenantRecord record =
                TenantRecord.planned(plan.wanted(), Optional.empty()).asServed();
        try (Lease lease = acquire()) {
            cluster.objects()
                    .create(lease, AdoptionStage.ADOPTING.on(TenantResource.fresh(cluster.namespace(), record)));
        }
    }

    @Override
    public Plan planConfirm() {
        return adopter.toConfirm(requireOpen()).plan();
    }

    @Override
    public void confirm() {
        OpenAdoption open = requireOpen();
        Blockers.requireNone(adopter.toConfirm(open).plan().obstacles());
        edit(open.resource(), AdoptionStage.CONFIRMED::on);
    }

    @Override
    public void handBack() {
        OpenAdoption open = requireOpen();
        Blockers.requireNone(adopter.toHandBack(open).plan().obstacles());
        edit(open.resource(), AdoptionStage.RETURNING::on);
    }
    /**
     * Edits the custom resource, and throws if its adoption stage has changed since planning. So only one of two
     * concurrent requests takes effect.
     */
    private void edit(TenantResource planned, UnaryOperator<ClusterObject> change) {
        try (Lease lease = acquire()) {
            resource.edit(lease, object -> {
                if (!AdoptionStage.of(object).equals(AdoptionStage.of(planned.object()))
                        || object.isDeleting() != planned.object().isDeleting()) {
                    throw resource.changedMeanwhile();
                }
                return change.apply(object);
            });
        }
    }

    private OpenAdoption requireOpen() {
        return OpenAdoption.of(reader.read())
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "tenant \"" + reader.names().tenant() + "\" has no adoption in progress",
                        "check the tenant's name; a finished adoption cannot be confirmed or handed back"));
    }
    /**
     * Acquires a Lease that guards only adoption requests. The tenant's main Lease cannot be used, because a running
     * operation may hold it.
     */
    private Lease acquire() {
        return cluster.acquire(reader.names().adoption());
    }
}
