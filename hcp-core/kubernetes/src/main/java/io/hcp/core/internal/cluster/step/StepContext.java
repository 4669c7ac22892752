package io.hcp.core.internal.cluster.step;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.cluster.state.ServerSideApply;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.AssignedEndpoint;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.step.StepPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The lease and the plan under which a step runs. A user can edit the spec at any time, so every access to the
 * stored spec checks that it is still the planned one, and throws with kind {@code CONFLICT} otherwise.
 */
public final class StepContext {
    private final Factory tenant;
    private final Lease lease;
    private final StepPlan<ClusterStep> plan;
    private final Optional<KubernetesVersion> version;
    private final Placement placement;

    /**
     * The datastores of a step in a plan whose spec has {@code moveFrom}.
     *
     * @param current where the data must be while the step runs
     * @param rendered the datastore for which the step reads and renders the spec, if that is another one
     */
    private record Placement(Optional<String> current, Optional<String> rendered) {
        static final Placement AS_IN_SPEC = new Placement(Optional.empty(), Optional.empty());
    }

    /** Creates the step contexts for one tenant. */
    public static final class Factory {
        private final TenantResourceClient resource;
        private final TenantRenderer renderer;
        private final ServerSideApply applier;
        private final ClusterJournal journal;
        private final List<WriteGuard> guards;

        public Factory(
                TenantResourceClient resource,
                TenantRenderer renderer,
                ServerSideApply applier,
                ClusterJournal journal,
                List<WriteGuard> guards) {
            this.guards = List.copyOf(guards);
            this.resource = resource;
            this.renderer = renderer;
            this.applier = applier;
            this.journal = journal;
        }

        public StepContext create(Lease lease, StepPlan<ClusterStep> plan) {
            return new StepContext(this, lease, plan, Optional.empty(), Placement.AS_IN_SPEC);
        }
    }

    private StepContext(
            Factory tenant,
            Lease lease,
            StepPlan<ClusterStep> plan,
            Optional<KubernetesVersion> version,
            Placement placement) {
        this.version = version;
        this.placement = placement;
        this.tenant = tenant;
        this.lease = lease;
        this.plan = plan;
    }
    /**
     * Returns a context that reads and renders the spec with another Kubernetes version. The stored spec may have that
     * version or the planned one, and {@link #editRecord} does not change it.
     */
    public StepContext at(KubernetesVersion other) {
        return new StepContext(tenant, lease, plan, Optional.of(other), placement);
    }

    /** Returns a context that expects the tenant's data in this datastore. */
    StepContext in(String store) {
        return new StepContext(tenant, lease, plan, version, new Placement(Optional.of(store), Optional.empty()));
    }

    /** Returns a context that reads and renders the spec as it will be after the planned move. */
    public StepContext afterMove() {
        Placement target = new Placement(placement.current(), Optional.of(Stores.of(desiredSpec())));
        return new StepContext(tenant, lease, plan, version, target);
    }

    public Lease lease() {
        return lease;
    }

    public StepPlan<ClusterStep> plan() {
        return plan;
    }

    public boolean isPlanned(String stepId) {
        return plan.has(stepId);
    }
    /** Returns the spec as planned, without the fields that steps have assigned since, such as the address. */
    public TenantControlPlane plannedSpec() {
        return placement.current().map(store -> Stores.at(desiredSpec(), store)).orElseGet(this::desiredSpec);
    }

    /** Like {@link #plannedSpec}, but with the {@code dataStore} that the user asks for. */
    public TenantControlPlane desiredSpec() {
        return plan.plan().wanted();
    }
    /** Returns the stored spec. */
    public TenantControlPlane spec() {
        return record().spec();
    }
    /** Returns the tenant's stored spec and state. */
    public TenantRecord record() {
        return view(tenant.resource.record());
    }

    public void editRecord(UnaryOperator<TenantRecord> change) {
        tenant.resource.editRecord(lease, stored -> {
            TenantRecord changed = change.apply(view(stored));
            return version.isPresent() || placement.rendered().isPresent() ? changed.withSpec(stored.spec()) : changed;
        });
    }

    /** Throws if the cached custom resource has another spec than the plan. */
    public void requireSpecAsPlanned() {
        requireAsPlanned(tenant.resource.record());
    }

    private void requireAsPlanned(TenantRecord stored) {
        if (!AssignedEndpoint.isSame(stored.spec(), expectedSpec(stored))) {
            throw changedMeanwhile();
        }
    }

    private TenantRecord view(TenantRecord stored) {
        requireAsPlanned(stored);
        TenantControlPlane spec = placement
                .rendered()
                .map(store -> stored.spec()
                        .withDataStore(Stores.at(desiredSpec(), store).dataStore()))
                .orElse(stored.spec());
        return stored.withSpec(
                version.map(other -> RunningVersion.specAt(spec, other)).orElse(spec));
    }

    private TenantControlPlane expectedSpec(TenantRecord stored) {
        return version.filter(stored.spec().kubernetesVersion()::equals)
                .map(plannedSpec()::withKubernetesVersion)
                .orElse(plannedSpec());
    }
    /** Returns the error to throw if the tenant was changed concurrently. The engine reacts by making a new plan. */
    public HcpException changedMeanwhile() {
        return tenant.resource.changedMeanwhile();
    }
    /**
     * Returns the tenant's state from which the next rollout is rendered. If the plan introduces a new encryption key,
     * the returned state uses that key only for decryption, so that all replicas know the key before any encrypts with
     * it.
     */
    public TenantRecord nextRollout() {
        return isPlanned(StepIds.SHARE_KEY) ? tenant.renderer.withKeyForReading(record()) : record();
    }
    /** Returns the tenant's Kubernetes objects as typed models, rendered from the stored spec. */
    public TenantObjects objects() {
        return objects(spec());
    }

    public TenantObjects objects(TenantControlPlane spec) {
        return tenant.renderer.objects(record().withSpec(spec));
    }
    /** Returns the Kubernetes objects to apply, rendered from the tenant's stored spec and state. */
    public DesiredObjects desired() {
        return desired(record());
    }

    public DesiredObjects desired(TenantRecord record) {
        return tenant.renderer.desired(record);
    }

    @CanIgnoreReturnValue
    public ClusterObject apply(ClusterObject fields) {
        tenant.guards.forEach(guard -> guard.beforeWrite(this, fields));
        return tenant.applier.apply(lease, fields);
    }

    /** Like {@link #apply}, and returns whether the stored object has changed. */
    public boolean repair(ClusterObject fields) {
        tenant.guards.forEach(guard -> guard.beforeWrite(this, fields));
        return tenant.applier.repair(lease, fields);
    }

    @CanIgnoreReturnValue
    public ClusterObject apply(HasMetadata typed) {
        return apply(Models.tree(typed));
    }
    /** Applies objects in their order, and returns their ids. */
    @CanIgnoreReturnValue
    public String applyAll(List<ClusterObject> objects) {
        objects.forEach(this::apply);
        return objects.stream().map(ClusterObject::id).collect(Collectors.joining(", "));
    }

    /** Reports to the journal which spec the operation applies. */
    public void announceSpec() {
        tenant.journal.executing(
                version.isPresent()
                        ? expectedSpec(tenant.resource.record())
                                .withDataStore(desiredSpec().dataStore())
                        : desiredSpec());
    }
}
