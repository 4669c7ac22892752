package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.Member;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Has members of etcd copy everything from the others, which serve meanwhile: those that lost their volume, and those that are
 * new. One that starts with nothing would found another etcd, or end at once: so it is let in first without a vote, started as one
 * that joins, and given its vote when it has caught up. All of it can be done again after any interruption.
 */
record JoiningMembers(TenantCache cache, UnderCluster cluster, Time time, Lease lease, ServerSideApply applying) {
    /** One whose volume was brought back from a copy needs no other. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** The others agree to a change once they have been in touch for 5 s. */
    private static final Duration AGREED = Duration.ofMinutes(1);

    private static final Duration COPIED = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How long a pod may take to be created before it is looked for a refusal, and the longest time between two such looks. */
    private static final Duration CREATION = Duration.ofSeconds(2);

    private static final Duration LONGEST_PATIENCE = Duration.ofMinutes(1);

    private interface Call<T> {
        T make(EtcdClient etcd);
    }

    /** Replaces those that do not get along with the new volumes that they have. */
    String replace(List<String> claims, EtcdObjects drawn, DesiredObjects desired) {
        List<String> replaced = new ArrayList<>();
        for (String claim : claims) {
            String member = cache.names().memberOf(claim);
            if (!awaitReady(member, PATIENCE) || !isVoting(member)) {
                join(member, drawn);
                replaced.add(member);
            }
        }
        applying.apply(desired.statefulSet().orElseThrow());
        String rolled = new DatastoreRoll(cache, cluster, time, lease).run("nothing else to do", desired);
        return replaced.isEmpty() ? "all have their data" : "replaced " + String.join(", ", replaced) + "; " + rolled;
    }

    /**
     * Adds members one after the other, so that each begins as one of those that are there by then. Those whose volumes were made anew
     * have no data, whatever the others know of them.
     *
     * @param wanted how many there are to be
     * @param drawn etcd with a number of members
     */
    String add(int wanted, IntFunction<EtcdObjects> drawn, Runnable afterEach) {
        mendSingle(drawn.apply(1));
        Set<String> kept = kept();
        if (kept.size() == 1 && members() == 2) { // the plan cannot know whether the second one had a vote

            requireSurvivor(cache.names().memberOf(kept.iterator().next()));
        }
        List<String> added = new ArrayList<>();
        for (int number = 0; number < wanted; number++) {
            String member = cache.names().member(number);
            boolean hasData = kept.contains(cache.names().claim(member));
            if (hasData ? number > 0 && !isVoting(member) : !isThere(member)) {
                join(member, drawn.apply(Math.max(number + 1, members())));
                added.add(member);
                afterEach.run();
            }
        }
        return added.isEmpty() ? "all have their vote" : "added " + String.join(", ", added);
    }

    /** The claims that are the tenant's, as far as that was noted. */
    private Set<String> kept() {
        List<ClusterObject> claims = cache.claims();
        List<String> noted = cache.resource().require().volumes();
        return claims.stream()
                .filter(claim -> noted.isEmpty() || noted.contains(claim.uid().orElse("")))
                .map(ClusterObject::name)
                .collect(Collectors.toSet());
    }

    /** Whether a member was added by an attempt before. */
    private boolean isThere(String member) {
        return cluster.objects().get(Kind.POD, member).isPresent() && awaitReady(member, PATIENCE) && isVoting(member);
    }

    private int members() {
        return (int) set().map(set -> set.number("spec", "replicas")).orElse(0L).longValue();
    }

    private Optional<ClusterObject> set() {
        return cluster.objects().get(Kind.STATEFUL_SET, cache.names().etcd());
    }

    /** Nobody else has the data of the only one: if it cannot run as it was told before, it gets what the description says now. */
    private void mendSingle(EtcdObjects alone) {
        String member = cache.names().member(0);
        if (members() == 1 && !awaitReady(member, PATIENCE)) {
            applying.apply(ObjectRenderer.drawn(alone.statefulSet()));
            cluster.objects()
                    .get(Kind.POD, member)
                    .filter(pod -> set().filter(
                                    set -> Members.stale(List.of(pod), set).isEmpty())
                            .isEmpty())
                    .ifPresent(pod -> {
                        DatastoreRoll.requireVolume(cache, pod);
                        cluster.objects().delete(lease, pod);
                    });
            requireSurvivor(member);
        }
    }

    boolean isReady(String member) {
        return awaitReady(member, PATIENCE);
    }

    /** Waits for the member that the others are to copy from. If that takes long, the status says how to go on without them. */
    void requireSurvivor(String member) {
        String annotate = "kubectl annotate tcp %s %s=".formatted(cache.names().tenant(), OwnObject.RECOVER_FROM);
        requireReady(
                member,
                "the others are added once it is. If it waits for members whose volumes are lost, go on without them: "
                        + annotate + cache.names().claim(member)
                        + ". If its own volume is empty, name another claim there, or restore the tenant from a snapshot");
    }

