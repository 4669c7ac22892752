package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.request.LastSnapshot;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Takes a tenant away: clients before servers, what its object depends on before the object. */
record Removal(TenantCache cache, UnderCluster cluster, Time time, Lease lease) {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Longer than pods take to end when they are asked to. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** Nobody is to be served any more, and what was answered is stored. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Finding LEAVING = new Finding(
            "TakingLastSnapshot",
            "a last snapshot is to be there before the data goes",
            "see its TenantSnapshot, or set spec.lifecycle.deletionPolicy to Retain to keep the data where it is"
                    + " instead");

    /**
     * Ends the replicas. They are killed, since a Deployment would give them time to drain; where roles are older, they drain.
     *
     * @param alone whether the datastore stays for a while, and is not to be evicted by others
     * @param waits whether to wait for killed ones; otherwise {@link #stopDatastore} comes next, and waits for all pods
     */
    String stopControlPlane(boolean alone, boolean waits) {
        deleteBudgets(alone ? Map.of(ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.CONTROL_PLANE) : Map.of());
        boolean kills = OptionalRequest.orElse(false, () -> {
            cluster.objects().orphanAll(lease, Kind.REPLICA_SET, cache.labels());
            return true;
        });
        // At once, before it creates another ReplicaSet: the pods of that would get their whole grace period.
        deleteAll(Kind.DEPLOYMENT);
        List<ClusterObject> pods = pods();
        if (kills) {
            kill(pods, Members::isReplica);
        }
        if (kills && !waits) {
            pods.forEach(cache::seen);
            return "its replicas were killed";
        }
        pods.stream().filter(pod -> !Members.isReplica(pod)).forEach(cache::seen); // they are next
        awaitEnd(pods.stream().filter(Members::isReplica).toList(), Kind.DEPLOYMENT);
        return "no replica is left";
    }

    private void kill(List<ClusterObject> pods, Predicate<ClusterObject> which) {
        pods.stream().filter(which).forEach(pod -> cluster.objects().end(lease, pod, GRACE));
    }

    /**
     * Has a last snapshot taken. That it is there is noted at the tenant's own object before anything goes: others can delete the
     * object that tells of it.
     *
     * @param tenant whose
     * @param policy sees to it that one is still wanted: the description can be edited meanwhile
     */
    String leaveSnapshot(TenantRecord tenant, Runnable policy) {
        OwnObject own = cache.resource().require();
        Optional<String> before = LastSnapshot.taken(own);
        if (before.isPresent()) {
            return "TenantSnapshot " + before.get() + ", taken before";
        }
        cache.journal().note(facts -> facts.withWaiting(Optional.of(LEAVING)));
        RevivedEtcd etcd = new RevivedEtcd(cache, cluster, time, lease);
        String recipient = tenant.spec().lifecycle().snapshotRecipient().orElseThrow();
        String taken;
        try {
            taken = new LastSnapshot(cluster, own.object(), recipient).await(lease, cache.labels(), () -> {
                policy.run();
                etcd.ensure(tenant);
            });
        } finally { // or the status would show this instead of a failure and its remedy
            cache.journal().note(facts -> facts.withWaiting(Optional.empty()));
        }
        cache.resource().edit(lease, object -> OwnObject.withLastSnapshot(object, taken));
        return "TenantSnapshot " + taken;
    }

    /**
     * With the members go the claims that somebody has deleted: none may go of a tenant whose data is to stay.
     *
     * @param retain whether it is
     * @param alone whether it was not stopped with the control plane
     */
    String stopDatastore(boolean retain, boolean alone) {
        if (retain) {
            new RetainedClaims(cache, cluster, lease).beforeMembersStop();
        }
        if (alone) {
            deleteBudgets(Map.of());
        }
        deleteAll(Kind.STATEFUL_SET); // not orphaned, which would leave its ControllerRevisions for ever
        if (!alone) {
            kill(cache.live(Kind.POD), Members::isMember);
        }
        awaitEnd(cache.live(Kind.POD), Kind.STATEFUL_SET);
        for (List<ClusterObject> left = pods(); !left.isEmpty(); left = pods()) {
            awaitEnd(left, Kind.STATEFUL_SET); // made in the last moment, or not known before
        }
        return "no pod is left";
    }

    private List<ClusterObject> pods() {
        return cluster.objects().listMetadata(Kind.POD, cache.labels());
    }

    /** They go before their workloads: the under cluster complains of one that has none. */
    private void deleteBudgets(Map<String, String> more) {
        deleteAll(Kind.DISRUPTION_BUDGET, labels(more));
    }

    private Map<String, String> labels(Map<String, String> more) {
        Map<String, String> labels = new TreeMap<>(cache.labels());
        labels.putAll(more);
        return labels;
    }

    /** Somebody may have made their workload anew, or they may have none: if they do not end soon, both are deleted. */
    private void awaitEnd(List<ClusterObject> pods, Kind workloads) {
        long deadline = time.nanoTime() + LIMIT.toNanos();
        Duration patience = PATIENCE;
        for (ClusterObject pod : pods) {
            while (!cluster.objects().awaitEnd(pod, Time.min(patience, time.left(deadline)))) {
                if (time.left(deadline).isZero()) {
                    throw new HcpException(
                            ErrorKind.TIMEOUT,
                            "pod %s did not end within %s".formatted(pod.name(), LIMIT),
                            "see whether its node is there; force its deletion if it is gone for good");
                }
                deleteAll(workloads);
                cluster.objects().delete(lease, pod);
                patience = patience.multipliedBy(2); // of many tenants, pods end late
            }
        }
    }

