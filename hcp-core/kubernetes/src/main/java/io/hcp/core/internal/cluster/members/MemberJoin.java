package io.hcp.core.internal.cluster.members;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.Member;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Adds members to a running etcd cluster. These are new members, or members that lost their volume. A member that
 * simply started without data would bootstrap a second cluster or exit. So each member is added as a learner, is
 * started with the flags for joining a cluster, and is promoted once it has caught up.
 */
public record MemberJoin(
        TenantNames names, TenantWorkloads workloads, MemberConnections connections, EtcdRoll roll, MemberWait waits) {
    /**
     * The timeout for a membership change. etcd rejects such a change until its members have been connected for 5
     * seconds.
     */
    private static final Duration CHANGE_LIMIT = Duration.ofMinutes(1);

    /**
     * Replaces the etcd members whose PersistentVolumeClaims were recreated. A member that becomes
     * ready and voting by itself is left alone.
     */
    public String replace(MemberContext context) {
        List<String> claims =
                VolumeClaims.of(workloads.claims(), context.recordedVolumes()).renewed();
        // A member that the spec adds must not start before it has joined.
        int existing = members();
        boolean grows = existing > 0 && existing < context.members();
        EtcdObjects rendered = context.etcd(grows ? existing : context.members());
        ClusterObject statefulSet = grows ? Models.tree(rendered.statefulSet()) : context.statefulSet();
        List<String> replaced = new ArrayList<>();
        for (String claim : claims) {
            String member = names.memberOf(claim);
            if (!waits.becomesReady(member) || !isVoting(context, member)) {
                join(context, member, rendered);
                replaced.add(member);
            }
        }
        context.apply(statefulSet);
        String rolled = roll.run(context.lease(), statefulSet).orElse("nothing else to do");
        return replaced.isEmpty()
                ? "all members have their data"
                : "replaced " + String.join(", ", replaced) + "; " + rolled;
    }
    /**
     * Adds the missing etcd members one at a time. A member whose PersistentVolumeClaim was recreated has no data, so
     * it counts as missing even if etcd still lists it.
     */
    public String add(MemberContext context, Runnable afterEach) {
        int desired = context.members();
        repairSingleMember(context);
        List<String> withData =
                VolumeClaims.of(workloads.claims(), context.recordedVolumes()).preexisting();
        // Only one of two members has data. It has a quorum only if the other member was still a learner. The planner
        // cannot know that, so wait until the member with data is ready.
        if (withData.size() == 1 && members() == 2) {
            waits.requireSurvivor(names.memberOf(withData.get(0)));
        }
        List<String> added = new ArrayList<>();
        for (int ordinal = 0; ordinal < desired; ordinal++) {
            String member = names.member(ordinal);
            // The first member has founded the cluster. It can be a learner only while two others replace it.
            boolean mayBeLearner = ordinal > 0 || withData.size() > 2;
            if (withData.contains(names.claim(member))
                    ? mayBeLearner && !isVoting(context, member)
                    : !wasAdded(context, member)) {
                join(context, member, context.etcd(Math.max(ordinal + 1, members())));
                added.add(member);
                afterEach.run();
            }
        }
        return added.isEmpty() ? "all members are voting members" : "added " + String.join(", ", added);
    }

    private boolean wasAdded(MemberContext context, String member) {
        return workloads.pod(member).isPresent() && waits.becomesReady(member) && isVoting(context, member);
    }

    private int members() {
        return workloads.etcd().map(set -> (int) set.replicas()).orElse(0);
    }
    /**
     * If etcd has a single member and that member does not become ready, restarts it with the new pod template. No
     * other member can be added until it is ready, because it holds the only copy of the data.
     */
    private void repairSingleMember(MemberContext context) {
        String member = names.member(0);
        if (members() == 1 && !waits.becomesReady(member)) {
            context.apply(context.etcd(1).statefulSet());
            workloads
                    .pod(member)
                    .filter(pod -> workloads
                            .etcd()
                            .filter(set -> set.stale(List.of(pod)).isEmpty())
                            .isEmpty())
                    .ifPresent(pod -> roll.deletePod(context.lease(), pod));
            waits.requireSurvivor(member);
        }
    }
    /** Whether etcd lists the member as voting. A member that an earlier attempt added may still be a learner. */
    private boolean isVoting(MemberContext context, String member) {
        return call(
                context,
                member,
                CHANGE_LIMIT,
                etcd -> find(etcd, member).filter(known -> !known.learner()).isPresent());
    }

    private Optional<Member> find(EtcdCluster etcd, String member) {
        return etcd.members().stream()
                .filter(known -> known.peerUrls().equals(peerUrls(member)))
                .findFirst();
    }

    private Set<String> peerUrls(String member) {
        return Set.of(PodTopology.peerUrl(names.etcd(), member));
    }
    /**
     * Adds the member as a learner, and promotes it to a voting member. Any existing pod and PersistentVolumeClaim of
     * the member are deleted: the pod has the wrong flags, and the data belongs to a member that etcd has removed.
     */
    private void join(MemberContext context, String member, EtcdObjects rendered) {
        ClusterObjects objects = workloads.objects();
        long learner = call(context, member, CHANGE_LIMIT, etcd -> addLearner(etcd, member));
        ClusterObject joining =
                Models.tree(rendered.joining(call(context, member, CHANGE_LIMIT, MemberJoin::podNames)));
        boolean hasPod = workloads.pod(member).isPresent();
        if (hasPod) {
            context.apply(joining);
        }
        Optional<ClusterObject> claim = workloads.claims().stream()
                .filter(found -> found.name().equals(names.claim(member)))
                .findFirst();
        claim.ifPresent(found -> objects.delete(context.lease(), found));
        if (hasPod) {
            // Read the pod again, because it may have been replaced in the meantime. A replacement pod would keep the
            // terminating PersistentVolumeClaim in use, and would join with the old data.
            workloads.pod(member).ifPresent(pod -> objects.delete(context.lease(), pod.object()));
        } else {
            claim.ifPresent(found -> objects.awaitEnd(found, CHANGE_LIMIT));
            context.apply(joining);
        }
        MemberConnections held = connections.holding(context.lease());
        var _ = waits.retry(
                context.lease(),
                member,
                MemberWait.COPY_LIMIT,
                () -> held.withLeader(member, etcd -> {
                    etcd.cluster().promote(learner);
                    return learner;
                }));
        waits.requireReady(member, "the other members keep serving");
    }
    /** Returns the pod names of all members, including learners. */
    private static List<String> podNames(EtcdCluster etcd) {
        return etcd.members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .map(url -> URI.create(url).getHost())
                .map(host -> host.substring(0, host.indexOf('.')))
                .sorted()
                .toList();
    }
    /**
     * Adds a learner and returns its member ID. An earlier member of the same name is removed first, because the leader
     * would assume that the member still has its old data.
     */
    private long addLearner(EtcdCluster etcd, String member) {
        find(etcd, member).ifPresent(before -> etcd.remove(before.id()));
        return etcd.addLearner(peerUrls(member)).id();
    }

    @CanIgnoreReturnValue
    private <T> T call(MemberContext context, String member, Duration limit, Function<EtcdCluster, T> call) {
        MemberConnections held = connections.holding(context.lease());
        return waits.retry(
                context.lease(),
                member,
                limit,
                () -> held.withMemberOtherThan(member, etcd -> call.apply(etcd.cluster())));
    }
}