    private void requireReady(String member, String advice) {
        HcpException notReady = new HcpException(
                ErrorKind.TIMEOUT,
                "member " + member + " of etcd is not ready",
                "look at its log and its events; " + advice);
        long deadline = time.nanoTime() + COPIED.toNanos();
        Duration patience = CREATION;
        while (!awaitReady(member, Time.min(patience, time.left(deadline)))) {
            boolean late = patience.equals(LONGEST_PATIENCE);
            Optional<HcpException> refusal =
                    refusal(member, Optional.of(Finding.of(notReady)).filter(any -> late));
            if (time.left(deadline).isZero()) {
                throw refusal.orElse(notReady);
            }
            patience = Time.min(patience.multipliedBy(2), LONGEST_PATIENCE);
        }
        cache.journal().note(facts -> facts.withWaiting(Optional.empty()));
    }

    /** Tells the status, and returns, why the under cluster creates no pod for a member. Without a refusal, the status shows the given finding. */
    private Optional<HcpException> refusal(String member, Optional<Finding> otherwise) {
        Optional<Finding> refusal = cluster.isBusy()
                ? Optional.empty()
                : set().flatMap(etcd -> new ObstacleSearch(cache, cluster).refusal(etcd, member));
        cache.journal().note(facts -> facts.withWaiting(refusal.or(() -> otherwise)));
        return refusal.map(finding -> new HcpException(
                ErrorKind.COMPONENT_FAILED,
                "member " + member + " of etcd did not start: " + finding.problem(),
                finding.remedy()));
    }

    /** One that was let in by an attempt before may serve already, and count for nothing. */
    private boolean isVoting(String member) {
        return await(
                member,
                AGREED,
                etcd -> find(etcd.cluster(), peer(member))
                        .filter(known -> !known.learner())
                        .isPresent());
    }

    private static Optional<Member> find(EtcdCluster etcd, Set<String> peer) {
        return etcd.members().stream()
                .filter(one -> one.peerUrls().equals(peer))
                .findFirst();
    }

    private Set<String> peer(String member) {
        return Set.of(PodTopology.peerUrl(cache.names().etcd(), member));
    }

    private boolean awaitReady(String member, Duration limit) {
        return cluster.objects()
                .await(
                        Kind.POD,
                        member,
                        Optional.empty(),
                        limit,
                        found -> found.filter(Members::isReady).isPresent())
                .filter(Members::isReady)
                .isPresent();
    }

    /** A pod that is there was started as something else, and what is on its volume belongs to no member any more. */
    private void join(String member, EtcdObjects drawn) {
        long learner = await(member, AGREED, etcd -> letIn(etcd.cluster(), peer(member)));
        ClusterObject joining =
                ObjectRenderer.drawn(drawn.joining(await(member, AGREED, etcd -> names(etcd.cluster()))));
        Optional<ClusterObject> before = cluster.objects().get(Kind.POD, member);
        if (before.isPresent()) {
            applying.apply(joining);
        }
        Optional<ClusterObject> claim = cache.claims().stream()
                .filter(found -> found.name().equals(cache.names().claim(member)))
                .findFirst();
        claim.ifPresent(found -> cluster.objects().delete(lease, found));
        // Read again: a pod that was replaced meanwhile would keep the deleted claim, and join on it.
        before.flatMap(pod -> cluster.objects().get(Kind.POD, member))
                .ifPresent(pod -> cluster.objects().delete(lease, pod));
        if (before.isEmpty()) {
            claim.ifPresent(found -> cluster.objects().awaitEnd(found, AGREED));
            applying.apply(joining);
        }
        boolean unused = await(member, COPIED, etcd -> {
            etcd.cluster().promote(learner);
            return true;
        });
        requireReady(member, "the others serve meanwhile");
    }

    /** The names of the pods of all members, those without a vote included. */
    private static List<String> names(EtcdCluster etcd) {
        return etcd.members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .map(url -> URI.create(url).getHost())
                .map(host -> host.substring(0, host.indexOf('.')))
                .sorted()
                .toList();
    }

    /** As a new one: what the others know of how far one before it was is no longer true. */
    private static long letIn(EtcdCluster etcd, Set<String> peer) {
        find(etcd, peer).ifPresent(before -> etcd.remove(before.id()));
        return etcd.addLearner(peer).id();
    }

    /** Makes a call about a member, again as long as what is in its way may pass. */
    private <T> T await(String member, Duration limit, Call<T> call) {
        TenantEtcd etcd = new TenantEtcd(cache, cluster, time, lease);
        long deadline = time.nanoTime() + limit.toNanos();
        Duration patience = CREATION;
        long look = time.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return etcd.besides(member, call::make);
            } catch (HcpException e) {
                boolean late = time.left(deadline).isZero();
                if (!e.retryable() || !lease.isHeld()) {
                    throw e;
                }
                if (late || time.left(look).isZero()) {
                    Optional<HcpException> refusal = refusal(member, Optional.empty());
                    if (late) {
                        throw refusal.orElse(e);
                    }
                    patience = Time.min(patience.multipliedBy(2), LONGEST_PATIENCE);
                    look = time.nanoTime() + patience.toNanos();
                }
                time.pause(PAUSE);
            }
        }
    }
}
