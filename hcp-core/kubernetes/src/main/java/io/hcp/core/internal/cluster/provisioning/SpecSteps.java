package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UserMetadata;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.state.AdmittedDrift;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.RetentionMarker;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.AssignedEndpoint;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The plan steps that store the spec and the render revision (the version of the rendering rules) in the tenant's
 * custom resource.
 */
public record SpecSteps(
        UnderCluster cluster,
        TenantResourceClient resource,
        ObjectCache cache,
        AdmittedDrift drift,
        ClusterDataStores stores) {

    private static final Pattern NEWER_FIELDS = Pattern.compile(
            "\\.(hibernated|awakeHours|sharesAddress|gateway|ownRoutes|highAvailability|performanceProfile|rebalance|env|externalTrafficPolicy|authorization|ipFamilies|allocateNodeCidrs|(coreDNS|kubeProxy|metricsServer)\\.tolerations|addons\\.imagePullSecrets)\\b");

    void plan(ClusterPlanBuilder plan) {
        plan.add(record(plan), reasonToRecord(plan));
        plan.add(adoptRevision(), reasonToAdoptRevision(plan));
    }

    private static Optional<String> reasonToRecord(ClusterPlanBuilder plan) {
        ObservedClusterTenant observed = plan.observed();
        if (observed.record().isPresent() && observed.retained().isPresent()) {
            return Optional.of("the retained tenant is brought back");
        }
        return plan.reasons()
                .toRecord()
                .or(() -> Optional.of("the spec changed").filter(any -> plan.changesDataStore()))
                .or(() -> observed.whole() ? Optional.empty() : Optional.of("the tenant's stored state is incomplete"));
    }

    private static Optional<String> reasonToAdoptRevision(ClusterPlanBuilder plan) {
        return plan.desired()
                .map(DesiredObjects::revision)
                .filter(revision -> plan.observed()
                        .record()
                        .filter(record -> record.renderRevision() < revision)
                        .isPresent())
                .map(revision -> "revision " + revision
                        + (ClientEndpoint.isNameChosen(plan.spec().networkProfile(), revision)
                                ? ", which supports a hostname set in the spec"
                                : ", because the affected pods restart anyway"));
    }
    /**
     * Returns the step that stores the spec in the custom resource, and adds the tenant's finalizer to its shared
     * DataStore, if it has one.
     *
     * <p>The order matters. A tenant that is recreated from kept data gets the finalizer before the annotation that
     * marks the kept data is removed. A new tenant gets the finalizer only after its tenant ID is stored.
     */
    public ClusterStep record(ClusterPlanBuilder plan) {
        Optional<DataStoreProfile> before = plan.storedSpec().map(TenantControlPlane::dataStore);
        AtomicBoolean attempted = new AtomicBoolean();
        return ClusterStep.of(StepTitles.RECORD, Duration.ofMillis(100), context -> {
            boolean isRetry = attempted.getAndSet(true);
            Lease lease = context.lease();
            if (retentionNote().isPresent()) {
                stores.tenants().enter(lease, context.plannedSpec());
            }
            if (resource.present().isEmpty()) {
                if (context.plan().from().isPresent() && retentionNote().isEmpty()) {
                    throw context.changedMeanwhile(); // The tenant was deleted after the plan was made.
                }
                cache.createTenant(
                        lease,
                        firstRecord(context.plannedSpec(), context.plan().from()),
                        context.desiredSpec().dataStore());
            } else {
                resource.edit(lease, object -> {
                    if (!isRetry) {
                        requireUnchanged(context, object);
                    }
                    requireSameMove(context, object, before);
                    return DataLocation.withRequest(updated(context, object), context.desiredSpec());
                });
            }
            requireStored(context.plannedSpec());
            stores.tenants().enter(lease, context.plannedSpec());
            removeRetentionNote(lease);
            return "in " + cluster.name();
        });
    }

    /** Throws if an older CRD has dropped a field. The default profile may be dropped: the tenant then has none. */
    private void requireStored(TenantControlPlane planned) {
        Changes.between(resource.known().map(TenantResource::spec), planned).stream()
                .filter(change -> change.before().isEmpty()
                        && NEWER_FIELDS.matcher(change.path()).find())
                .filter(change -> !change.path().endsWith("performanceProfile")
                        || PodTopology.performance(planned.controlPlane()) != PerformanceProfile.STANDARD)
                .findFirst()
                .ifPresent(change -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "the custom resource of tenant \"%s\" cannot store %s"
                                    .formatted(planned.name(), change.path()),
                            "call install() with this version of the library to update the CRDs");
                });
    }

    private static TenantRecord firstRecord(TenantControlPlane spec, Optional<TenantRecord> retained) {
        return retained.map(record -> record.withSpec(spec))
                .orElseGet(() -> TenantRecord.planned(spec, Optional.empty())
                        .withEncryption(EncryptionState.NONE)
                        .withSpec(AssignedEndpoint.beforeExposure(spec, Optional.empty()))
                        .asServed());
    }

    /**
     * Throws if another client has changed the spec since the plan of an apply was made, even to the planned spec. Two
     * updates that increment one value would otherwise both succeed with the same result.
     */
    private void requireUnchanged(StepContext context, ClusterObject object) {
        TenantControlPlane stored =
                new TenantResource(object).record(cache.caSecret()).spec();
        if (context.plan().plan().kind() == PlanKind.APPLY
                && retentionNote().isEmpty()
                && context.plan()
                        .from()
                        .filter(from -> !from.spec().equals(stored))
                        .isPresent()) {
            throw context.changedMeanwhile();
        }
    }

    /** Throws if another client has requested, cancelled or confirmed a move since the plan was made. */
    private static void requireSameMove(StepContext context, ClusterObject object, Optional<DataStoreProfile> before) {
        DataStoreProfile stored = new TenantResource(object).desiredSpec().dataStore();
        if (DataLocation.isTracked(object)
                && !before.equals(Optional.of(stored))
                && !context.desiredSpec().dataStore().equals(stored)) {
            throw context.changedMeanwhile();
        }
    }

    private ClusterObject updated(StepContext context, ClusterObject object) {
        TenantResource tenant = new TenantResource(object);
        TenantRecord stored = tenant.record(cache.caSecret());
        boolean alreadyStored = AssignedEndpoint.isSame(stored.spec(), context.plannedSpec())
                && TenantMetadata.isSame(stored.spec(), context.plannedSpec());
        if (!Optional.of(stored).equals(context.plan().from()) && !alreadyStored) {
            throw context.changedMeanwhile();
        }
        return TenantResource.with(
                UserMetadata.write(object, context.plannedSpec()),
                stored.withSpec(AssignedEndpoint.beforeExposure(context.plannedSpec(), Optional.of(tenant.spec()))));
    }

    private Optional<ClusterObject> retentionNote() {
        return cache.caSecret()
                .filter(secret -> secret.annotation(TenantResource.RETAINED_ID).isPresent());
    }
    /**
     * Removes the annotations in which the CA Secret preserved a deleted tenant's spec and state. They are obsolete
     * once the recreated custom resource holds that state again.
     */
    public void removeRetentionNote(Lease lease) {
        RetentionMarker.delete(lease, cache);
        retentionNote().ifPresent(secret -> cache.update(lease, TenantResource.returned(secret)));
    }

    /** Returns the step that moves the tenant to the newest render revision that restarts no additional pods. */
    private ClusterStep adoptRevision() {
        return adoptRevision(workload -> drift.isExchanged(workload, cache.get(workload.id())));
    }

    ClusterStep adoptRevision(Predicate<ClusterObject> restartsAnyway) {
        return ClusterStep.of("adopt newer rules", Duration.ofMillis(100), context -> {
            TenantRecord planned = TenantRecord.planned(context.spec(), Optional.of(context.record()));
            int next = RenderRevisionUpgrade.next(planned, context::desired, restartsAnyway);
            int revision = Math.max(RenderRevisionUpgrade.least(planned), next);
            context.editRecord(record -> record.withRenderRevision(revision));
            return "revision " + revision;
        });
    }
}
