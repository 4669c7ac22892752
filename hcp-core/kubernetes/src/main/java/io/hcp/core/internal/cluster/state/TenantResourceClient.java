package io.hcp.core.internal.cluster.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.ReconciledSpec;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes a tenant's custom resource. The last state is cached, so a write needs no prior read; every update
 * carries the resource version that it is based on. Thread-safe.
 */
public final class TenantResourceClient {
    private static final Logger LOG = LoggerFactory.getLogger(TenantResourceClient.class);

    private final String tenant;
    private final UnderCluster cluster;
    private final Time time;
    private volatile Optional<ClusterObject> seen = Optional.empty();
    private long checkedAt;
    private boolean checked;
    private volatile boolean pruned;
    private volatile Optional<ParsedObject> parsed = Optional.empty();
    private volatile Claims claims = new Claims(Optional.empty(), List.of());
    private final EffectiveSpec effective = new EffectiveSpec();
    private final AtomicReference<KnownDataRecord> dataRecord = new AtomicReference<>(KnownDataRecord.NONE);

    public TenantResourceClient(String tenant, UnderCluster cluster, Time time) {
        this.tenant = tenant;
        this.cluster = cluster;
        this.time = time;
    }

    /** A custom resource, and the spec and state that were parsed from it. */
    private record ParsedObject(ClusterObject object, TenantRecord record) {}

    /**
     * The uids of the PersistentVolumeClaims that are known to hold etcd's data, and the uid of the custom resource
     * that they belong to.
     */
    private record Claims(Optional<String> owner, List<String> uids) {}

    /**
     * Remembers the PersistentVolumeClaims that are known to hold etcd's data. The next status update stores their
     * uids.
     */
    public void setProvenClaims(List<ClusterObject> proven) {
        claims = new Claims(
                uid(),
                proven.stream().flatMap(claim -> claim.uid().stream()).sorted().toList());
    }

    /** Returns the uids of etcd's PersistentVolumeClaims, as stored in the cached status. */
    public List<String> recordedVolumes() {
        return known().map(TenantResource::volumes).orElse(List.of());
    }

    /** Adds the PersistentVolumeClaim uids from {@link #setProvenClaims} to a status that is about to be written. */
    public ClusterObject withProvenClaims(ClusterObject object) {
        Claims found = claims;
        return found.owner().equals(object.uid()) ? TenantResource.withVolumes(object, found.uids()) : object;
    }

    /**
     * Returns whether the status already contains the uids of etcd's PersistentVolumeClaims and the last reconciled
     * spec. Also returns true if the installed CRD is too old to store these fields, because an update would not help.
     */
    public boolean isRecorded() {
        return pruned
                || known().map(TenantResource::object)
                        .filter(object -> !withProvenClaims(object).equals(object) || !LastSpec.isRecorded(object))
                        .isEmpty();
    }

    /**
     * Makes reads return another spec in place of the stored one, until {@link #useWrittenSpec} is called or the spec
     * is edited. That spec starts no upgrade. Writes leave the stored spec unchanged.
     *
     * @param fallback finds the other spec for the custom resource
     * @param refusal why the stored spec cannot be applied
     * @return false if there is no other spec, or if the tenant is missing or being deleted
     */
    public synchronized boolean useFallbackSpec(
            Function<ClusterObject, Optional<Map<String, Object>>> fallback, Finding refusal) {
        Optional<EffectiveSpec.RefusedSpec> substitute = read().map(TenantResource::object)
                .filter(object -> !object.isDeleting())
                .flatMap(object -> fallback.apply(object)
                        .map(spec -> LastSpec.withoutNewUpgrade(
                                copies().withNeededVersion(object.with(spec, "spec")), object))
                        .map(spec -> new EffectiveSpec.RefusedSpec(object.generation(), spec, refusal)));
        effective.substitute(substitute);
        return substitute.isPresent();
    }

    /** Makes reads return the stored spec again. */
    public void useWrittenSpec() {
        effective.substitute(Optional.empty());
    }

    /**
     * Returns why the spec in the custom resource was rejected. Empty unless {@link #useFallbackSpec} is in effect.
     */
    public Optional<Finding> refusal() {
        return seen.flatMap(effective::refusal);
    }

    private KnownDataRecord copies() {
        return Objects.requireNonNull(dataRecord.get());
    }

