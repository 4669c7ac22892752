package io.hcp.core.internal.cluster;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.TenantUnavailable;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.PodCertificates;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.PkiContent;
import io.hcp.pki.RenewalPolicy;
import io.hcp.pki.TenantPki;
import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this process has in hands of one tenant: its own object, its Secrets as they were read or stored last, and what
 * goes into its status. All but its own object is forgotten as soon as that is seen to be gone or another one: a tenant
 * that was made anew has other keys. Thread-safe.
 */
final class TenantCache {
    private final TenantNames names;
    private final UnderCluster cluster;
    private final TenantResource resource;
    private final ClusterDataStores stores;
    private final ClusterJournal journal;
    private final FailedChanges failedChanges;
    private final ProbeResults visited = new ProbeResults();
    private final ObservedChanges changes = new ObservedChanges();
    private final AdmittedDrift drift;
    private final Clock clock;
    private final IssuingClock issuing;
    private final RenewalPolicy renewal;
    private final Map<String, ClusterObject> secrets = new HashMap<>();
    private final Map<String, ClusterObject> live = new HashMap<>();

    /** Authorities and keys, and what Secrets say of them. */
    private record KnownAuthorities(Map<String, Map<String, Object>> texts, TenantPki authorities) {}

    /** What was drawn last, and of what. */
    private record RenderedObjects(List<Object> from, DesiredObjects desired) {}

    private Optional<KnownAuthorities> made = Optional.empty();
    private Optional<RenderedObjects> drawn = Optional.empty();
    private List<ClusterObject> replicas = List.of();
    private Optional<String> owner = Optional.empty();
    private boolean forgotten;

    /** What the tenant's own object said of its keys before the Secrets were read. */
    private Optional<String> keys = Optional.empty();

    TenantCache(String tenant, UnderCluster cluster, Time time, RenewalPolicy renewal, FailedChanges failedChanges) {
        this.names = new TenantNames(cluster.namespace(), tenant);
        this.cluster = cluster;
        this.drift = new AdmittedDrift(cluster.objects());
        this.resource = new TenantResource(tenant, cluster, time);
        this.stores = new ClusterDataStores(cluster, time);
        this.journal = new ClusterJournal(resource, cluster, time);
        this.clock = time.clock();
        this.issuing = new IssuingClock(cluster, time);
        this.renewal = renewal;
        this.failedChanges = failedChanges;
    }

    TenantNames names() {
        return names;
    }

    Map<String, String> labels() {
        return Map.of(ObjectMetadata.TENANT_LABEL, names.tenant());
    }

    /** Returns the claims of the volumes of its etcd. Copies that somebody made of them may have the same labels. */
    List<ClusterObject> claims() {
        return cluster.objects().list(Kind.VOLUME_CLAIM, labels()).stream()
                .filter(claim -> names.isClaim(claim.name()))
                .toList();
    }

    TenantResource resource() {
        return resource;
    }

    /** Returns the datastores that tenants share. */
    ClusterDataStores stores() {
        return stores;
    }

    ClusterJournal journal() {
        return journal;
    }

    /** Returns what all tenants of this process share of changes that failed. */
    FailedChanges failedChanges() {
        return failedChanges;
    }

    AdmittedDrift drift() {
        return drift;
    }

    ObservedChanges changes() {
        return changes;
    }

    ProbeResults visited() {
        return visited;
    }

    /** Stores the tenant's own object; what was found before it was there is the tenant's. */
    synchronized void create(Lease lease, TenantRecord record) {
        resource.create(lease, record);
        owner = resource.uid();
    }

    /** Lets the tenant's own object go, and forgets all that was the tenant's. */
    void release(Lease lease) {
        resource.release(lease);
        forgetOthers();
    }

    private synchronized void forgetOthers() {
        if (!owner.equals(resource.uid())) {
            owner = resource.uid();
            forgotten = true;
            secrets.clear();
            live.clear();
            made = Optional.empty();
            replicas = List.of();
            visited.forget();
            journal.forget();
        }
    }

    /** Reads the tenant's Secrets anew. */
    SecretTexts readSecrets() {
        forgetOthers();
        Optional<String> before = presentKeys();
        var found = cluster.objects().list(Kind.SECRET, labels());
        synchronized (this) {
            forgotten = false;
            keys = before;
            secrets.clear();
            found.forEach(secret -> secrets.put(secret.name(), secret));
            return new SecretTexts(names, secrets);
        }
    }

    private Optional<String> presentKeys() {
        return resource.seen().flatMap(own -> own.annotation(OwnObject.KEYS));
    }

    /** Returns the Secrets as they were read or stored last; reads them if the tenant's own object tells of a rotation since. */
    SecretTexts secrets() {
        forgetOthers();
        synchronized (this) {
            if (!forgotten && keys.equals(presentKeys())) {
                return new SecretTexts(names, secrets);
            }
        }
        return readSecrets();
    }

    /** Returns the Secret of the cluster's authority, on which is noted what is needed when the tenant comes back. */
    Optional<ClusterObject> clusterAuthority() {
        return secrets().clusterAuthority();
    }

    /** Returns the authorities as they were read or stored last; empty if they are not known. Asks for nothing. */
    Optional<TenantPki> authorities() {
        SecretTexts known;
        synchronized (this) {
            forgetOthers();
            known = new SecretTexts(names, secrets);
        }
        return Observation.authoritiesOf(known) == Authorities.PRESENT
                ? Optional.of(authorities(known))
                : Optional.empty();
    }

