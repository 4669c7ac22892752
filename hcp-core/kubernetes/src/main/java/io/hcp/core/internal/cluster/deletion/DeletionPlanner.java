package io.hcp.core.internal.cluster.deletion;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.etcd.EtcdPlanner;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.NodeRepairs;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.TenantContent;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.step.StepPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans the deletion of a tenant: first the control plane pods, then etcd, then all other objects. */
public record DeletionPlanner(
        UnderCluster cluster, TenantResourceClient resource, ClusterDataStores stores, DeletionSteps steps) {
    /**
     * Observes the tenant and plans its deletion. Throws if nothing is left to delete, or if only the data is left that
     * an earlier deletion with policy {@code Retain} kept.
     */
    public StepPlan<ClusterStep> plan(StoredTenant stored) {
        if (stored.resource().isEmpty()) {
            requireRemains(stored);
        }
        requireKnownPolicy(stored);
        ObservedClusterTenant observed = observe(stored);
        return plan(
                observed.record()
                        .map(record -> stored.withRequestedMove(record.spec()))
                        .orElseGet(() ->
                                TenantResource.named(stored.secrets().names().tenant())),
                observed,
                stored.resource()
                        .map(tenant -> DataLocation.of(tenant.object()).copies())
                        .orElse(List.of()),
                whyRetainedDataStays(stored, observed));
    }

    /**
     * Returns why a new custom resource cannot apply its deletion policy to the data that an earlier deletion retained.
     * That data then stays, with its CAs and keys.
     */
    private static Optional<String> whyRetainedDataStays(StoredTenant stored, ObservedClusterTenant observed) {
        if (observed.retained().isEmpty() || observed.record().isEmpty() || observed.retainsData()) {
            return Optional.empty();
        }
        TenantRecord record = observed.record().get();
        Optional<String> elsewhere = stored.retained()
                .map(before -> Stores.of(before.spec()))
                .filter(location -> !location.equals(Stores.of(record.spec())));
        if (elsewhere.isPresent()) {
            return Optional.of("the retained data is in %s, which the spec does not name"
                    .formatted(Stores.describe(elsewhere.get())));
        }
        if (observed.served() == Served.NO && stored.retainedId().isPresent()) {
            return Optional.empty();
        }
        if (record.leavesSnapshot() && !observed.leavesSnapshot()) {
            return Optional.of("no final snapshot can be taken, because the retained data or its record is missing");
        }
        return stored.retained().isEmpty()
                        && observed.store().isEmpty()
                        && observed.volumes().isEmpty()
                ? Optional.of("the retained data cannot be found, because its record is lost")
                : Optional.empty();
    }

    /**
     * Observes the tenant for a deletion. The usual checks for damaged or missing objects are skipped, because damage
     * must not block a deletion.
     */
    public ObservedClusterTenant observe(StoredTenant stored) {
        boolean hasServed = stored.served() == Served.YES
                && stored.resource().filter(TenantResource::isWhole).isPresent();
        return new ObservedClusterTenant(
                stored.recordToDelete(),
                true,
                false,
                stored.retainedIdWithMarker(),
                stored.secrets().caPresence(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                stored.filledVolumes(),
                stored.live(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                stored.recordToDelete().flatMap(record -> storeToLeave(stored, record, hasServed)),
                false,
                Map.of(),
                stored.served(),
                NodeRepairs.NONE);
    }

    /**
     * Returns the tenant's state in its shared datastore. It assumes that data exists, and asks the datastore only if a
     * final snapshot is required of a tenant that lacks CAs or keys and may never have served.
     */
    private Optional<StoreState> storeToLeave(StoredTenant stored, TenantRecord record, boolean hasServed) {
        Optional<StoreState> assumed = stores.tenants().toLeave(record, hasServed);
        boolean mayBeUnfinished = !record.bootstrapped()
                && stored.served() != Served.YES
                && !stored.secrets().hasAuthorities()
                && !stored.secrets().hasKeysCreatedAfterCas();
        if (assumed.isEmpty() || !record.leavesSnapshot() || !mayBeUnfinished) {
            return assumed;
        }
        try {
            return StorePart.of(stores, record.spec()).map(StorePart::observe);
        } catch (HcpException e) {
            if (!e.retryable()) {
                throw e;
            }
            return assumed; // An outage must not keep the deletion from starting. Its next attempt asks again.
        }
    }

    /** Plans the deletion of a tenant that has already been observed. Makes no API calls. */
    public StepPlan<ClusterStep> plan(TenantControlPlane spec, ObservedClusterTenant observed) {
        return plan(spec, observed, List.of(), Optional.empty());
    }

    private StepPlan<ClusterStep> plan(
            TenantControlPlane spec,
            ObservedClusterTenant observed,
            List<String> copies,
            Optional<String> whyDataStays) {
        ClusterPlanBuilder plan = new ClusterPlanBuilder(spec, Optional.empty(), observed);
        boolean takesSnapshot = observed.leavesSnapshot() && whyDataStays.isEmpty();
        boolean retains = observed.retainsData() || whyDataStays.isPresent();
        // With a final snapshot, stop the pods even if their workloads are gone. Pods may outlive their Deployment and
        // keep writing. And the snapshot step restarts a missing etcd, which must then be stopped too.
        boolean stopsReplicas = takesSnapshot || observed.hasAny(Kind.DEPLOYMENT);
        boolean stopsEtcd =
                (takesSnapshot && plan.spec().dataStore().name().isEmpty()) || observed.hasAny(Kind.STATEFUL_SET);
        Optional<String> leaving = observed.store().map(StoreState::store).map(StepReasons::toLeave);
        plan.add(steps.mark().losing(Irreversible.DELETION), plan.reasons().toMarkDeleting());
        if (stopsReplicas) {
            plan.add(steps.stopControlPlane(), "the tenant is being deleted");
        }
        if (takesSnapshot) {
            plan.add(steps.takeLastSnapshot(), "spec.lifecycle.deletionPolicy is Snapshot");
        }
        if (stopsEtcd) {
            plan.add(steps.stopEtcd(), "the tenant is being deleted");
        }
        copies.stream()
                .filter(store -> !Stores.isDedicated(store))
                .forEach(store -> plan.add(steps.releaseCopy(store), "a move has left it there"));
        if (retains) {
            plan.add(steps.exclude(), leaving);
            plan.add(
                    steps.retain(),
                    whyDataStays
                            .or(() -> observed.retained().map(id -> "under tenant id " + id))
                            .orElseGet(plan.reasons()::toRetain));
        } else {
            plan.add(steps.wipe(), leaving);
            plan.add(steps.remove().losing(Irreversible.WHOLE_TENANT), "Services, Secrets, volumes");
        }
        return plan.build(PlanKind.DELETE, blockers(plan, retains, takesSnapshot));
    }

    private static List<Obstacle> blockers(ClusterPlanBuilder plan, boolean retains, boolean takesSnapshot) {
        ObservedClusterTenant observed = plan.observed();
        String tenant = "tenant \"" + plan.spec().name() + "\"";
        return Blockers.list(
                Blockers.newerRules(observed.record()),
                Blockers.when(
                        retains
                                && plan.spec().tenantId().isEmpty()
                                && observed.retained().isEmpty(),
                        ErrorKind.BLOCKED,
                        tenant + " has no id under which its data could be kept",
                        "set spec.tenantId of its TenantControlPlane to the id that it had; with a dedicated etcd, any 8 to 40"
                                + " lower-case letters and digits will do, starting with a letter"),
                // The library rejects a spec with policy Snapshot and no recipient, but a user can store one with
                // kubectl.
                Blockers.when(
                        takesSnapshot
                                && plan.spec().lifecycle().snapshotRecipient().isEmpty(),
                        ErrorKind.BLOCKED,
                        tenant + " requires a final snapshot, but has no recipient to encrypt it for",
                        "set spec.lifecycle.snapshotRecipient, or set deletionPolicy to Retain"),
                retains ? EtcdPlanner.deletedClaims(plan) : Optional.empty());
    }
    /**
     * Checks a tenant whose custom resource is gone, and throws unless it still has objects that should be deleted.
     * Data that an earlier deletion kept on purpose does not count: repeating a deletion must not destroy that data.
     */
    private void requireRemains(StoredTenant stored) {
        String name = stored.secrets().names().tenant();
        stored.retainedIdWithMarker().ifPresent(id -> {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "tenant \"%s\" is already deleted in %s; its data was retained under tenant id %s"
                            .formatted(name, cluster.name(), id),
                    (stored.retainedId().isEmpty()
                                    ? "Secret " + name
                                            + "-ca is older than that deletion, so first restore its newest copy, or the TenantControlPlane, from a backup. Then "
                                    : "")
                            + "apply it with tenantId " + id
                            + " to bring it back; to delete its data too, apply it with that id and"
                            + " spec.lifecycle.deletionPolicy Delete, and delete it again");
        });
        if (ObjectRemoval.lacksCaSecret(stored.secrets())) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "cannot determine whether the remaining objects of tenant \"%1$s\" were retained: Secret %1$s-ca, which records that, is missing"
                            .formatted(name),
                    "restore the Secret from a backup. Or, if the data is not needed: "
                            + ObjectRemoval.manualRemoval(name));
        }
        if (stored.secrets().secrets().isEmpty() && stored.claims().isEmpty()) {
            resource.require();
        }
    }

    /**
     * Throws if the tenant's data has outlived its custom resource, because a user removed the finalizer. The lost
     * spec may have asked to retain the data, so the default policy must not apply.
     */
    private static void requireKnownPolicy(StoredTenant stored) {
        boolean mayHaveData = stored.served() == Served.YES
                || (stored.served() == Served.UNKNOWN && !stored.claims().isEmpty());
        if (!mayHaveData
                || !stored.isLost()
                || stored.retainedIdWithMarker().isPresent()
                || stored.resource()
                        .filter(TenantResource::decidesDeletionPolicy)
                        .isPresent()) {
            return;
        }
        String name = stored.secrets().names().tenant();
        throw new HcpException(
                ErrorKind.BLOCKED,
                "the deletion policy for the remaining data of tenant \"%s\" is unknown: its original TenantControlPlane is gone"
                        .formatted(name),
                "restore the TenantControlPlane from a backup. Or, if the data is not needed, use kubectl to apply one with"
                        + " spec.lifecycle.deletionPolicy Delete, and repeat this deletion");
    }
}
