package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the members of etcd one by one, each only while all others are there and ready, so that there is a quorum
 * throughout. A single member is missed until it is back.
 *
 * <p>What is not ready is exchanged before anything else, also if all members are: as long as they run with what breaks them
 * none can become ready, and no budget would let them go. They are deleted, the others are evicted: the
 * PodDisruptionBudget knows of what others take away at the same moment. None goes whose claim would go with it.
 */
final class DatastoreRoll {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** One that is not ready may still vote: its successor is given this time to do so before the next one goes. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(DatastoreRoll.class);

    private final TenantCache cache;
    private final UnderCluster cluster;
    private final Time time;
    private final Lease lease;
    private final Rollout rollout;
    private final long deadline;
    private final Set<String> exchanged = new TreeSet<>();
    private final Set<String> longBroken = new TreeSet<>();
    private Duration pause = FIRST_PAUSE;

    DatastoreRoll(TenantCache cache, UnderCluster cluster, Time time, Lease lease) {
        this.cache = cache;
        this.cluster = cluster;
        this.time = time;
        this.lease = lease;
        this.rollout = new Rollout(cache, cluster, time);
        this.deadline = time.nanoTime() + LIMIT.toNanos();
    }

    String run(String applied, DesiredObjects desired) {
        ClusterObject drawn = desired.statefulSet().orElseThrow();
        while (true) {
            ClusterObject set = rollout.awaitWorkload(drawn, Optional.of(drawn), Members::isObserved, deadline);
            List<ClusterObject> pods = members();
            List<ClusterObject> stale = Members.stale(pods, set);
            if (stale.isEmpty()) {
                return exchanged.isEmpty() ? applied : "exchanged " + String.join(", ", exchanged);
            }
            Optional<ClusterObject> broken = stale.stream()
                    .filter(pod -> !pod.isDeleting() && !Members.isReady(pod))
                    .findFirst();
            Optional<String> missed = Members.missed(pods, set);
            if (broken.isPresent()) {
                exchange(broken.get(), pods, set);
            } else if (missed.isPresent()) {
                awaitReady(missed.get(), set, Members::isReady);
            } else {
                evict(next(stale), set);
            }
        }
    }

    /** The leader goes last: writes can be dropped at each change of the leader, and so there is only one. */
    private ClusterObject next(List<ClusterObject> stale) {
        ClusterObject last = stale.get(stale.size() - 1);
        return stale.size() > 1 && isLeader(last) ? stale.get(stale.size() - 2) : last;
    }

    private boolean isLeader(ClusterObject member) {
        try {
            return new TenantEtcd(cache, cluster, time)
                    .look(
                            List.of(member),
                            (etcd, endpoints) ->
                                    etcd.cluster().status(endpoints.get(0)).isLeader());
        } catch (HcpException e) {
            LOG.debug("whether {} leads is not known", member, e); // as without a connector
            return false;
        }
    }

    private List<ClusterObject> members() {
        return OutageTolerance.await(
                time, deadline, () -> cluster.objects().list(Kind.POD, Members.labels(cache.names())));
    }

    private void exchange(ClusterObject broken, List<ClusterObject> pods, ClusterObject set) {
        if (isSpared(pods, set) || isLongBroken(broken, pods)) {
            delete(broken, outage(set));
        }
    }

    /** Whether a member that is not ready can go at once: the others have the quorum, or there are none. */
    private static boolean isSpared(List<ClusterObject> pods, ClusterObject set) {
        long members = set.number("spec", "replicas");
        return members == 1 || pods.stream().filter(Members::isReady).count() > members / 2;
    }

    /**
     * Without a quorum a member that is not ready for a moment may be the one that brings it back: it goes only if it stays
     * as it is. The others that stay so, too, need not be waited for once more.
     */
    private boolean isLongBroken(ClusterObject member, List<ClusterObject> pods) {
        if (longBroken.contains(member.uid().orElse(""))) {
            return true;
        }
        if (await(member.name(), Time.min(PATIENCE, left()), Members::isReady).isPresent()) {
            return false;
        }
        List<String> before = unready(pods);
        unready(members()).stream().filter(before::contains).forEach(longBroken::add);
        return longBroken.contains(member.uid().orElse(""));
    }

    private static List<String> unready(List<ClusterObject> pods) {
        return pods.stream()
                .filter(pod -> !Members.isReady(pod))
                .map(pod -> pod.uid().orElse(""))
                .toList();
    }

    /** The plan saw its claim too, but that was a while ago. One that is gone altogether had its finalizers taken off. */
    static void requireVolume(TenantCache cache, ClusterObject member) {
        String name = cache.names().claim(member.name());
        boolean lasts = cache.claims().stream().anyMatch(claim -> claim.name().equals(name) && !claim.isDeleting());
        if (!lasts) {
            throw VolumeClaims.deleted(cache.names().tenant(), List.of(name)).asException();
        }
    }

    private void delete(ClusterObject broken, Optional<Finding> outage) {
        requireVolume(cache, broken);
        cluster.objects().delete(lease, broken);
        outage.ifPresent(told -> cache.journal().note(facts -> facts.withWaiting(outage)));
        exchanged.add(broken.name());
        Optional<ClusterObject> unused = await(broken.name(), Time.min(PATIENCE, left()), successor(broken));
    }

    /** What is to be told while the only member is gone. */
    private static Optional<Finding> outage(ClusterObject set) {
        return set.number("spec", "replicas") > 1
                ? Optional.empty()
                : Optional.of(new Finding(
                                "DatastoreExchanged",
                                "the only member of etcd is being exchanged",
                                "wait until it is back; with three members nothing would be missed")
                        .asOutage());
    }

    private void evict(ClusterObject member, ClusterObject set) {
        requireVolume(cache, member);
        Optional<String> refusal = cluster.objects().evict(lease, member);
        Optional<Finding> waiting = refusal.map(why -> new Finding(
                "DisruptionBudget",
                "PodDisruptionBudgets do not let member " + member.name() + " of etcd go: " + why,
                "see with kubectl describe poddisruptionbudgets which pods are not healthy"));
        cache.journal().note(facts -> facts.withWaiting(waiting.or(() -> outage(set))));
        if (waiting.isEmpty()) {
            exchanged.add(member.name());
            pause = FIRST_PAUSE;
            awaitReady(member.name(), set, successor(member));
            return;
        }
        if (left().isZero()) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    waiting.get().problem() + "; it was asked for " + LIMIT,
                    waiting.get().remedy());
        }
        time.pause(Time.min(pause, left()));
        pause = Time.min(pause.multipliedBy(2), LONGEST_PAUSE);
    }

    private static Predicate<ClusterObject> successor(ClusterObject before) {
        return pod -> !pod.uid().equals(before.uid()) && Members.isReady(pod);
    }

    private void awaitReady(String name, ClusterObject set, Predicate<ClusterObject> done) {
        ClusterObject member = ClusterObject.named(Kind.POD, set.namespace(), name);
        rollout.awaitWorkload(member, Optional.of(set), done, deadline);
    }

    private Optional<ClusterObject> await(String name, Duration limit, Predicate<ClusterObject> done) {
        return cluster.objects()
                .await(
                        Kind.POD,
                        name,
                        Optional.empty(),
                        limit,
                        found -> found.filter(done).isPresent())
                .filter(done);
    }

    private Duration left() {
        return time.left(deadline);
    }
}
