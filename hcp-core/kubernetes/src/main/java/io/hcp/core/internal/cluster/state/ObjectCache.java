package io.hcp.core.internal.cluster.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.TenantUnavailable;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Caches the Kubernetes objects and Secrets of one tenant, as this process last read or wrote them. The cache is
 * cleared when the custom resource is deleted or has a different uid, because a new tenant with the same name has
 * different keys. Thread-safe.
 */
public final class ObjectCache implements AppliedObjects {
    private final TenantNames names;
    private final ClusterObjects objects;
    private final TenantResourceClient resource;
    private final ObservedChanges changes;
    private final Runnable onDropped;
    private final Map<String, ClusterObject> secrets = new HashMap<>();
    private final Map<String, ClusterObject> live = new HashMap<>();
    private final Map<String, ClusterObject> applied = new HashMap<>();
    private final AtomicLong secretPuts = new AtomicLong();
    /** The value of {@link #secretPuts} when each Secret was last stored, by name. */
    private final Map<String, Long> lastPut = new HashMap<>();

    private final List<CachedValue<?>> values = new ArrayList<>();
    private List<PodView> replicas = List.of();
    private Optional<String> owner = Optional.empty();
    private boolean secretsDropped;

    /** The value of annotation {@code hcp.io/keys} just before the Secrets were read. A rotation changes it. */
    private Optional<String> keyVersion = Optional.empty();

    public ObjectCache(
            TenantNames names,
            ClusterObjects objects,
            TenantResourceClient resource,
            ObservedChanges changes,
            Runnable onDropped) {
        this.names = names;
        this.objects = objects;
        this.resource = resource;
        this.changes = changes;
        this.onDropped = onDropped;
    }
    /** Returns a holder that is cleared whenever the cache is dropped. */
    public synchronized <T> CachedValue<T> newValue() {
        CachedValue<T> value = new CachedValue<>();
        values.add(value);
        return value;
    }
    /** Creates the custom resource. Objects that were cached before then belong to this tenant, and stay cached. */
    public synchronized void createTenant(Lease lease, TenantRecord record, DataStoreProfile requested) {
        resource.create(lease, record, requested);
        owner = resource.uid();
    }
    /** Removes the finalizer of the custom resource, and drops the cache. */
    public void releaseTenant(Lease lease) {
        resource.release(lease);
        dropIfReplaced();
    }

    private synchronized void dropIfReplaced() {
        if (!owner.equals(resource.uid())) {
            owner = resource.uid();
            secretsDropped = true;
            secrets.clear();
            live.clear();
            applied.clear();
            resource.forgetDataRecord();
            replicas = List.of();
            values.forEach(value -> value.set(Optional.empty()));
            onDropped.run();
        }
    }

    /** Lists the Secrets again. A Secret that another thread stores meanwhile is kept, because the list may lack it. */
    @CanIgnoreReturnValue
    public TenantSecrets readSecrets() {
        dropIfReplaced();
        Optional<String> before = announcedKeyVersion();
        long start = secretPuts.get();
        List<ClusterObject> listed = objects.list(Kind.SECRET, names.labels());
        synchronized (this) {
            secretsDropped = false;
            keyVersion = before;
            secrets.keySet().removeIf(name -> lastPut.getOrDefault(name, 0L) <= start);
            listed.forEach(secret -> secrets.putIfAbsent(secret.name(), secret));
            TenantSecrets all = new TenantSecrets(names, secrets);
            resource.setSecrets(all);
            return all;
        }
    }

    private Optional<String> announcedKeyVersion() {
        return resource.seen().flatMap(tenant -> tenant.annotation(TenantResource.KEYS));
    }
    /**
     * Returns the cached Secrets. Lists them again if the annotation {@code hcp.io/keys} on the custom resource has
     * changed, which means that a key rotation has changed the Secrets.
     */
    public TenantSecrets secrets() {
        synchronized (this) {
            dropIfReplaced();
            if (!secretsDropped && keyVersion.equals(announcedKeyVersion())) {
                return new TenantSecrets(names, secrets);
            }
        }
        return readSecrets();
    }
    /** Returns the cached Secrets, and never sends a request. */
    synchronized TenantSecrets cachedSecrets() {
        dropIfReplaced();
        return new TenantSecrets(names, secrets);
    }
    /** Returns the Secret of the cluster CA. Its annotations store the facts that must outlive the custom resource. */
    public Optional<ClusterObject> caSecret() {
        return secrets().clusterAuthority();
    }

    @Override
    public synchronized Optional<ClusterObject> get(String id) {
        dropIfReplaced();
        return Optional.ofNullable(live.get(id));
    }

