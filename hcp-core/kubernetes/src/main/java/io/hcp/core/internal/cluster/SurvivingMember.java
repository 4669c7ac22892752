package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.gateway.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Has a member of etcd go on without the others, most of which have lost their data. Each part is left out if it was done by an attempt
 * before: once others have joined, they may know more.
 */
record SurvivingMember(
        TenantCache cache, UnderCluster cluster, Lease lease, ServerSideApply applying, JoiningMembers members) {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /**
     * Isolates a member.
     *
     * @param claim the claim of its volume
     * @param wanted how many members there are to be
     * @param drawn etcd with a number of members
     */
    String isolate(String claim, int wanted, IntFunction<EtcdObjects> drawn) {
        String survivor = cache.names().memberOf(claim);
        EtcdObjects etcd = drawn.apply(VolumeClaims.ordinal(claim) + 1);
        new DatastoreStart(cache, cluster, lease, applying).note(cache.claims()); // a retained tenant's were forgotten
        boolean othersAreEmpty = lacksQuorum(wanted);
        if (!members.isReady(survivor) && (othersAreEmpty || (wanted > 1 && isNoneReady()))) {
            applying.apply(ObjectRenderer.drawn(etcd.surviving()));
            if (othersAreEmpty) {
                removeOthers(claim, survivor);
            }
            exchange(survivor);
        }
        if (isForced(survivor)) {
            if (!othersAreEmpty) {
                giveUpOthers(claim, survivor);
            }
            applying.apply(ObjectRenderer.drawn(etcd.joining(List.of(survivor))));
            exchange(survivor);
        }
        return "with the data of " + survivor;
    }

    private boolean isNoneReady() {
        return cluster.objects().list(Kind.POD, Members.labels(cache.names())).stream()
                .noneMatch(Members::isReady);
    }

    /** The record does not say which volumes are empty. So the others stay until the chosen one has shown that it has data. */
    private void giveUpOthers(String claim, String survivor) {
        members.requireSurvivor(survivor);
        cache.resource()
                .found(cache.claims().stream()
                        .filter(own -> own.name().equals(claim))
                        .toList());
        cache.resource().editStatus(lease, object -> cache.resource().noting(OwnObject.withoutVolumes(object)));
        removeOthers(claim, survivor);
    }

    private boolean lacksQuorum(int wanted) {
        return VolumeClaims.of(cache.claims(), cache.resource().require().volumes())
                .lackQuorum(wanted);
    }

    /** What is on their volumes is not the tenant's. Their pods end, for they have to begin without data. */
    private void removeOthers(String claim, String survivor) {
        cache.claims().stream()
                .filter(other -> !other.name().equals(claim))
                .forEach(other -> cluster.objects().delete(lease, other));
        cluster.objects().list(Kind.POD, Members.labels(cache.names())).stream()
                .filter(pod -> !pod.name().equals(survivor))
                .forEach(pod -> cluster.objects().delete(lease, pod));
    }

    private void exchange(String member) {
        Optional<ClusterObject> before = cluster.objects().get(Kind.POD, member);
        before.ifPresent(pod -> {
            DatastoreRoll.requireVolume(cache, pod);
            cluster.objects().delete(lease, pod);
            boolean unused = cluster.objects().awaitEnd(pod, LIMIT);
        });
        members.requireSurvivor(member);
    }

    private boolean isForced(String member) {
        return cluster.objects()
                .get(Kind.POD, member)
                .filter(pod -> pod.object("spec").toString().contains(EtcdObjects.FORCED))
                .isPresent();
    }
}
