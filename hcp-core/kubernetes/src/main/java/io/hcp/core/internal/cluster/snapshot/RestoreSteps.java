package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.certificates.CaSteps;
import io.hcp.core.internal.cluster.consistency.DataCheck;
import io.hcp.core.internal.cluster.encryption.EncryptionKeySteps;
import io.hcp.core.internal.cluster.encryption.KmsCoverage;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.provisioning.SpecSteps;
import io.hcp.core.internal.cluster.record.RestoreProgress;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rotation.RotationState;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.EncryptionRules;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The steps of a restore. An interrupted restore is not resumed: the next restore clears the partial data. */
public record RestoreSteps(
        IssuingClock clock,
        TenantResourceClient resource,
        ObjectCache cache,
        ClusterJournal journal,
        SpecSteps spec,
        CaSteps authorities,
        EncryptionKeySteps encryptionKeys,
        KmsCoverage kms,
        EtcdConnections connections,
        DataCheck data,
        EtcdRestoreSteps etcd) {
    /** Reads the whole snapshot once, before anything is replaced. */
    ClusterStep verify(Restoration restoration) {
        return ClusterStep.of(StepTitles.VERIFY, Duration.ofSeconds(1), context -> {
            String summary = restoration.verify();
            DataCheck.requireSecrets(restoration.unlistedKeys(), cache.secrets(), "the snapshot for");
            EncryptionRules.requirePlugin(
                    context.plannedSpec(), EncryptionState.NONE.reading(restoration.unlistedKeys()));
            return summary;
        });
    }
    /**
     * Stores the tenant's spec together with a marker that a restore is in progress. Both are in one write, so a new
     * tenant never exists without the marker.
     */
    ClusterStep mark(Restoration restoration) {
        return ClusterStep.of("mark restore", Duration.ofMillis(100), context -> {
            Lease lease = context.lease();
            kms.reset(lease); // The snapshot may contain unencrypted objects.
            if (cache.secrets().isRotated()
                    || context.plan()
                            .from()
                            .filter(from -> from.encryption().isRotated())
                            .isPresent()) {
                encryptionKeys.importMissing(
                        lease,
                        restoration.head().tenant().encryption().storedKeys(),
                        new KeyFiles(restoration.head().secrets()));
            }
            EncryptionState needed = restoration.head().tenant().encryption().reading(restoration.unlistedKeys());
            data.records()
                    .change(
                            lease,
                            record -> record.withEncryption(record.encryption().reading(needed)));
            if (restoration.source().rollsBack()) {
                resource.edit(
                        lease,
                        object -> UpgradeState.of(object)
                                .map(upgrade -> upgrade.ended().on(object))
                                .orElse(object));
            }
            raiseVersion(context);
            if (goesBack(context)) {
                lowerVersion(context, restoration);
            }
            storeRecord(context, restoration);
            connections.stores().tenants().enter(lease, context.plannedSpec());
            spec.removeRetentionNote(lease);
            return "restoring " + restoration.head().id();
        });
    }

    /** The restored data may need a newer version, from which there is no rollback. */
    private void raiseVersion(StepContext context) {
        if (resource.known()
                .flatMap(tenant -> UpgradeState.inProgress(tenant.object()))
                .isEmpty()) {
            KubernetesVersion version = context.plannedSpec().kubernetesVersion();
            data.records()
                    .change(
                            context.lease(),
                            record -> record.needsNewerThan(version) ? record : record.withVersion(version));
        }
    }

    private static boolean goesBack(StepContext context) {
        KubernetesVersion version = context.plannedSpec().kubernetesVersion();
        return context.plan()
                .from()
                .filter(from -> from.spec().kubernetesVersion().compareTo(version) > 0)
                .isPresent();
    }

    /**
     * Prepares the return to the snapshot's Kubernetes version. The restore is marked first, so that this version never
     * starts on the newer data. The CRD accepts a lower version only once the status reports it as served.
     */
    private void lowerVersion(StepContext context, Restoration restoration) {
        TenantControlPlane former = context.plannedSpec();
        if (resource.present().isPresent()) {
            resource.edit(context.lease(), object -> RestoreProgress.begun(object, clock.serverTime()));
            if (restoration.source().rollsBack()) {
                TenantRecord from = context.plan().from().orElseThrow();
                List<KubernetesVersion> left = List.of(
                        from.servedSpec().kubernetesVersion(), from.spec().kubernetesVersion());
                resource.edit(
                        context.lease(),
                        object -> UpgradeState.withSnapshotRollback(object, left, former.kubernetesVersion()));
            }
            resource.edit(context.lease(), object -> {
                // The state of a retained tenant, and the location of its data, are still on the CA's Secret.
                TenantRecord stored = new TenantResource(object).record(cache.caSecret());
                return TenantResource.with(
                        object,
                        stored.withSpec(former)
                                .asServed()
                                .withSpec(stored.spec())
                                .asRestoring(restoration.head().id()));
            });
            data.records().change(context.lease(), record -> record.withVersion(former.kubernetesVersion()));
            journal.writeNow();
        }
    }

    private void storeRecord(StepContext context, Restoration restoration) {
        TenantControlPlane desired = context.plannedSpec();
        Optional<TenantRecord> from = context.plan().from();
        // A key that the spec adds is listed only after its Secret exists, or it would count as lost.
        TenantRecord fresh = from.map(known -> known.changedTo(desired))
                .orElseGet(() -> TenantRecord.planned(desired, Optional.empty()));
        if (resource.present().isEmpty()) {
            cache.createTenant(context.lease(), restoring(restoration, fresh, from.isEmpty()), desired.dataStore());
            resource.edit(context.lease(), object -> RestoreProgress.begun(object, clock.serverTime()));
            return;
        }
        resource.edit(context.lease(), object -> {
            TenantResource tenant = new TenantResource(object);
            TenantControlPlane expected = from.map(TenantRecord::spec).orElse(desired);
            TenantRecord stored = tenant.record(cache.caSecret());
            if (!TenantMetadata.strip(stored.spec()).equals(TenantMetadata.strip(expected))) {
                throw context.changedMeanwhile();
            }
            return TenantResource.with(
                    RestoreProgress.begun(object, clock.serverTime()),
                    restoring(restoration, from.isEmpty() ? fresh : stored.withSpec(desired), from.isEmpty()));
        });
    }
    /**
     * Returns the tenant's state with a marker that a restore is in progress. The snapshot's encryption keys are added
     * as decryption keys until the next rotation, even if a rotation has withdrawn them.
     */
    private static TenantRecord restoring(Restoration restoration, TenantRecord next, boolean isNew) {
        TenantRecord begun = restoration.begun(next, isNew);
        return begun.withEncryption(begun.encryption()
                .reading(restoration.head().tenant().encryption())
                .reading(restoration.unlistedKeys()));
    }
    /** Creates the CA and key Secrets from the snapshot. */
    ClusterStep importKeys(Restoration restoration) {
        return ClusterStep.of(StepTitles.TAKE_OVER, Duration.ofMillis(300), context -> {
            KeyFiles files = new KeyFiles(
                    restoration.secrets(context.spec(), clock.time().clock()));
            String created = authorities.importFrom(
                    context.lease(),
                    context.spec(),
                    files,
                    RotationText.of(files).map(RotationState::number).orElse(1));
            encryptionKeys.importMissing(
                    context.lease(), resource.record().encryption().storedKeys(), files);
            raiseVersion(context); // The record could not be changed while the CA Secret was missing.
            return created;
        });
    }
    /** Replaces the tenant's data with that of the snapshot. */
    ClusterStep restore(Restoration restoration) {
        return ClusterStep.of(StepTitles.RESTORE, Duration.ofSeconds(5), context -> {
            String evidence = connections.holding(context.lease()).withKeys(context.spec(), keys -> {
                String replaced = restoration.source().read(snapshot -> keys.replace(snapshot, clock.serverTime()));
                data.afterRestore(context.lease(), keys);
                return replaced;
            });
            resource.edit(context.lease(), object -> RestoreProgress.completed(object, clock.serverTime()));
            return evidence;
        });
    }
}