    public Optional<ClusterObject> get(Kind kind, String name) {
        return get(kind + " " + name);
    }

    public synchronized List<ClusterObject> all(Kind kind) {
        dropIfReplaced();
        return live.values().stream()
                .filter(object -> object.kind().equals(kind))
                .toList();
    }

    public synchronized void put(ClusterObject object) {
        dropIfReplaced();
        live.put(object.id(), object);
        if (object.kind().equals(Kind.SECRET)) {
            secrets.put(object.name(), object);
            lastPut.put(object.name(), secretPuts.incrementAndGet());
            if (!secretsDropped) {
                resource.setSecrets(new TenantSecrets(names, secrets));
            }
        }
    }

    /** Caches an object as the API server has stored it after an apply. */
    synchronized void putApplied(ClusterObject object) {
        put(object);
        applied.put(object.id(), object);
    }

    /**
     * Returns an object as the running operation last applied it, or else as it is cached. The two can differ, because
     * a preview lists the objects into this cache without holding the lease.
     */
    @Override
    public synchronized Optional<ClusterObject> lastApplied(String id) {
        Optional<ClusterObject> cached = get(id);
        return Optional.ofNullable(applied.get(id)).or(() -> cached);
    }

    @Override
    public synchronized void forgetApplied() {
        applied.clear();
    }

    /** Replaces the cached objects with a complete listing. */
    public synchronized void replaceAll(Collection<ClusterObject> listed) {
        dropIfReplaced();
        changes.compare(listed, live);
        live.clear();
        replicas = List.of();
        listed.forEach(object -> live.put(object.id(), object));
    }

    private synchronized void remove(ClusterObject object) {
        live.remove(object.id());
    }
    /** Returns the replicas that responded most recently; empty if they are unknown. */
    public synchronized List<PodView> replicas() {
        dropIfReplaced();
        return replicas;
    }

    public synchronized void putReplicas(List<PodView> pods) {
        dropIfReplaced();
        replicas = List.copyOf(pods);
    }
    /** Creates an object that cannot be regenerated, such as a key. An existing object is kept. */
    public void createIfAbsent(Lease lease, ClusterObject object) {
        if (get(object.id()).isPresent()) {
            return;
        }
        try {
            put(objects.create(lease, object));
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.CONFLICT) {
                throw e;
            }
            // An earlier attempt created the object, but its response was lost.
            put(readOwned(object).orElseThrow(() -> e));
        }
    }
    /** Updates an object in the management cluster and in the cache. */
    public void update(Lease lease, ClusterObject object) {
        put(objects.replace(lease, object));
    }
    /** Deletes an object from the management cluster and from the cache. */
    public void delete(Lease lease, ClusterObject object) {
        objects.delete(lease, object);
        remove(object);
    }
    /** Deletes the tenant's objects of a kind that have these labels, and drops the kind from the cache. */
    public void deleteAll(Lease lease, Kind kind, Map<String, String> moreLabels) {
        Map<String, String> labels = new TreeMap<>(names.labels());
        labels.putAll(moreLabels);
        objects.deleteAll(lease, kind, labels);
        all(kind).forEach(this::remove);
    }
    /** Reads an object again, and removes it from the cache if it is gone. */
    public void refresh(ClusterObject object) {
        readOwned(object).ifPresentOrElse(this::put, () -> remove(object));
    }
    /**
     * Reads an object by name rather than by labels, because a user may have removed the labels. Throws if the object
     * does not belong to this tenant.
     */
    private Optional<ClusterObject> readOwned(ClusterObject object) {
        Optional<ClusterObject> found = objects.get(object.kind(), object.name());
        if (found.filter(stored -> !isOwned(stored)).isPresent()) {
            throw TenantUnavailable.byObject(object, names.tenant());
        }
        return found;
    }

    private boolean isOwned(ClusterObject object) {
        return object.label(ObjectMetadata.TENANT_LABEL)
                        .filter(names.tenant()::equals)
                        .isPresent()
                || resource.known()
                        .filter(tenant -> object.isOwnedBy(tenant.object()))
                        .isPresent();
    }
    /**
     * Shrinks the cache between operations. The version of each object is kept, so that changes by other clients can
     * still be detected.
     */
    public synchronized void trim() {
        resource.trim();
        applied.clear();
        lastPut.keySet().retainAll(secrets.keySet());
        live.replaceAll((id, object) -> object.versionAlone());
        secrets.replaceAll((name, secret) -> secret.with(null, "metadata", "managedFields"));
        replicas = replicas.stream()
                .map(pod -> new PodView(pod.object().with(null, "spec").with(null, "metadata", "managedFields")))
                .toList();
    }
}
