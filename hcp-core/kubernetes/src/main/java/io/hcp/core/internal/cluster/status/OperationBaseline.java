package io.hcp.core.internal.cluster.status;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.ReconciledSpec;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.LastSpec;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.AssignedEndpoint;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The state of a tenant when an operation began, and the spec that the operation applies. Both are kept because a user
 * may edit the custom resource before the status is written.
 *
 * @param served whether the status said that the tenant was ready
 * @param generation the generation that the operation was planned from; 0 if there was no custom resource
 * @param desired the spec being applied; empty if the tenant cannot be reconciled
 * @param storedSpec the stored form of {@code desired}; empty until it is stored
 * @param refusal why the spec in the custom resource was rejected, if the last valid spec is applied instead
 */
public record OperationBaseline(
        boolean served,
        long generation,
        Optional<TenantControlPlane> desired,
        Optional<Map<String, Object>> storedSpec,
        Optional<Finding> refusal) {
    public static final OperationBaseline NONE =
            new OperationBaseline(false, 0, Optional.empty(), Optional.empty(), Optional.empty());

    static OperationBaseline of(Optional<TenantResource> found) {
        return found.map(TenantResource::object)
                .map(object -> new OperationBaseline(
                        new StatusView(object).isReady(),
                        object.generation(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()))
                .orElse(NONE);
    }

    /**
     * Returns a copy in which {@code tenantSpec} is the spec being applied. The custom resource {@code present} may
     * have a different spec.
     */
    OperationBaseline executing(
            TenantControlPlane tenantSpec, Optional<Finding> instead, Optional<ClusterObject> present) {
        Optional<Map<String, Object>> known = storedSpec.filter(before -> desired.equals(Optional.of(tenantSpec)));
        // Skip parsing if the spec is unchanged. Every step calls this method, and few steps change the spec.
        Optional<Map<String, Object>> spec = present.filter(object -> !known.equals(Optional.of(object.object("spec"))))
                .filter(object -> describes(object, tenantSpec))
                .map(object -> object.object("spec"))
                .or(() -> known);
        return new OperationBaseline(served, generation, Optional.of(tenantSpec), spec, instead);
    }

    /** Returns a copy with the readiness and generation of this custom resource, and the same spec being applied. */
    OperationBaseline from(Optional<TenantResource> found) {
        OperationBaseline now = of(found);
        return new OperationBaseline(now.served, now.generation, desired, storedSpec, refusal);
    }

    /** Returns why the object's spec was refused; empty if it was not, or if it has been edited since. */
    Optional<Finding> refusalOf(ClusterObject object) {
        return refusal.filter(finding -> generation == object.generation());
    }

    /** Adds the spec that was applied last to a status that is about to be written. */
    public void recordSpec(Map<String, Object> status, ClusterObject before, OperationReport operation) {
        Optional<Map<String, Object>> spec =
                executes(before) ? Optional.of(before.object("spec")) : storedSpec.or(() -> LastSpec.of(before));
        spec.map(known -> new ReconciledSpec(operation.id(), known, readyControlPlane(before, known, operation)))
                .ifPresentOrElse(
                        note -> status.put(ReconciledSpec.FIELD, note.text()),
                        () -> status.remove(ReconciledSpec.FIELD));
    }

    /** Returns the {@code spec.controlPlane} with which the tenant was last ready, unless {@code spec} has it. */
    private static Optional<Map<String, Object>> readyControlPlane(
            ClusterObject before, Map<String, Object> spec, OperationReport operation) {
        if (hasBecomeReady(operation) || !new TenantResource(before).isBootstrapped()) {
            return Optional.empty();
        }
        UnaryOperator<Map<String, Object>> controlPlane =
                tree -> new ClusterObject(Kind.TENANT, tree).object("controlPlane");
        return LastSpec.withLastReadyControlPlane(before)
                .or(() -> LastSpec.of(before))
                .map(controlPlane)
                .filter(ready -> !ready.equals(controlPlane.apply(spec)));
    }

    private static boolean hasBecomeReady(OperationReport operation) {
        return operation.state() == OperationState.DONE
                || operation.steps().stream()
                        .anyMatch(step -> step.id().equals(StepTitles.AWAIT_READY) && step.state() == StepState.DONE);
    }

    /** Whether the operation applies the object's spec. */
    boolean executes(ClusterObject object) {
        return desired.isPresent() && isAbout(object);
    }

    /** Returns the latest generation that was applied or refused; 0 if none is known. */
    long observed(ClusterObject object) {
        return isAbout(object) || refusalOf(object).isPresent() ? object.generation() : object.observedGeneration();
    }

    /**
     * Returns whether the custom resource still has the spec that the operation applies. If the operation applies no
     * spec because it rejected the tenant, compares {@code metadata.generation} instead.
     */
    boolean isAbout(ClusterObject object) {
        return desired.map(spec -> describes(object, spec)).orElse(generation == object.generation());
    }

    private static boolean describes(ClusterObject object, TenantControlPlane spec) {
        try {
            return AssignedEndpoint.isSame(new TenantResource(object).desiredSpec(), spec);
        } catch (HcpException unreadable) {
            return false;
        }
    }
}
