package io.hcp.core.internal.cluster.consistency;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.RestoreProgress;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ContainerFiles;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.CachedValue;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.step.WriteGuard;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a tenant's keys and Kubernetes version can read its data, and that no copy of its {@link DataRecord} is
 * older than another. An outdated copy is corrected if the missing keys still exist; otherwise the tenant is blocked.
 *
 * <p>A datastore that does not answer is skipped, because the operation may be what repairs it.
 *
 * @param published the counter of the record that this process last saw in the datastore
 * @param attempted the counter of the record that this process last tried to copy to the datastore
 */
public record DataCheck(
        TenantResourceClient resource,
        ObjectCache cache,
        DataRecords records,
        EtcdConnections connections,
        WorkloadWatch watch,
        CachedValue<Long> published,
        CachedValue<Long> attempted)
        implements WriteGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DataCheck.class);

    /**
     * Looks for data that needs withdrawn encryption keys, as after the restore of a volume. Writes nothing. Returns
     * whether the tenant's state has changed, so that it must be read again.
     */
    public boolean inspect() {
        Optional<DataRecord> before = records.newest();
        resource.setDatastoreRecord(Optional.empty());
        checkable()
                .filter(DatastoreCopy::hasWithdrawnKeys)
                .flatMap(known -> ifReachable(connections, copy -> copy.merge(known, copy.read(known.tenantId()))))
                .ifPresent(this::follow);
        return !records.newest().equals(before);
    }

    /** Throws if pods of this spec, with the keys in these Secrets, could not read the data. Sends no request. */
    public void require(TenantControlPlane spec, TenantSecrets secrets) {
        if (secrets.hasAuthorities()) {
            DataRecords.requireKeys(records.newest(), secrets);
        }
        records.newest().ifPresent(record -> requireFingerprints(record, secrets));
        checkable()
                .filter(record -> record.needsNewerThan(spec.kubernetesVersion()))
                .ifPresent(record -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "the data of tenant \"%s\" was written by Kubernetes %s, but its spec has version %s"
                                    .formatted(spec.name(), record.version().orElseThrow(), spec.kubernetesVersion()),
                            "set spec.kubernetes.version to " + record.version().orElseThrow()
                                    + ": the spec comes from an older copy");
                });
    }

    /**
     * Throws if these Secrets are older than any copy of the record, including the one in the datastore. A rotation
     * that continued from them would count as later progress, and hide that.
     */
    public void requireCurrentKeys(TenantSecrets secrets) {
        DataRecords.requireKeys(records.newest(), secrets);
        checkable()
                .flatMap(known -> ifReachable(connections, copy -> copy.read(known.tenantId()))
                        .flatMap(Function.identity())
                        .filter(stored -> stored.isNewerThan(known)))
                .ifPresent(newer -> DataRecords.requireKeys(Optional.of(newer), secrets));
    }

    private static void requireFingerprints(DataRecord record, TenantSecrets secrets) {
        new TreeMap<>(record.fingerprints()).forEach((key, expected) -> {
            if (secrets.fingerprint(key)
                    .filter(found -> !found.equals(expected))
                    .isPresent()) {
                throw new HcpException(
                        ErrorKind.PKI_DAMAGED,
                        "Secret " + secrets.names().encryptionKey(key)
                                + " has another key than the one that encrypted the data",
                        "delete it, and restore it from a backup of this tenant");
            }
        });
    }

    @Override
    public void beforeWrite(StepContext context, ClusterObject object) {
        boolean isReplicas = object.id()
                .equals(Kind.DEPLOYMENT + " " + cache.secrets().names().controlPlane());
        Optional<ClusterObject> live = cache.get(object.id());
        boolean startsPods = (isReplicas || object.kind().equals(Kind.STATEFUL_SET))
                && live.filter(found -> !Drift.isRoll(Drift.between(object.tree(), found.tree())))
                        .isEmpty();
        if (context.plan().plan().kind() == PlanKind.DELETE
                || !(startsPods || changesTrust(object, live))
                || checkable().isEmpty()) {
            return;
        }
        if (isReplicas && live.isEmpty() && context.spec().dataStore().name().isEmpty()) {
            // Let the datastore answer before the first API server reads it.
            cache.get(Kind.STATEFUL_SET, cache.secrets().names().etcd())
                    .ifPresent(etcd -> watch.awaitEtcd(etcd, StatefulSetView::hasQuorum, watch.deadline()));
        }
        TenantRecord rendered = context.record();
        synchronize(context.lease());
        require(rendered.spec(), cache.secrets());
        if (!context.record().equals(rendered)) {
            throw context.changedMeanwhile();
        }
    }

    /** Running API servers reload their client CAs, so an older bundle would undo a revocation without any rollout. */
    private boolean changesTrust(ClusterObject object, Optional<ClusterObject> live) {
        String bundle = ContainerFiles.key("pki/ca-bundle.crt");
        return object.name().equals(cache.secrets().names().files(Component.KUBE_APISERVER))
                && live.flatMap(found -> found.text("data", bundle))
                        .filter(trusted -> !object.text("data", bundle).equals(Optional.of(trusted)))
                        .isPresent();
    }

    /** Brings all copies of the record up to date. Connects to the datastore only if its copy may be outdated. */
    public void update(Lease lease) {
        records.update(lease);
        attempted.set(records.newest().map(DataRecord::counter));
        if (checkable()
                .filter(record -> isWorthCopying(record) && !published.get().equals(Optional.of(record.counter())))
                .isPresent()) {
            synchronize(lease);
        }
    }

    /**
     * Like {@link #update}, but does not try a datastore again that has not answered, unless the record has changed.
     */
    public void afterStep(Lease lease) {
        records.update(lease);
        if (!attempted.get().equals(records.newest().map(DataRecord::counter))) {
            update(lease);
        }
    }

    /** Until a tenant's first record changes, there is no older record that the data could be confused with. */
    private static boolean isWorthCopying(DataRecord record) {
        return record.counter() > 1 || record.keys().rotation() > 0;
    }

    private void synchronize(Lease lease) {
        EtcdConnections holding = connections.holding(lease);
        DataRecord known = records.newest().orElseThrow();
        Optional<Found> found = ifReachable(holding, copy -> {
            Optional<DataRecord> stored = copy.read(known.tenantId());
            return new Found(stored, copy.merge(known, stored));
        });
        found.map(Found::merged).ifPresent(this::follow);
        records.update(lease);
        DataRecord next = records.newest().orElse(known);
        if (found.isPresent() && isWorthCopying(next)) {
            published.set(
                    found.get().stored().equals(Optional.of(next))
                            ? Optional.of(next.counter())
                            : ifReachable(holding, copy -> {
                                copy.write(next);
                                return next.counter();
                            }));
        }
    }

    private record Found(Optional<DataRecord> stored, DataRecord merged) {}

    /** Makes the tenant follow a record. Throws if the record needs an encryption key that the tenant lacks. */
    private void follow(DataRecord merged) {
        Optional<DataRecord> known = records.newest();
        if (!known.equals(Optional.of(merged))) {
            List<String> added = new ArrayList<>(merged.encryption().storedKeys());
            known.ifPresent(record -> added.removeAll(record.encryption().keys()));
            requireSecrets(added, cache.readSecrets(), "the data of");
            resource.setDatastoreRecord(Optional.of(merged));
        }
    }

    /**
     * Throws unless the tenant has a Secret for each of these encryption keys.
     *
     * @param subject the start of the message, such as "the data of"
     */
    public static void requireSecrets(Collection<String> keys, TenantSecrets secrets, String subject) {
        List<String> missing = keys.stream()
                .filter(key -> !key.equals(EncryptionState.KMS_KEY)
                        && secrets.encryptionKey(key).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            TenantNames names = secrets.names();
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "%s tenant \"%s\" has objects that are encrypted with keys that the tenant lacks: %s"
                            .formatted(subject, names.tenant(), String.join(", ", missing)),
                    "restore Secret %s from a backup, or restore a snapshot that has the keys of its objects"
                            .formatted(String.join(
                                    ", ",
                                    missing.stream().map(names::encryptionKey).toList())));
        }
    }

    /**
     * Returns the encryption keys that a snapshot of this data must contain. Throws if the tenant's Secrets lack one of
     * them, or are older than the data.
     */
    public EncryptionState keysForSnapshot(TenantKeys data, EncryptionState listed) {
        Optional<DataRecord> merged = records.newest().map(known -> {
            DatastoreCopy copy = new DatastoreCopy(data);
            return copy.merge(known, copy.read(known.tenantId()));
        });
        TenantSecrets secrets = cache.readSecrets();
        DataRecords.requireKeys(merged, secrets);
        merged.ifPresent(record -> requireFingerprints(record, secrets));
        return merged.map(record -> record.encryption().reading(listed)).orElse(listed);
    }

    /**
     * Replaces the record that a restore has brought back with the data. The tenant's record gets a higher counter than
     * both, so that revocations since the snapshot stay in effect.
     */
    public void afterRestore(Lease lease, TenantKeys data) {
        DatastoreCopy copy = new DatastoreCopy(data);
        records.update(lease);
        Optional<DataRecord> restored = records.newest().flatMap(known -> copy.read(known.tenantId()));
        records.change(
                lease,
                record -> record.withCounter(Math.max(
                                        record.counter(),
                                        restored.map(DataRecord::counter).orElse(0L))
                                + 1)
                        .withRestores(restored.map(DataRecord::restores).orElse(Map.of())));
        // The data is complete, so its copy must never ask for another restore.
        records.newest()
                .map(record -> record.withLastRestore(new RestoreProgress(
                        Optional.empty(), record.lastRestore().completedAt())))
                .ifPresent(copy::write);
        published.set(records.newest().map(DataRecord::counter));
    }

    /**
     * Throws if the data in another datastore has a later location than the tenant knows. That data is then no copy: the
     * tenant has moved there, and all its objects come from an older backup.
     *
     * @param other the spec with that datastore
     */
    public void requireOutdated(TenantControlPlane other, DataLocation known) {
        ifReachable(connections, other, copy -> copy.read(other.tenantId().orElseThrow()))
                .flatMap(stored -> stored.flatMap(DataRecord::location))
                .filter(location ->
                        location.counter() > known.counter() && location.store().equals(Stores.of(other)))
                .ifPresent(location -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "%s has newer data of tenant \"%s\": the tenant's objects come from a backup from before it moved there"
                                    .formatted(Stores.describe(location.store()), other.name()),
                            "restore the TenantControlPlane and its Secrets from a later backup");
                });
    }

    /** Returns the record, unless the tenant has none yet or its data is being replaced. */
    private Optional<DataRecord> checkable() {
        return records.newest()
                .filter(any -> resource.known()
                        .flatMap(TenantResource::recordAnnotation)
                        .filter(state -> state.restoring().isEmpty())
                        .isPresent());
    }

    private <T> Optional<T> ifReachable(EtcdConnections datastore, Function<DatastoreCopy, T> work) {
        return resource.known()
                .flatMap(TenantResource::recordIfIntact)
                .flatMap(tenant -> ifReachable(datastore, tenant.spec(), work));
    }

    private static <T> Optional<T> ifReachable(
            EtcdConnections datastore, TenantControlPlane spec, Function<DatastoreCopy, T> work) {
        try {
            return Optional.of(datastore.queryKeys(spec, data -> work.apply(new DatastoreCopy(data))));
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CANCELLED) {
                throw e;
            }
            LOG.debug("cannot compare the datastore of a tenant with its data record", e);
            return Optional.empty();
        }
    }
}