    /** Returns the newest known copy of the tenant's data record. All reads are corrected by it. Sends no request. */
    public Optional<DataRecord> dataRecord() {
        return seen.map(effective::of).flatMap(copies()::newest);
    }

    void setSecrets(TenantSecrets secrets) {
        dataRecord.updateAndGet(known -> known.with(secrets));
    }

    void forgetDataRecord() {
        dataRecord.set(KnownDataRecord.NONE);
    }

    /** Remembers the record that a check of the datastore has found. */
    public void setDatastoreRecord(Optional<DataRecord> found) {
        dataRecord.updateAndGet(known -> known.withDatastore(found));
    }

    /** Stores the corrected state, which earlier library versions and backups then see too. */
    synchronized void storeCorrectedState(Lease lease) {
        if (isStoredStateOutdated()) {
            LOG.warn("the stored state of tenant {} was outdated, and is corrected from its data record", tenant);
            write(UnaryOperator.identity(), changed -> cluster.objects().replace(lease, changed), true);
        }
    }

    private boolean isStoredStateOutdated() {
        return checked
                && seen.map(effective::of)
                        .filter(object -> !copies().correct(object).equals(object))
                        .isPresent();
    }

    /** Reads the custom resource with the spec as stored, even while {@link #useFallbackSpec} is in effect. */
    public synchronized Optional<TenantResource> readWritten() {
        read();
        return seen.map(TenantResource::new);
    }

    @CanIgnoreReturnValue
    public synchronized Optional<TenantResource> read() {
        seen = cluster.objects().get(Kind.TENANT, tenant);
        checkedAt = time.nanoTime();
        checked = true;
        return known();
    }

    /** Returns the object as last read or written; empty if it did not exist. Does not wait for a request in flight. */
    public Optional<ClusterObject> seen() {
        return seen;
    }

    /** Returns the uid of the object from {@link #seen}. */
    Optional<String> uid() {
        return seen.flatMap(ClusterObject::uid);
    }

    /** Reads the object, unless the cached state is at most this old. */
    public synchronized Optional<TenantResource> readUnlessFresh(Duration fresh) {
        return checked && time.nanoTime() - checkedAt <= fresh.toNanos() ? known() : read();
    }

    /** Returns the cached object, or reads it if the cache is invalid. */
    public synchronized Optional<TenantResource> present() {
        return checked ? known() : read();
    }

    /** Returns the cached object; empty if it does not exist or the cache is invalid. */
    public synchronized Optional<TenantResource> known() {
        return checked ? seen.map(effective::of).map(copies()::correct).map(TenantResource::new) : Optional.empty();
    }

    /**
     * Returns the tenant's spec and state, parsed from the custom resource. The result is cached, because steps call
     * this often and parsing is slow.
     */
    public TenantRecord record() {
        ClusterObject object = known().orElseGet(this::require).object();
        ParsedObject latest = parsed.filter(known -> known.object().equals(object))
                .orElseGet(() -> new ParsedObject(object, new TenantResource(object).record()));
        parsed = Optional.of(latest);
        return latest.record();
    }

    /** Frees the state that only an operation needs. */
    void trim() {
        effective.clear();
        parsed = Optional.empty();
    }

    /** Reads the custom resource. Throws with kind {@code NOT_FOUND} if it does not exist. */
    @CanIgnoreReturnValue
    public TenantResource require() {
        return read().orElseThrow(this::missing);
    }

    /** Returns the status as it was last read or written. */
    public Optional<StatusView> status() {
        return known().map(tenant -> new StatusView(tenant.object()));
    }

    public Optional<Condition> condition(String type) {
        return status().flatMap(status -> status.condition(type));
    }

    public boolean isFalse(String type) {
        return status().filter(status -> status.isFalse(type)).isPresent();
    }

    /** Returns the tenant if its API should answer: it has served, and does not hibernate. */
    public Optional<TenantRecord> served() {
        return known().filter(any -> !isAsleep()).flatMap(TenantResource::servedRecord);
    }

    public boolean isAsleep() {
        return seen.filter(HibernationState::isAsleep).isPresent();
    }
    /** Returns the error to throw if another client has changed the spec since the plan was made. */
    public HcpException changedMeanwhile() {
        return new HcpException(
                ErrorKind.CONFLICT,
                "tenant \"" + tenant + "\" was changed concurrently by another client",
                "check its current spec, then retry");
    }