    /**
     * Deletes all that is left.
     *
     * @param first is given the tenant's object as it is now, before anything is deleted
     */
    String remove(Consumer<Optional<OwnObject>> first) {
        List<ClusterObject> secrets = cluster.objects().listMetadata(Kind.SECRET, cache.labels());
        List<ClusterObject> unique = new ArrayList<>(
                secrets.stream().filter(secret -> !isReplaceable(secret)).toList());
        cluster.objects().listMetadata(Kind.VOLUME_CLAIM, cache.labels()).stream()
                .filter(claim -> cache.names().isClaim(claim.name()))
                .forEach(unique::add);
        deleteWithServices(unique, first);
        secrets.stream()
                .filter(Removal::isReplaceable)
                .flatMap(secret -> secret.label(ObjectMetadata.COMPONENT_LABEL).stream())
                .distinct()
                .forEach(
                        component -> deleteAll(Kind.SECRET, labels(Map.of(ObjectMetadata.COMPONENT_LABEL, component))));
        deleteAll(Kind.SERVICE_ACCOUNT);
        deleteNetworkPolicy();
        cache.release(lease);
        return "nothing is left";
    }

    private static boolean isReplaceable(ClusterObject secret) {
        return secret.label(ObjectMetadata.COMPONENT_LABEL).isPresent() && !SecretTexts.isIrreplaceable(secret);
    }

    /**
     * Deletes what nobody can make again as it was, Services with their addresses too, each by its uid. This process may have slept since
     * it was given the right to delete: what has the tenant's labels by then may be that of another one of its name.
     */
    private void deleteWithServices(List<ClusterObject> found, Consumer<Optional<OwnObject>> first) {
        List<ClusterObject> all = new ArrayList<>(found);
        all.addAll(cluster.objects().listMetadata(Kind.SERVICE, cache.labels()));
        Optional<OwnObject> now = cache.resource().read();
        if (now.filter(own -> !own.object().isDeleting()).isPresent()) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "tenant \"%s\" was replaced by another one of the same name meanwhile"
                            .formatted(cache.names().tenant()),
                    "look at it as it is now, then decide again");
        }
        first.accept(now);
        all.forEach(object -> cache.delete(lease, object));
    }

    /** Volumes, authorities and keys stay, and on the cluster's authority what is needed to go on with them. */
    String retain(TenantRecord from) {
        SecretTexts secrets = cache.readSecrets();
        String name = cache.names().authority(Authority.CLUSTER);
        Optional<ClusterObject> authority = secrets.clusterAuthority();
        if (lacksClusterAuthority(secrets)) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "the data of tenant \"%s\" cannot be retained without Secret %s, on which that is recorded"
                            .formatted(cache.names().tenant(), name),
                    "restore the Secret from a backup: without it the tenant could not come back. Or, if its data is not needed, set spec.lifecycle.deletionPolicy to Delete");
        }
        String tenantId = authority
                .map(secret -> note(secret, from))
                .orElseGet(() -> from.spec().tenantId().orElseThrow());
        // What is kept is told by what it is: a record that names the keys may be lost.
        cluster.objects().list(Kind.SECRET, cache.labels()).stream()
                .filter(secret -> !SecretTexts.isIrreplaceable(secret))
                .forEach(secret -> cache.delete(lease, secret));
        deleteWithServices(List.of(), own -> {});
        deleteAll(Kind.SERVICE_ACCOUNT);
        deleteNetworkPolicy();
        boolean data =
                from.spec().dataStore().name().isPresent() || !cache.claims().isEmpty();
        cache.release(lease);
        return data
                ? "apply the tenant with tenantId " + tenantId + " to bring it back"
                : "there was no volume any more; its keys are kept under tenantId " + tenantId;
    }

    /** Whether the Secret is gone on which retained data is recorded, while other authorities or keys are there. */
    static boolean lacksClusterAuthority(SecretTexts secrets) {
        return secrets.clusterAuthority().isEmpty()
                && secrets.secrets().values().stream().anyMatch(SecretTexts::isIrreplaceable);
    }

    /** Notes whose data it is, and returns the id; a description that was never carried out does not replace a note. */
    private String note(ClusterObject authority, TenantRecord from) {
        Optional<String> own = cache.resource().read().flatMap(OwnObject::keptText);
        Optional<String> noted = authority.annotation(OwnObject.RETAINED_ID);
        if (own.isEmpty() && noted.isPresent()) {
            return noted.get();
        }
        Optional<String> kept = own.or(() -> OwnObject.notedText(authority));
        cluster.objects().replace(lease, OwnObject.retaining(authority, from.spec(), kept));
        return from.spec().tenantId().orElseThrow();
    }

    private void deleteNetworkPolicy() {
        if (cache.resource().known().filter(OwnObject::hasNetworkPolicy).isPresent()) {
            deleteAll(Kind.NETWORK_POLICY);
        }
    }

    /** What comes later follows its owner. */
    private void deleteAll(Kind... kinds) {
        for (Kind kind : kinds) {
            deleteAll(kind, cache.labels());
        }
    }

    private void deleteAll(Kind kind, Map<String, String> labels) {
        cluster.objects().deleteAll(lease, kind, labels);
        cache.live(kind).forEach(cache::gone);
    }
}
