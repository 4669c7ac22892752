package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.adoption.OpenAdoption;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.deletion.DeletionSteps;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.hibernation.HibernationPlanner;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.provisioning.Provisioner;
import io.hcp.core.internal.cluster.provisioning.ProvisioningBlockers;
import io.hcp.core.internal.cluster.provisioning.ProvisioningPlanner;
import io.hcp.core.internal.cluster.provisioning.SleepChange;
import io.hcp.core.internal.cluster.provisioning.SpecResolver;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.MoveRules;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.step.StepPlan;
import java.util.List;
import java.util.Optional;

/** Plans restoring a tenant's data from a snapshot, or creating the tenant from it. */
public record RestorePlanner(
        IssuingClock clock,
        TenantReader reader,
        ClusterDataStores stores,
        SpecResolver resolver,
        Provisioner provisioner,
        DeletionSteps deletion,
        HibernationPlanner hibernation,
        RestoreSteps steps) {
    /** Observes the tenant, checks that the snapshot is compatible, and returns the plan. */
    public StepPlan<ClusterStep> plan(SnapshotSource snapshot) {
        StoredTenant stored = reader.read();
        stored.resource().ifPresent(tenant -> OpenAdoption.requireNone(tenant, stored.secrets()));
        Restoration restoration = Restoration.of(snapshot);
        TenantControlPlane spec =
                resolver.resolve(specToRestore(restoration, stored), stored, Optional.of(restoration));
        requireLocation(spec, stored);
        provisioner.references().requireToRestore(spec, stored);
        StorePart.requireFits(stores, spec, restoration, stored.resource().isEmpty(), clock.serverTime());
        StoredTenant running = stored.resource().isEmpty() ? stored : reader.withWorkloadsOfPods(stored);
        ClusterPlanBuilder plan = new ClusterPlanBuilder(
                stored.withRequestedMove(spec),
                Optional.empty(),
                provisioner
                        .observer()
                        .observe(running, spec, provisioner.inspector().latest()));
        plan.setStoredDataStore(stored.requestedDataStore());
        addSteps(plan, restoration, hibernation.awake(stored));
        return plan.build(PlanKind.RESTORE, blockers(plan, stored, restoration.head()));
    }
    /** Throws if the tenant has moved, and its spec or the snapshot that recreates it names an earlier datastore. */
    private static void requireLocation(TenantControlPlane spec, StoredTenant stored) {
        stored.requestedDataStore()
                .ifPresent(
                        requested -> MoveRules.requireLocation(spec.withDataStore(requested), Stores.of(spec), true));
        stored.secrets()
                .clusterAuthority()
                .flatMap(DataRecord::on)
                .filter(record -> stored.resource().isEmpty() && spec.tenantId().equals(Optional.of(record.tenantId())))
                .flatMap(DataRecord::location)
                .filter(location -> !location.store().equals(Stores.of(spec)))
                .ifPresent(location -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "the data of the deleted tenant \"%s\" is in %s"
                                    .formatted(spec.name(), Stores.describe(location.store())),
                            "apply it with tenantId %s and that datastore to bring it back, then restore"
                                    .formatted(spec.tenantId().orElseThrow()));
                });
    }

    /**
     * Adds the steps of the restore. The control plane is stopped while the data is replaced, because its components
     * cache the old data.
     */
    private void addSteps(ClusterPlanBuilder plan, Restoration restoration, SleepChange sleep) {
        ProvisioningPlanner provisioning = provisioner.planner();
        ObservedClusterTenant observed = plan.observed();
        boolean hasOwnEtcd = plan.spec().dataStore().name().isEmpty();
        plan.add(steps.verify(restoration), "a damaged snapshot must not overwrite any data");
        sleep.first().accept(plan);
        plan.add(steps.mark(restoration), "no API server may start until all data is restored");
        TenantSecrets secrets = reader.cache().secrets();
        KeyFiles files = new KeyFiles(restoration.head().secrets());
        boolean lacksRotatedKeys =
                secrets.generations().isEmpty() && !files.generations().isEmpty() && !files.areForeignTo(secrets);
        if (!observed.hasAuthorities() || lacksRotatedKeys || keys().hasKeysToImport(observed, restoration.head())) {
            plan.add(steps.importKeys(restoration), "the tenant's clients and nodes trust the CAs in the snapshot");
        }
        plan.add(
                provisioning.encryption().createKey(),
                plan.reasons().toCreateKey(restoration.head().tenant().encryption()));
        if (observed.hasAny(Kind.DEPLOYMENT)) {
            plan.add(deletion.stopControlPlane(), "the stored data will be replaced");
        }
        // The clear step renders the etcd pods to try their images, and rendering needs the address.
        plan.add(provisioning.endpoint().steps().expose(), "the tenant needs an address");
        // Also run the clear step if the status lists PersistentVolumeClaims that no longer exist. Otherwise the new,
        // empty volumes would be mistaken for a data loss.
        boolean hasClaims =
                !observed.volumes().isEmpty() || !observed.volumes().recorded().isEmpty();
        if (hasOwnEtcd && (observed.hasAny(Kind.STATEFUL_SET) || hasClaims)) {
            plan.add(steps.etcd().clear(), "the etcd members start with empty volumes");
        }
        plan.add(provisioning.certificates().issue(), "the pods need them");
        if (hasOwnEtcd) {
            plan.add(steps.etcd().seed(restoration), "at a revision higher than any that clients have seen");
        } else {
            plan.add(provisioning.dataStore().admit(), plan.reasons().toAdmit());
        }
        plan.add(steps.restore(restoration), "from the snapshot");
        plan.add(provisioning.controlPlane().start(), "version " + plan.spec().kubernetesVersion());
        plan.add(provisioning.readiness().awaitRollout(), "of every replica");
        plan.add(provisioning.bootstrap().bootstrap(), "the snapshot may not contain them");
        plan.add(provisioning.readiness().awaitReady(), "of the whole control plane");
        if (!plan.spec().addons().manifests().isEmpty()) {
            plan.add(provisioning.manifests().apply(), "the snapshot may not contain them");
        }
    }
    /**
     * Returns the failed preconditions of the restore. Missing keys or data are no problem, because the snapshot
     * provides them. Keys and data that exist must belong to this tenant and be undamaged.
     */
    private List<Obstacle> blockers(ClusterPlanBuilder plan, StoredTenant stored, SnapshotHead head) {
        ObservedClusterTenant observed = plan.observed();
        ProvisioningBlockers common = new ProvisioningBlockers(plan);
        return common.fundamental()
                .or(() -> retainedData(plan.spec(), observed).filter(any -> !cannotBeBroughtBack(stored, observed)))
                .or(() -> observed.store()
                        .filter(part -> part.filled()
                                && !part.own()
                                && observed.record().isEmpty())
                        .map(part -> part.occupied(plan.spec().name())))
                .map(List::of)
                .orElseGet(() -> Blockers.list(
                        Blockers.newerRules(observed.record()),
                        common.keys().filter(any -> !keys().hasKeysToImport(observed, head))));
    }
    /**
     * Blocks the restore if it would overwrite data that was kept when the tenant was deleted. The exception is a
     * tenant that was deleted in the middle of a restore. Its data is incomplete, so only another restore can recover
     * it.
     */
    private static Optional<Obstacle> retainedData(TenantControlPlane spec, ObservedClusterTenant observed) {
        return observed.retained()
                .filter(id -> observed.record().flatMap(TenantRecord::restoring).isEmpty())
                .filter(id -> spec.dataStore().name().isPresent()
                        ? observed.store().map(StoreState::filled).orElse(true)
                        : !observed.volumes().isEmpty())
                .map(id -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the data of the deleted tenant \"" + spec.name() + "\" still exists",
                        "apply it with tenantId %s and version %s to bring it back, then restore"
                                .formatted(
                                        id,
                                        observed.record()
                                                .map(TenantRecord::servedSpec)
                                                .orElse(spec)
                                                .kubernetesVersion())));
    }
    /** Whether a retained tenant was applied again, but is blocked by a claim that is being deleted. A restore is the remedy for that. */
    private static boolean cannotBeBroughtBack(StoredTenant stored, ObservedClusterTenant observed) {
        return stored.resource().isPresent() && !observed.volumes().deleted().isEmpty();
    }

    /**
     * Returns the spec of the restored tenant. A tenant that is restored under another name gets a new address, because
     * the original tenant may still be using the old address.
     */
    private TenantControlPlane specToRestore(Restoration restoration, StoredTenant stored) {
        SnapshotHead head = restoration.head();
        Optional<TenantRecord> known = stored.record()
                .filter(record ->
                        stored.resource().isPresent() || record.restoring().isPresent());
        // A deleted tenant whose data was kept still has its keys, so they must match the snapshot too.
        known.or(() -> stored.retained()
                        .filter(retained -> retained.spec()
                                .tenantId()
                                .equals(head.tenant().spec().tenantId())))
                .ifPresent(record -> restoration.requireFits(record, keys().ofTenant(record, head)));
        keys().requireCompatible(stored, head);
        TenantControlPlane spec = restoration.targetSpec(
                reader.names().tenant(), known.map(record -> withoutUpgrade(record, stored, head)));
        if (known.isPresent()) {
            return spec;
        }
        return head.tenant().spec().name().equals(spec.name())
                ? RecoveredAddresses.of(
                        spec,
                        head.tenant().renderRevision(),
                        restoration.source().addresses())
                : withNewEndpoint(spec);
    }

    /** A copy of a tenant behind a proxy has no name to be routed by, so it is reachable only in the under cluster. */
    private static TenantControlPlane withNewEndpoint(TenantControlPlane spec) {
        NetworkProfile network = spec.networkProfile().withHostname(Optional.empty());
        if (network.sharesAddress()) {
            return spec.withNetworkProfile(network.withPort(Optional.empty()))
                    .withAddons(spec.addons().withKonnectivityPort(Optional.empty()));
        }
        return spec.withNetworkProfile(network.withAddress(Optional.empty())
                .withGateway(Optional.empty())
                .withOwnRoutes(false));
    }
    /**
     * Drops a version that the spec asks for but the tenant does not run yet, because a restore would start it without
     * any check. It stays if the snapshot needs it, or if a requested upgrade has written it. A custom
     * resource that was created again after a deletion has no running version; the retained state has it.
     */
    private static TenantRecord withoutUpgrade(TenantRecord record, StoredTenant stored, SnapshotHead head) {
        int needed = head.tenant().servedSpec().kubernetesVersion().minor();
        return stored.resource()
                .filter(tenant ->
                        UpgradeState.inProgress(tenant.object()).stream().allMatch(UpgradeState::inSpec))
                .flatMap(tenant -> RunningVersion.of(tenant)
                        .or(() ->
                                stored.retained().map(kept -> kept.servedSpec().kubernetesVersion())))
                .filter(running ->
                        running.compareTo(record.spec().kubernetesVersion()) < 0 && running.minor() >= needed)
                .map(running -> record.withSpec(RunningVersion.specAt(record.spec(), running)))
                .orElse(record);
    }

    private RestoredKeys keys() {
        return new RestoredKeys(reader, provisioner.data().records());
    }
}