    private HcpException missing() {
        return new HcpException(
                ErrorKind.NOT_FOUND,
                "tenant \"" + tenant + "\" does not exist in " + cluster.name(),
                "apply it first, or look for it with list()");
    }

    synchronized void create(Lease lease, TenantRecord record, DataStoreProfile requested) {
        forget(); // If the request fails, another process may have created the resource.
        stored(cluster.objects()
                .create(
                        lease,
                        DataLocation.withRequest(
                                TenantResource.fresh(cluster.namespace(), record),
                                record.spec().withDataStore(requested))));
    }

    private void stored(ClusterObject object) {
        seen = Optional.of(object);
        checkedAt = time.nanoTime();
        checked = true;
    }

    /** Invalidates the cache. */
    private void forget() {
        checked = false;
    }

    /** Changes anything except the status. Sends no update if the change has no effect. */
    public synchronized void edit(Lease lease, UnaryOperator<ClusterObject> change) {
        write(change, changed -> cluster.objects().replace(lease, changed), false);
    }

    /**
     * Changes the tenant's spec, and the annotation that stores the tenant's state. Also stores a change that reads
     * already show, because the data record had it first.
     */
    public synchronized void editRecord(Lease lease, UnaryOperator<TenantRecord> change) {
        write(
                object -> TenantResource.with(object, change.apply(new TenantResource(object).record())),
                changed -> cluster.objects().replace(lease, changed),
                isStoredStateOutdated());
    }

    /** Changes the status. Sends no update if the change has no effect. Only {@code StatusWriter} calls this. */
    public synchronized void editStatus(Lease lease, UnaryOperator<ClusterObject> change) {
        write(change, changed -> storeStatus(lease, changed), false);
    }

    private ClusterObject storeStatus(Lease lease, ClusterObject changed) {
        // Do not copy an orphaned record to the status, or deleting its Secret would not unblock the tenant.
        Optional<String> record = dataRecord()
                .filter(known -> known.counter() > 0 && copies().isOnCaSecret())
                .map(DataRecord::text);
        ClusterObject located = DataLocation.stored(changed)
                .map(location -> changed.with(location.store(), "status", DataLocation.STATUS_FIELD))
                .orElse(changed);
        ClusterObject stored = cluster.objects()
                .replaceStatus(
                        lease,
                        record.map(text -> located.with(text, "status", DataRecord.STATUS_FIELD))
                                .orElse(located));
        if (!pruned
                && !(new TenantResource(stored).volumes().equals(new TenantResource(changed).volumes())
                        && ReconciledSpec.of(stored).equals(ReconciledSpec.of(changed)))) {
            pruned = true;
            LOG.warn("the TenantControlPlane CRD for {} is outdated: call install() again", cluster.name());
        }
        return stored;
    }

    private void write(
            UnaryOperator<ClusterObject> change, UnaryOperator<ClusterObject> store, boolean evenIfUnchanged) {
        ConflictRetry.run(() -> {
            ClusterObject before =
                    known().or(this::read).orElseThrow(this::missing).object();
            ClusterObject changed = change.apply(before);
            if (changed.equals(before) && !evenIfUnchanged) {
                return false;
            }
            try {
                ClusterObject stored = seen.orElse(changed);
                ClusterObject written = effective.asWritten(changed, stored);
                if (!written.equals(stored)) {
                    stored(store.apply(written));
                }
                return true;
            } catch (HcpException e) {
                forget();
                throw e;
            }
        });
    }

    /**
     * Requests the deletion of the custom resource. Its finalizer keeps the resource in existence until
     * {@link #release} is called.
     */
    public synchronized void delete(Lease lease) {
        Optional<TenantResource> found = known().or(this::read);
        forget(); // If the request fails, the resource may or may not have been deleted.
        found.flatMap(resource -> cluster.objects().delete(lease, resource.object()))
                .ifPresent(this::stored);
    }

    /** Removes the finalizer, unless the custom resource is already gone. */
    synchronized void release(Lease lease) {
        try {
            if (present().isPresent()) {
                edit(lease, TenantResource::released);
            }
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.NOT_FOUND) {
                throw e;
            }
        }
        seen = Optional.empty();
    }
}
