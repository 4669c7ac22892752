package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ClientEndpoint;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.plan.TenantContent;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at a tenant, as plans need it: each kind of objects is listed once, and of a new tenant only what could be left. */
final class Observation {
    /** All but Secrets, which are listed in any case. */
    private static final List<Kind> NAMED =
            Kind.OWNED.stream().filter(kind -> !kind.equals(Kind.SECRET)).toList();

    private static final List<Kind> WORKLOADS = List.of(Kind.STATEFUL_SET, Kind.DEPLOYMENT);

    private final TenantCache cache;
    private final UnderCluster cluster;

    Observation(TenantCache cache, UnderCluster cluster) {
        this.cache = cache;
        this.cluster = cluster;
    }

    /** What was found before it is known what is wanted. */
    record Found(
            Optional<OwnObject> own, SecretTexts secrets, List<ClusterObject> claims, Map<String, ClusterObject> live) {
        private Optional<ClusterObject> clusterAuthority() {
            return secrets.clusterAuthority();
        }

        /** An own object without what is kept of it may have been made anew by somebody else since the deletion. */
        private boolean isGone() {
            return own.flatMap(OwnObject::kept).isEmpty();
        }

        Optional<String> retainedId() {
            return isGone() ? noted() : Optional.empty();
        }

        private Optional<String> noted() {
            return clusterAuthority().flatMap(ca -> ca.annotation(OwnObject.RETAINED_ID));
        }

        Optional<TenantRecord> retained() {
            return clusterAuthority().flatMap(OwnObject::retained);
        }

        /** The record, also of a tenant that is to come back with a description. */
        Optional<TenantRecord> record() {
            return own.map(found -> found.record(clusterAuthority())).or(this::retained);
        }

        /** The record on which a description has to follow; what was retained is that only if the description names it. */
        Optional<TenantRecord> before(TenantControlPlane written) {
            if (isGone() && !isStarted()) {
                return Optional.empty(); // kubectl may have written a description that nobody has carried out
            }
            Optional<String> id = retainedId();
            return id.isEmpty() ? record() : retained().filter(record -> id.equals(written.tenantId()));
        }

        /** Whether a description is another one than was carried out last, no matter who has written it. */
        boolean isChangedBy(TenantControlPlane wanted) {
            return isGone()
                    || !own.orElseThrow().spec().equals(wanted)
                    || own.orElseThrow().object().number("metadata", "generation")
                            > own.orElseThrow().object().number("status", "observedGeneration");
        }

        Optional<TenantRecord> recordToDelete() {
            return own.map(found -> found.recordToDelete(clusterAuthority()));
        }

        /** Whether nothing has to be added to the tenant's own object, nor taken from what was noted for its return. */
        boolean isWhole() {
            return own.filter(OwnObject::isWhole).isPresent() && noted().isEmpty();
        }

        /**
         * Whether etcd has more members than described: a later description may have been begun, and without its members etcd has no
         * quorum.
         */
        boolean hasMoreMembers(TenantControlPlane described) {
            return Optional.ofNullable(live.get("StatefulSet " + secrets.names().etcd()))
                    .filter(set -> set.number("spec", "replicas") > PodTopology.members(described))
                    .isPresent();
        }

        /** Whether something of the tenant is there without what is kept of it. */
        boolean isLost() {
            return isStarted() && isGone() && retained().isEmpty();
        }

        private boolean isStarted() {
            return !claims.isEmpty() || authorities() != Authorities.ABSENT;
        }

        Authorities authorities() {
            return authoritiesOf(secrets);
        }

        /** Without those that never got a volume: there is nothing to keep. */
        private VolumeClaims filledVolumes() {
            return new Found(
                            own,
                            secrets,
                            claims.stream()
                                    .filter(claim -> !VolumeClaims.isEmpty(claim))
                                    .toList(),
                            live)
                    .volumes();
        }

        private VolumeClaims volumes() {
            return VolumeClaims.of(claims, own.map(OwnObject::volumes).orElse(List.of()))
                    .choosing(own.flatMap(OwnObject::recoverFrom));
        }
    }

    static Authorities authoritiesOf(SecretTexts secrets) {
        List<String> all = secrets.needed();
        long there = all.stream().filter(secrets.secrets()::containsKey).count();
        if (there == 0) {
            return Authorities.ABSENT;
        }
        return there == all.size() ? Authorities.PRESENT : Authorities.PARTIAL;
    }