    /** Returns authorities and keys. That those belong together which were made here needs no proof, which takes long. */
    TenantPki authorities(SecretTexts texts) {
        return made().filter(own -> own.texts().equals(texts.authorities()))
                .map(KnownAuthorities::authorities)
                .orElseGet(() -> new PkiContent(texts).loadAuthorities());
    }

    private synchronized Optional<KnownAuthorities> made() {
        return made;
    }

    /** Remembers authorities and keys, and the texts that were to be stored of them: others may have been there before. */
    synchronized void made(SecretTexts texts, TenantPki authorities) {
        made = Optional.of(new KnownAuthorities(texts.authorities(), authorities));
    }

    /** Returns what pods are given by a description, as far as the Secrets are known. */
    PodFiles files(TenantControlPlane described) {
        return files(secrets(), described);
    }

    PodFiles files(SecretTexts texts, TenantControlPlane described) {
        TenantPki authorities = authorities(texts);
        TenantPki roots = stores.authority(described).map(authorities::sharing).orElse(authorities);
        TenantPki pki = new PkiContent(texts).load(PodCertificates.definitions(described, names), roots);
        return new PodFiles(texts, described, pki, clock, renewal);
    }

    /** Returns when certificates are renewed. */
    RenewalPolicy renewal() {
        return renewal;
    }

    /** Returns which certificates to issue again; none is renewed as long as the clock may be wrong. */
    List<String> outdated(PodFiles files) {
        return issuing.problem().isEmpty() ? files.outdated() : files.unusable();
    }

    /** Returns what a record means here. Several steps of an operation need it, and to draw it takes longer than they do. */
    DesiredObjects desired(TenantRecord tenant, Optional<StoreAddress> store) {
        return desired(tenant, store, resource.known().map(OwnObject::object));
    }

    private synchronized DesiredObjects desired(
            TenantRecord tenant, Optional<StoreAddress> store, Optional<ClusterObject> own) {
        List<Object> from = List.of(
                own.flatMap(ClusterObject::uid), tenant.spec(), tenant.encryption(), tenant.renderRevision(), store);
        DesiredObjects desired = drawn.filter(last -> last.from().equals(from))
                .map(RenderedObjects::desired)
                .orElseGet(() -> new ObjectRenderer(names, own).desired(tenant, store));
        drawn = Optional.of(new RenderedObjects(from, desired));
        return desired;
    }

    /** Returns an object as it was read or stored last. */
    synchronized Optional<ClusterObject> live(String id) {
        forgetOthers();
        return Optional.ofNullable(live.get(id));
    }

    /** Returns the objects of a kind as they were read or stored last. */
    synchronized List<ClusterObject> live(Kind kind) {
        forgetOthers();
        return live.values().stream()
                .filter(object -> object.kind().equals(kind))
                .toList();
    }

    /**
     * Finds an object by its name that lists did not show, as labels can be taken off.
     *
     * @param wanted what is to be there
     * @return the object, if it is there
     * @throws HcpException with kind {@code BLOCKED} if it is somebody else's
     */
    Optional<ClusterObject> find(ClusterObject wanted) {
        Optional<ClusterObject> found = cluster.objects().get(wanted.kind(), wanted.name());
        if (found.filter(object -> !isOurs(object)).isPresent()) {
            throw TenantUnavailable.byObject(wanted, names.tenant());
        }
        return found;
    }

    /** Reads an object that others changed since it was seen. */
    void lookAgain(ClusterObject wanted) {
        find(wanted).ifPresentOrElse(this::seen, () -> gone(wanted));
    }

    private boolean isOurs(ClusterObject found) {
        return found.label(ObjectMetadata.TENANT_LABEL)
                        .filter(names.tenant()::equals)
                        .isPresent()
                || resource.known().filter(own -> found.isOwnedBy(own.object())).isPresent();
    }

    /** Remembers the replicas that answered last. */
    synchronized void seenReplicas(List<ClusterObject> pods) {
        forgetOthers();
        replicas = List.copyOf(pods);
    }

    /** Returns the replicas that answered last; empty if none is known. */
    synchronized List<ClusterObject> replicas() {
        forgetOthers();
        return replicas;
    }

    /**
     * Lets go of what only work needs: of each object its version stays, by which it is told what others have changed. With
     * many tenants that is most of the memory.
     */
    synchronized void rest() {
        resource.rest();
        live.replaceAll((id, object) -> object.versionAlone());
        made = Optional.empty();
        drawn = Optional.empty();
        secrets.replaceAll((name, secret) -> secret.with(null, "metadata", "managedFields"));
        replicas = replicas.stream()
                .map(pod -> pod.with(null, "spec").with(null, "metadata", "managedFields"))
                .toList();
    }

    /** Remembers an object that was read or stored. */
    synchronized void seen(ClusterObject object) {
        forgetOthers();
        live.put(object.id(), object);
        if (object.kind().equals(Kind.SECRET)) {
            secrets.put(object.name(), object);
        }
    }

    /** Deletes an object that is not needed any more, and forgets it. */
    void delete(Lease lease, ClusterObject object) {
        cluster.objects().delete(lease, object);
        gone(object);
    }

    /** Forgets an object that was deleted. */
    synchronized void gone(ClusterObject object) {
        live.remove(object.id());
    }

    /** Remembers all that is there now, and nothing that was there before. */
    synchronized void seen(Collection<ClusterObject> objects) {
        forgetOthers();
        changes.compare(objects, live);
        live.clear();
        replicas = List.of();
        objects.forEach(object -> live.put(object.id(), object));
    }
}
