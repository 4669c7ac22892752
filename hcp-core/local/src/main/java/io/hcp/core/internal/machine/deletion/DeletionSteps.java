package io.hcp.core.internal.machine.deletion;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.snapshot.MachineSnapshots;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.machine.step.StepContext;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.Optional;

/** The steps that remove or retain a tenant's data. */
public record DeletionSteps(
        Machine machine, TenantGateways gateways, RecordEditor records, MachineSnapshots snapshots) {
    LocalStep takeLastSnapshot() {
        return LocalStep.of(StepTitles.SNAPSHOT, Duration.ofSeconds(10), context -> snapshots.takeLast());
    }

    LocalStep markDeleting(ObservedMachineTenant observed) {
        return LocalStep.of(StepTitles.MARK_DELETING, Duration.ofMillis(100), context -> {
                    records.edit(context.lease(), TenantRecord::asDeleting);
                    TenantRecord tenant = records.require();
                    if (tenant.retainsData() && !observed.retainsData()) {
                        requireNothingToRetain(tenant);
                    }
                    return "deletion policy "
                            + tenant.spec().lifecycle().deletionPolicy().orElse(DeletionPolicy.DELETE);
                })
                .withIrreversible(observed.retainsData() ? Optional.empty() : Optional.of(Irreversible.DELETION));
    }

    /**
     * Forces a new plan if files exist that the planner did not see. A shared datastore need not be asked: a tenant
     * has its CAs before it stores anything there.
     */
    private void requireNothingToRetain(TenantRecord tenant) {
        if (gateways.certificates().exist() || gateways.storage().hasDatastore()) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "tenant \"%s\" has files to retain that were not seen when its deletion was planned"
                            .formatted(tenant.spec().name()),
                    "retry the deletion");
        }
    }

    /** Revokes all access to the tenant's part of a shared datastore. */
    LocalStep exclude() {
        return LocalStep.of(
                StepTitles.EXCLUDE,
                Duration.ofMillis(500),
                context -> part(context).exclude());
    }

    /** Removes the tenant's part of a shared datastore. */
    LocalStep wipe() {
        return LocalStep.of(
                        StepTitles.WIPE,
                        Duration.ofMillis(500),
                        context -> part(context).wipe())
                .withIrreversible(Optional.of(Irreversible.STORED_OBJECTS));
    }

    /** Moves the tenant's files to a directory that is named after its id. */
    LocalStep retainData() {
        return LocalStep.of(StepTitles.RETAIN, Duration.ofMillis(100), context -> {
            String id = context.desired().tenantId().orElseThrow();
            gateways.storage().retain(context.lease(), id, expectedRecord(context));
            return "apply the tenant with tenantId " + id + " to recover its data";
        });
    }

    LocalStep removeData() {
        return LocalStep.of("remove data", Duration.ofMillis(500), context -> {
                    gateways.storage().remove(context.lease(), expectedRecord(context));
                    return "all files removed";
                })
                .withIrreversible(Optional.of(Irreversible.WHOLE_TENANT));
    }

    /**
     * Returns the spec and state that must still be stored when the tenant's data is moved or removed. This last check
     * is needed because the plan may be outdated, and earlier steps do not always detect that.
     */
    private static Optional<TenantRecord> expectedRecord(StepContext context) {
        return context.from().map(TenantRecord::asDeleting);
    }

    private StorePart part(StepContext context) {
        return StorePart.of(machine.dataStores(), context.desired()).orElseThrow();
    }
}
