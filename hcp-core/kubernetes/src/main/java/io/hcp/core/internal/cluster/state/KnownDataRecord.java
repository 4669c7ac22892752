package io.hcp.core.internal.cluster.state;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.DataRecordText;
import io.hcp.core.internal.cluster.record.KeyProgress;
import io.hcp.core.internal.cluster.record.RecordAnnotation;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import java.util.List;
import java.util.Optional;

/**
 * The copies of a tenant's {@link DataRecord} that this process has seen, apart from the one in the status. No I/O.
 *
 * @param onCaSecret the copy on the cluster CA's Secret
 * @param inSecrets the copies on the Secrets that are named after their counters
 * @param inDatastore what the last check of the datastore found; empty if the other copies were up to date
 * @param keys the progress of the keys in the tenant's Secrets; empty until these have been listed
 */
record KnownDataRecord(
        Optional<DataRecord> onCaSecret,
        List<Optional<DataRecord>> inSecrets,
        Optional<DataRecord> inDatastore,
        Optional<KeyProgress> keys) {
    static final KnownDataRecord NONE =
            new KnownDataRecord(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

    KnownDataRecord with(TenantSecrets secrets) {
        KeyProgress present = KeyProgress.of(secrets.rotationText());
        Optional<DataRecord> stored =
                secrets.clusterAuthority().flatMap(ca -> DataRecord.on(ca).or(() -> ofRetained(ca, present)));
        List<Optional<DataRecord>> copies =
                secrets.recordCopies().stream().map(DataRecord::on).toList();
        return new KnownDataRecord(stored, copies, inDatastore, Optional.of(present));
    }

    /** Derives the record of a tenant that an earlier library version deleted with policy {@code Retain}. */
    private static Optional<DataRecord> ofRetained(ClusterObject caSecret, KeyProgress present) {
        return caSecret.annotation(TenantResource.RETAINED_ID)
                .filter(id -> Served.of(Optional.of(caSecret)) != Served.NO)
                .flatMap(id -> TenantResource.noted(caSecret).map(state -> {
                    DataRecord first = DataRecord.first(id, state, present);
                    return state.servedVersion().map(first::withVersion).orElse(first);
                }));
    }

    KnownDataRecord withDatastore(Optional<DataRecord> found) {
        return new KnownDataRecord(onCaSecret, inSecrets, found, keys);
    }

    /** Returns whether the cluster CA's Secret has a copy. */
    boolean isOnCaSecret() {
        return onCaSecret.isPresent();
    }

    Optional<DataRecord> newest(ClusterObject tenant) {
        Optional<DataRecord> inStatus =
                tenant.text("status", DataRecord.STATUS_FIELD).flatMap(DataRecordText::read);
        Optional<String> tenantId = tenant.text("spec", "tenantId");
        Optional<DataRecord> inSecret = DataRecord.newest(tenantId, inSecrets);
        return DataRecord.newest(tenantId, List.of(onCaSecret, inSecret, inStatus, inDatastore));
    }

    /** Returns the custom resource with its stored state corrected by the newest record. */
    ClusterObject correct(ClusterObject tenant) {
        return keys.flatMap(present -> newest(tenant).map(record -> correct(tenant, record, present)))
                .orElse(tenant);
    }

    private static ClusterObject correct(ClusterObject tenant, DataRecord record, KeyProgress present) {
        ClusterObject located = DataLocation.newer(DataLocation.stored(tenant), record.location())
                .map(location -> location.on(tenant))
                .orElse(tenant);
        ClusterObject stated = withState(record.lastRestore().correct(located), record, present);
        ClusterObject corrected = withUnfinishedUpgrade(withoutOvertakenUpgrade(stated, record), record);
        return record.version()
                .filter(any -> record.lastRestore().completedAfter(tenant))
                .map(restored -> withoutRolledBackVersion(corrected, restored))
                .orElse(corrected);
    }

    /** A copy from before the return to an older snapshot claims that the newer version still runs. */
    private static ClusterObject withoutRolledBackVersion(ClusterObject tenant, KubernetesVersion restored) {
        TenantResource resource = new TenantResource(tenant);
        return RunningVersion.committed(resource)
                .filter(claimed -> claimed.compareTo(restored) > 0)
                .flatMap(claimed -> resource.recordAnnotation()
                        .filter(state -> state.restoring().isEmpty())
                        .map(state -> UpgradeState.withSnapshotRollback(tenant, List.of(claimed), restored)
                                .withAnnotation(
                                        TenantResource.RECORD_ANNOTATION,
                                        state.withServedVersion(restored).text())))
                .orElse(tenant);
    }

    private static ClusterObject withState(ClusterObject tenant, DataRecord record, KeyProgress present) {
        return new TenantResource(tenant)
                .recordAnnotation()
                .flatMap(state -> Optional.of(record.correct(state, UpgradeState.specVersion(tenant), present))
                        .filter(corrected -> !corrected.equals(state)))
                .map(corrected -> tenant.withAnnotation(TenantResource.RECORD_ANNOTATION, corrected.text()))
                .orElse(tenant);
    }

    /**
     * Ends an upgrade that an older copy shows as unfinished, because it could roll back to a version that is too old.
     */
    private static ClusterObject withoutOvertakenUpgrade(ClusterObject tenant, DataRecord record) {
        return UpgradeState.of(tenant)
                .filter(upgrade -> upgrade.isInProgress() && record.needsNewerThan(upgrade.reached()))
                .map(upgrade -> upgrade.ended().on(tenant))
                .orElse(tenant);
    }

    /**
     * Restores the state of an upgrade whose replicas have started but not passed, if its annotation was lost or the
     * user has set the former version again. Otherwise the unchecked version would count as the one that runs.
     */
    private static ClusterObject withUnfinishedUpgrade(ClusterObject tenant, DataRecord record) {
        Optional<KubernetesVersion> started = new TenantResource(tenant)
                .recordAnnotation()
                .filter(state -> state.restoring().isEmpty())
                .flatMap(RecordAnnotation::servedVersion)
                .filter(served -> record.version()
                        .filter(passed -> passed.compareTo(served) < 0)
                        .isPresent())
                .filter(served -> !tenant.text("status", "version").equals(Optional.of(served.toString())));
        if (started.isEmpty() || UpgradeState.inProgress(tenant).isPresent()) {
            return tenant;
        }
        KubernetesVersion passed = record.version().orElseThrow();
        Optional<UpgradeState> stored = UpgradeState.stored(tenant);
        if (ReleaseCatalog.bundled().find(passed).isEmpty()
                || stored.filter(state -> state.reached().compareTo(passed) > 0).isPresent()) {
            return tenant;
        }
        UpgradeState state = stored.filter(
                        open -> open.isInProgress() && open.reached().equals(passed))
                .orElseGet(() -> UpgradeState.toSpec(Optional.empty(), passed, List.of(started.get())));
        return (UpgradeState.specVersion(tenant).equals(Optional.of(passed)) ? state.withdrawn() : state).on(tenant);
    }

    /** Returns the custom resource with the Kubernetes version that its data needs, if its spec has an older one. */
    ClusterObject withNeededVersion(ClusterObject tenant) {
        return newest(tenant)
                .filter(record -> UpgradeState.specVersion(tenant)
                        .filter(record::needsNewerThan)
                        .isPresent())
                .flatMap(DataRecord::version)
                .map(version -> tenant.with(version.toString(), "spec", "kubernetes", "version"))
                .orElse(tenant);
    }
}