    /** What is there of a tenant that is to go: damage is not looked for, since it must not keep it from being removed. */
    ObservedClusterTenant forDeletion(Found found) {
        return new ObservedClusterTenant(
                found.recordToDelete(),
                true,
                false,
                found.retainedId(),
                found.authorities(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                found.filledVolumes(),
                found.live(),
                List.of(),
                false,
                Map.of(),
                TenantContent.WELL,
                found.recordToDelete().flatMap(cache.stores().tenants()::toLeave),
                false,
                Map.of(),
                Served.of(found.clusterAuthority()));
    }

    Found find() {
        Optional<OwnObject> own = cache.resource().read();
        return find(own, own.map(Observation::kinds).orElse(List.of()));
    }

    private static List<Kind> kinds(OwnObject own) {
        return own.hasNetworkPolicy()
                ? Stream.concat(NAMED.stream(), Stream.of(Kind.NETWORK_POLICY)).toList()
                : NAMED;
    }

    /**
     * Finds what runs, and also what has lost the tenant's own object; the rest goes without being looked at. Of a tenant of which nothing
     * is to stay all goes that there may be, by its labels.
     */
    Found findToDelete() {
        Optional<OwnObject> own = cache.resource().read();
        if (own.filter(found -> found.leavesNothing() && !hasSavedObjects(found))
                .isEmpty()) {
            return withWorkloadsOfPods(find(own, WORKLOADS));
        }
        return new Found(own, new SecretTexts(cache.names(), Map.of()), List.of(), workloads(own));
    }

    /** Only a tenant in a shared datastore can have been adopted. */
    private boolean hasSavedObjects(OwnObject own) {
        return own.object().text("spec", "dataStore", "name").isPresent()
                && cluster.objects().get(Kind.SECRET, cache.names().adoption()).isPresent();
    }

    /**
     * Adds workloads that are gone and whose pods are still there. A process that is killed while it stops a tenant leaves pods without an
     * owner, which run until somebody deletes them.
     */
    Found withWorkloadsOfPods(Found found) {
        Map<String, ClusterObject> missing = workloads(found.own());
        missing.keySet().removeAll(found.live().keySet());
        if (missing.isEmpty()) {
            return found;
        }
        Set<Kind> left = cluster.objects().listMetadata(Kind.POD, cache.labels()).stream()
                .map(pod -> Members.isMember(pod) ? Kind.STATEFUL_SET : Kind.DEPLOYMENT)
                .collect(Collectors.toSet());
        missing.values().removeIf(workload -> !left.contains(workload.kind()));
        missing.putAll(found.live());
        return new Found(found.own(), found.secrets(), found.claims(), missing);
    }

    /** Those that a tenant can have. */
    private Map<String, ClusterObject> workloads(Optional<OwnObject> own) {
        TenantNames names = cache.names();
        Stream<ClusterObject> etcd = own.flatMap(found -> found.object().text("spec", "dataStore", "name"))
                        .isPresent()
                ? Stream.of()
                : Stream.of(ClusterObject.named(Kind.STATEFUL_SET, names.namespace(), names.etcd()));
        return Stream.concat(
                        Stream.of(ClusterObject.named(Kind.DEPLOYMENT, names.namespace(), names.controlPlane())), etcd)
                .collect(Collectors.toMap(ClusterObject::id, object -> object, (one, other) -> one, TreeMap::new));
    }

    private Found find(Optional<OwnObject> own, List<Kind> kinds) {
        SecretTexts secrets = cache.readSecrets();
        List<ClusterObject> claims = cache.claims();
        Map<String, ClusterObject> live = new TreeMap<>();
        kinds.stream()
                .flatMap(kind -> cluster.objects().list(kind, cache.labels()).stream())
                .forEach(object -> live.put(object.id(), object));
        ClusterObject etcd = live.get("StatefulSet " + cache.names().etcd());
        boolean proven = etcd != null
                && own.filter(found -> isToRecordClaims(found, etcd)).isPresent();
        cache.resource().found(proven ? claims : List.of());
        cache.seen(Stream.concat(live.values().stream(), secrets.secrets().values().stream())
                .toList());
        return new Found(own, secrets, claims, live);
    }

    /**
     * New claims are recorded once all members are ready. If a member is unready and none are recorded, a quorum is enough: without a
     * record, deleting its claim would not get it replaced.
     */
    private static boolean isToRecordClaims(OwnObject own, ClusterObject etcd) {
        return Rollout.areMembersReady(etcd)
                ? own.isBootstrapped()
                : own.volumes().isEmpty() && Rollout.hasQuorum(etcd);
    }

    /** What plans are made from, once it is known what is wanted. */
    ObservedClusterTenant of(Found found, TenantControlPlane wanted) {
        Optional<TenantRecord> record = found.record();
        boolean deleting = record.map(TenantRecord::deleting).orElse(false);
        Optional<StoreState> store = deleting || found.isLost()
                ? Optional.empty()
                : cache.stores().tenants().look(wanted);
        boolean drawn = new ClientEndpoint(wanted).isKnown() && !deleting && !found.isLost();
        Files files = drawn && found.authorities() == Authorities.PRESENT
                ? files(found, wanted)
                : new Files(Optional.empty(), List.of(), List.of());
        Optional<JournalEntry> last = cache.journal().known();
        return new ObservedClusterTenant(
                record,
                found.isWhole(),
                found.isLost(),
                found.retainedId(),
                found.authorities(),
                files.damage(),
                files.outdated(),
                files.drifted(),
                record.map(known -> damagedKeys(found.secrets(), known)).orElse(List.of()),
                found.volumes(),
                found.live(),
                stale(found),
                isUnfinished(found, last),
                last.<Map<String, Duration>>map(JournalEntry::took).orElseGet(Map::of),
                content(found, wanted),
                store,
                KeyRollout.first(wanted, found.secrets()).isPresent(),
                Map.of(),
                Served.of(found.clusterAuthority()));
    }

    private TenantContent content(Found found, TenantControlPlane wanted) {
        TenantContent seen = cache.visited().inside();
        TenantContent content = found.own()
                .flatMap(own -> own.object().annotation(OwnObject.UNCHECKED_CREDENTIALS))
                .map(any -> seen.withUncheckedRoles())
                .orElse(seen);
        return isJoiningOutdated(found, wanted) ? content.withOutdated("ConfigMap kubeadm-config") : content;
    }

    /** Whether kubeadm would read in the tenant what it was before a change. Nobody has looked there since. */
    private boolean isJoiningOutdated(Found found, TenantControlPlane wanted) {
        Optional<TenantControlPlane> served = found.record()
                .filter(TenantRecord::bootstrapped)
                .map(TenantRecord::servedSpec)
                .filter(before -> new ClientEndpoint(before).isKnown());
        if (served.isEmpty() || !new ClientEndpoint(wanted).isKnown()) {
            return false;
        }
        boolean upgraded = found.own()
                .flatMap(own -> own.object().text("status", "version"))
                .filter(version -> !version.equals(wanted.kubernetesVersion().toString()))
                .isPresent();
        return upgraded
                || cache.journal()
                        .known()
                        .filter(last -> last.isBetween(ClusterTask.RECORD.title(), ClusterTask.PUBLISH.title()))
                        .isPresent()
                || !ObjectRenderer.joining(wanted).isLike(ObjectRenderer.joining(served.get()));
    }

    private static List<String> damagedKeys(SecretTexts secrets, TenantRecord record) {
        return record.encryption().storedKeys().stream()
                .filter(key -> secrets.encryptionKey(key).isEmpty())
                .toList();
    }

    private record Files(Optional<String> damage, List<String> outdated, List<String> drifted) {}

    private Files files(Found found, TenantControlPlane wanted) {
        TenantRecord planned = TenantRecord.planned(wanted, found.record());
        try {
            PodFiles files = cache.files(found.secrets(), wanted);
            List<String> outdated = cache.outdated(files);
            boolean keyToCome = planned.encryption().storedKeys().stream()
                    .anyMatch(key -> found.secrets().encryptionKey(key).isEmpty());
            if (!outdated.isEmpty() || keyToCome) {
                return new Files(Optional.empty(), outdated, keyToCome ? List.of("encryption") : List.of());
            }
            ObjectRenderer renderer =
                    new ObjectRenderer(cache.names(), found.own().map(OwnObject::object));
            TenantObjects objects = renderer.objects(planned, cache.stores().address(wanted));
            List<String> drifted = files.render(objects, new ClientEndpoint(wanted).url()).stream()
                    .map(ObjectRenderer::drawn)
                    .filter(secret -> differs(secret, found.secrets()))
                    .map(ClusterObject::name)
                    .toList();
            return new Files(Optional.empty(), outdated, drifted);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.PKI_DAMAGED) {
                return new Files(Optional.of(Finding.of(e).problem()), List.of(), List.of());
            }
            throw e;
        }
    }

