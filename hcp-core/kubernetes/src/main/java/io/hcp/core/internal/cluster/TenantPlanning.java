package io.hcp.core.internal.cluster;

import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.adoption.Adopter;
import io.hcp.core.internal.cluster.adoption.AdoptionStage;
import io.hcp.core.internal.cluster.adoption.OpenAdoption;
import io.hcp.core.internal.cluster.deletion.DeletionPlanner;
import io.hcp.core.internal.cluster.hibernation.HibernationPlanner;
import io.hcp.core.internal.cluster.move.MoveObserver;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.provisioning.Provisioner;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges.DataMove;
import io.hcp.core.internal.cluster.provisioning.SpecResolver;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rotation.RotationPlanner;
import io.hcp.core.internal.cluster.rotation.RotationState;
import io.hcp.core.internal.cluster.state.LastSpec;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.upgrade.UpgradeObserver;
import io.hcp.core.internal.plan.StepTitles;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads a tenant's objects, and delegates each request (apply, reconcile or delete) to the responsible planner. */
record TenantPlanning(
        TenantResourceClient resource,
        TenantReader reader,
        SpecResolver resolver,
        Provisioner provisioner,
        RotationPlanner rotation,
        UpgradeObserver upgrade,
        MoveObserver move,
        HibernationPlanner hibernation,
        DeletionPlanner deletion,
        Adopter adopter) {
    ClusterPlan toApply(Function<Optional<TenantControlPlane>, TenantControlPlane> desired) {
        StoredTenant stored = inspected(reader.read());
        return toSpec(PlanKind.APPLY, desired.apply(stored.resource().map(TenantResource::desiredSpec)), stored);
    }

    /** Checks the datastore if the tenant has withdrawn keys, and reads the tenant again if that has corrected it. */
    private StoredTenant inspected(StoredTenant read) {
        return provisioner.data().inspect() ? reader.read() : read;
    }

    private ClusterPlan toSpec(PlanKind kind, TenantControlPlane submitted, StoredTenant stored) {
        return OpenAdoption.of(stored)
                .map(open -> adopter.toApply(kind, withoutMove(submitted), open))
                .orElseGet(() -> {
                    TenantControlPlane spec = resolve(kind, submitted, stored);
                    RequestedChanges others = requested(kind, spec, stored);
                    return provisioner.plan(
                            kind, spec, stored, others.withMove(move.pending(kind, spec, stored, others)));
                });
    }

    private TenantControlPlane resolve(PlanKind kind, TenantControlPlane submitted, StoredTenant stored) {
        return editedSpec(kind, stored)
                .map(written -> resolver.resolveEdited(written, submitted, stored))
                .orElseGet(() -> resolver.resolve(submitted, stored));
    }

    /** Kamaji needs its datastore for a hand-back. */
    private static TenantControlPlane withoutMove(TenantControlPlane adopted) {
        adopted.dataStore().moveFrom().ifPresent(source -> {
            throw new InvalidSpecException(Problem.of(
                    "MoveDuringAdoption",
                    "spec.dataStore.moveFrom",
                    source,
                    "set spec.dataStore back, and confirm the adoption from Kamaji first"));
        });
        return adopted;
    }

    /** Plans a reconcile of the stored spec that has {@code instead} in place of its move. */
    private ClusterPlan toStay(StoredTenant stored, DataMove instead) {
        TenantControlPlane spec = resolve(
                PlanKind.RECONCILE,
                stored.resource().orElseGet(resource::require).desiredSpec(),
                stored);
        return provisioner.plan(
                PlanKind.RECONCILE,
                spec,
                stored,
                requested(PlanKind.RECONCILE, spec, stored).withMove(instead));
    }

    /** Returns the custom resource's spec without the assigned values, if a reconcile has yet to apply that spec. */
    private Optional<TenantControlPlane> editedSpec(PlanKind kind, StoredTenant stored) {
        return stored.resource()
                .map(TenantResource::object)
                .filter(merged ->
                        kind == PlanKind.RECONCILE && resource.refusal().isEmpty())
                .filter(merged -> !LastSpec.of(merged).equals(Optional.of(merged.object("spec"))))
                .flatMap(merged -> resource.seen().filter(written -> written.generation() == merged.generation()))
                .flatMap(AssignedFields::writtenSpec);
    }

    /**
     * Returns the key rotation, the upgrade and the change of hibernation for a plan. Only a reconcile continues a rotation; an
     * apply does not.
     */
    private RequestedChanges requested(PlanKind kind, TenantControlPlane spec, StoredTenant stored) {
        RequestedChanges changes = (kind == PlanKind.APPLY ? RequestedChanges.NONE : rotation.pending(stored))
                .withUpgrade(upgrade.pending(kind, stored.located(spec), stored));
        return changes.withSleep(hibernation.pending(spec, stored, changes));
    }

    ClusterPlan toReconcile(StoredTenant stored) {
        TenantResource tenant = stored.resource().orElseGet(resource::require);
        if (resource.refusal().isPresent() && !isSafeFallback(tenant, stored)) {
            // A plan for the last accepted spec has run into a newer data record, and is being made again.
            resource.useWrittenSpec();
            return toReconcile(reader.read());
        }
        boolean deleting = tenant.object().isDeleting();
        return OpenAdoption.of(stored)
                .map(open -> open.stage() == AdoptionStage.ADOPTED && !deleting
                        ? toSpec(PlanKind.RECONCILE, tenant.desiredSpec(), stored)
                        : adopter.toReconcile(open))
                .orElseGet(() -> deleting ? toDelete() : toStoredSpec(inspected(stored)));
    }

    private ClusterPlan toStoredSpec(StoredTenant stored) {
        return toSpec(
                PlanKind.RECONCILE,
                stored.resource().orElseGet(resource::require).desiredSpec(),
                stored);
    }
    /** Returns the plan that a reconcile would execute if the key rotation {@code state} were started. */
    Plan withRotation(StoredTenant stored, RotationState state) {
        TenantControlPlane spec = stored.resource().orElseGet(resource::require).spec();
        return provisioner
                .planAccepted(
                        spec,
                        stored,
                        rotation.of(state)
                                .withUpgrade(upgrade.pending(PlanKind.RECONCILE, spec, stored))
                                .withSleep(hibernation.awake(stored)))
                .plan();
    }
    /**
     * Plans a reconcile with the spec that {@link FallbackPlanning} has chosen. At this point
     * {@link TenantResourceClient} returns that spec in place of the stored one.
     *
     * @param adjust changes the pending rotation and upgrade
     * @return empty if the spec has been edited meanwhile, or if the plan would be blocked or would contain only steps
     *     that wait
     */
    Optional<ClusterPlan> toFallbackSpec(UnaryOperator<RequestedChanges> adjust) {
        StoredTenant stored = reader.read();
        // An edit ends the fallback, so the read may have returned a spec that was never validated.
        return stored.resource()
                .filter(tenant -> resource.refusal().isPresent() && isSafeFallback(tenant, stored))
                .filter(tenant -> OpenAdoption.of(stored).stream()
                        .allMatch(open -> open.stage() == AdoptionStage.ADOPTED
                                && open.lacksKeys().isEmpty()))
                .map(tenant -> provisioner.planAccepted(
                        tenant.desiredSpec(),
                        stored,
                        adjust.apply(requested(PlanKind.RECONCILE, tenant.spec(), stored))))
                .filter(planned -> planned.plan().obstacles().isEmpty())
                .filter(planned -> planned.plan().steps().stream()
                        .anyMatch(step -> !step.id().equals(StepIds.AWAIT_ROLLOUT)
                                && !step.id().equals(StepTitles.AWAIT_READY)));
    }

    private boolean isSafeFallback(TenantResource lastAccepted, StoredTenant stored) {
        TenantControlPlane spec = lastAccepted.spec();
        boolean dropsMembers = spec.dataStore().name().isEmpty() && stored.hasMoreMembers(spec);
        return DataLocation.isInSpec(lastAccepted.object()) && !dropsMembers && !dropsEncryption(lastAccepted);
    }

    /**
     * Returns whether the last accepted spec lacks the KMS plugin that the data needs, or would stop encrypting a
     * resource that the rejected spec still lists. This happens if the status, which stores the last accepted spec,
     * comes from a backup.
     */
    private boolean dropsEncryption(TenantResource lastAccepted) {
        TenantControlPlane spec = lastAccepted.spec();
        EncryptionState data = lastAccepted.record().encryption();
        List<String> kept = spec.kubernetes()
                .encryptionAtRest()
                .map(EncryptionState::resourcesOf)
                .orElse(List.of());
        return (data.usesKms() && spec.controlPlane().kmsPlugin().isEmpty())
                || resource.seen().stream()
                        .filter(written -> written.object("spec", "kubernetes").containsKey("encryptionAtRest"))
                        .flatMap(written -> new TenantResource(written).resourcesToEncrypt().stream())
                        .anyMatch(name -> data.resources().contains(name) && !kept.contains(name));
    }

    /** Returns the plan that rolls an upgrade or a move back, if this plan has failed in the middle of one. */
    Optional<ClusterPlan> toRollBack(Plan failed, HcpException failure) {
        return upgrade.planner().needsRollback(failed)
                ? Optional.of(toReconcile(reader.read()))
                : move.afterFailure(failed, failure, resource::read).map(report -> toStay(reader.read(), report));
    }

    ClusterPlan toDelete() {
        StoredTenant stored = reader.readToDelete();
        if (OpenAdoption.stage(stored.resource(), stored.secrets()).isEmpty()) {
            return new ClusterPlan(deletion.plan(stored));
        }
        // A preview holds no lease, so the adoption can end between the two reads.
        StoredTenant complete = reader.read();
        return OpenAdoption.of(complete)
                .map(adopter::toHandBack)
                .orElseGet(() -> new ClusterPlan(deletion.plan(complete)));
    }
}
