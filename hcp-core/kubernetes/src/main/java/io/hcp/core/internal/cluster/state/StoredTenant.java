package io.hcp.core.internal.cluster.state;

import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.CaPresence;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The objects of a tenant in the management cluster, as {@link TenantReader} has read them.
 *
 * @param live the objects other than Secrets and PersistentVolumeClaims, by id
 */
public record StoredTenant(
        Optional<TenantResource> resource,
        TenantSecrets secrets,
        List<ClusterObject> claims,
        Map<String, ClusterObject> live) {
    public Optional<ClusterObject> live(Kind kind, String name) {
        return Optional.ofNullable(live.get(kind + " " + name));
    }

    public Optional<StatefulSetView> etcd() {
        return live(Kind.STATEFUL_SET, secrets.names().etcd()).map(StatefulSetView::new);
    }

    public Optional<DeploymentView> deployment() {
        return live(Kind.DEPLOYMENT, secrets.names().controlPlane()).map(DeploymentView::new);
    }

    public Optional<StatusView> status() {
        return resource.map(tenant -> new StatusView(tenant.object()));
    }
    /** Returns the spec that was last applied successfully. */
    public Optional<TenantControlPlane> lastAccepted() {
        return resource.flatMap(tenant -> AcceptedSpecs.last(tenant.object()));
    }
    /**
     * Returns whether the custom resource is missing, or lacks the annotation in which this library stores the tenant's
     * state. The annotation is absent if a user has recreated the custom resource.
     */
    private boolean isGone() {
        return resource.flatMap(TenantResource::recordAnnotation).isEmpty();
    }
    /** Returns the tenant id if the tenant was deleted and its data was kept. */
    public Optional<String> retainedId() {
        return isGone() ? retainedAnnotation() : Optional.empty();
    }

    /** Like {@link #retainedId}, but also if the cluster CA's Secret is a copy from before that deletion. */
    public Optional<String> retainedIdWithMarker() {
        return isGone() ? RetentionMarker.tenantId(secrets) : Optional.empty();
    }

    private Optional<String> retainedAnnotation() {
        return secrets.clusterAuthority().flatMap(ca -> ca.annotation(TenantResource.RETAINED_ID));
    }

    public Optional<TenantRecord> retained() {
        return secrets.clusterAuthority().flatMap(TenantResource::retained);
    }
    /**
     * Returns the tenant's spec and stored state from the custom resource. If that does not exist, returns the copy
     * that was kept when the tenant was deleted, if any.
     */
    public Optional<TenantRecord> record() {
        return resource.map(tenant -> tenant.record(secrets.clusterAuthority())).or(this::retained);
    }
    /**
     * Returns the existing spec and state that {@code submitted} would update, or empty for a new tenant. The state of
     * a deleted tenant is returned only if {@code submitted} has that tenant's id.
     */
    public Optional<TenantRecord> before(TenantControlPlane submitted) {
        if (isGone() && !isStarted()) {
            return Optional.empty(); // A spec written with kubectl may never have been applied.
        }
        Optional<String> id = retainedId();
        return id.isEmpty() ? record() : retained().filter(record -> id.equals(submitted.tenantId()));
    }
    /** Whether a spec differs from the one that was applied last, through the library or through kubectl. */
    public boolean isChangedBy(TenantControlPlane desired) {
        return isGone()
                || resource.filter(tenant ->
                                !TenantMetadata.strip(tenant.desiredSpec()).equals(TenantMetadata.strip(desired))
                                        || tenant.object().generation()
                                                > tenant.object().observedGeneration())
                        .isPresent();
    }

    /** Returns a spec that may ask for a move, as it applies while the data is where it is now. */
    public TenantControlPlane located(TenantControlPlane desired) {
        return desired.dataStore().moveFrom().isEmpty()
                ? desired
                : Stores.at(desired, Stores.of(record().map(TenantRecord::spec).orElse(desired)));
    }

    /** Returns {@code dataStore} of the stored spec, if the tenant has ever been asked to move. */
    public Optional<DataStoreProfile> requestedDataStore() {
        return resource.filter(tenant -> DataLocation.isTracked(tenant.object())
                        && tenant.recordIfIntact().isPresent())
                .map(tenant -> tenant.desiredSpec().dataStore());
    }

    /** Returns a spec in effect with the request for a move that the stored spec has. */
    public TenantControlPlane withRequestedMove(TenantControlPlane spec) {
        return requestedDataStore()
                .filter(profile -> profile.moveFrom().isPresent())
                .map(spec::withDataStore)
                .orElse(spec);
    }

    public Optional<TenantRecord> recordToDelete() {
        return resource.map(tenant -> tenant.recordToDelete(secrets.clusterAuthority()));
    }
    /**
     * Returns whether the custom resource has its state annotation and its finalizer, and neither the CA's Secret nor a
     * {@link RetentionMarker} says that the tenant was deleted.
     */
    public boolean isWhole() {
        return resource.filter(TenantResource::isWhole).isPresent()
                && RetentionMarker.tenantId(secrets).isEmpty();
    }
    /**
     * Returns whether etcd has more members than this spec asks for. A newer spec may have added the extra members, and
     * etcd then needs them for its quorum.
     */
    public boolean hasMoreMembers(TenantControlPlane spec) {
        return etcd().filter(set -> set.replicas() > PodTopology.members(spec)).isPresent();
    }
    /**
     * Returns whether the tenant's stored spec and state are lost, although its PersistentVolumeClaims or CAs still
     * exist.
     */
    public boolean isLost() {
        return isStarted() && isGone() && retained().isEmpty();
    }

    private boolean isStarted() {
        return !claims.isEmpty() || secrets.caPresence() != CaPresence.ABSENT;
    }

    public Served served() {
        return Served.of(secrets.clusterAuthority());
    }

    public VolumeClaims volumes() {
        return volumes(claims);
    }
    /**
     * Returns etcd's PersistentVolumeClaims that may contain data. Only these are worth keeping when the tenant is
     * deleted.
     */
    public VolumeClaims filledVolumes() {
        return volumes(claims.stream()
                .filter(claim -> !new ClaimView(claim).cannotHaveData())
                .toList());
    }

    private VolumeClaims volumes(List<ClusterObject> some) {
        return VolumeClaims.of(some, resource.map(TenantResource::volumes).orElse(List.of()))
                .choosing(resource.flatMap(TenantResource::recoverFrom));
    }
}