    private boolean differs(ClusterObject wanted, SecretTexts secrets) {
        ClusterObject live = secrets.secrets().get(wanted.name());
        return live == null || !cache.drift().between(wanted, live).isEmpty();
    }

    /** Pods of etcd that are to be exchanged: looked for only if the StatefulSet leaves open that there are some. */
    private List<String> stale(Found found) {
        TenantNames names = cache.names();
        ClusterObject set = found.live().get("StatefulSet " + names.etcd());
        if (set == null || !Members.mayBeStale(set)) {
            return List.of();
        }
        return Members.stale(cluster.objects().list(Kind.POD, Members.labels(names)), set).stream()
                .map(ClusterObject::name)
                .toList();
    }

    /** A rollout tells that of itself, unless it had not begun; whether certificates were waited for nobody else knows. */
    private boolean isUnfinished(Found found, Optional<JournalEntry> last) {
        ClusterObject replicas = found.live().get("Deployment " + cache.names().controlPlane());
        boolean stalled = found.own()
                .map(OwnObject::object)
                .filter(StatusConditions::isStalled)
                .isPresent();
        return (replicas != null && Members.mayBeStale(replicas)) || stalled || isLeftToWaitFor(last);
    }

    /** After a refusal that is not known any more. */
    private static boolean isLeftToWaitFor(Optional<JournalEntry> last) {
        return last.map(JournalEntry::operation)
                .filter(operation -> Refusal.is(operation)
                        || operation.steps().stream()
                                .anyMatch(step -> step.id().equals(ClusterTask.AWAIT_ROLLOUT.title())
                                        && step.state() != StepState.DONE))
                .isPresent();
    }
}
