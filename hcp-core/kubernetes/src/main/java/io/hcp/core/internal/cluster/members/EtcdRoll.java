package io.hcp.core.internal.cluster.members;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.rollout.Backoff;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.state.WaitReporter;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a rolling update of etcd. A ready member is replaced only while all other members are ready, so that quorum
 * is kept.
 *
 * <p>Unready members are replaced first, even if all members are unready, because they may need the new pod template to
 * become ready. Their pods are deleted, since no PodDisruptionBudget would allow an eviction. Ready members are
 * evicted, so that the PodDisruptionBudget also accounts for concurrent disruptions. A pod is never removed while its
 * PersistentVolumeClaim is terminating, because the data would be lost.
 */
public record EtcdRoll(
        Time time,
        TenantWorkloads workloads,
        WaitReporter reporter,
        WorkloadWatch watch,
        MemberConnections connections) {
    /**
     * How long the replacement of an unready member gets to start, before the next member is stopped. The wait is
     * needed because an unready member may still count towards the quorum.
     */
    private static final Duration START_GRACE = Duration.ofMinutes(1);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);
    private static final Logger LOG = LoggerFactory.getLogger(EtcdRoll.class);

    /** Runs the rolling update. Returns a message that lists the replaced members, or empty if none was outdated. */
    public Optional<String> run(Lease lease, ClusterObject statefulSet) {
        Set<String> replaced = new Run(lease).replaceAll(statefulSet);
        return replaced.isEmpty() ? Optional.empty() : Optional.of("replaced " + String.join(", ", replaced));
    }
    /**
     * Deletes a member's pod. Throws if the pod's PersistentVolumeClaim is terminating, because the data would be
     * deleted with the pod.
     */
    public void deletePod(Lease lease, PodView member) {
        requireClaim(member);
        workloads.objects().delete(lease, member.object());
    }
    /**
     * Throws if the member's PersistentVolumeClaim is terminating or missing. The planner checked this too, but its
     * result may be outdated. The PersistentVolumeClaim of an existing pod is missing only if its finalizers were
     * removed.
     */
    private void requireClaim(PodView member) {
        String name = workloads.names().claim(member.name());
        if (workloads
                .claimOf(member.name())
                .filter(claim -> !claim.isDeleting())
                .isEmpty()) {
            throw VolumeClaims.deleted(workloads.names().tenant(), List.of(name))
                    .asException();
        }
    }
    /**
     * Picks the next etcd member to replace. The leader is replaced last, so that only one leader election is needed.
     * Each election can make writes fail.
     */
    private PodView next(List<PodView> stale) {
        PodView last = stale.getLast();
        return stale.size() > 1 && isLeader(last) ? stale.get(stale.size() - 2) : last;
    }

    private boolean isLeader(PodView member) {
        return unlessFailing(
                "determine whether " + member.name() + " leads",
                () -> connections.query(
                        List.of(member),
                        (etcd, endpoints) ->
                                etcd.cluster().status(endpoints.get(0)).isLeader()));
    }

    /**
     * Makes another member the leader if {@code member} leads. etcd does that itself on SIGTERM, but only after it has
     * begun to close its connections, and writes that other members forward to it meanwhile time out.
     */
    private void handOver(Lease lease, PodView member) {
        var _ = unlessFailing(
                "move the leadership away from " + member.name(),
                () -> connections.holding(lease).query(List.of(member), (etcd, endpoints) -> {
                    EtcdSpace.handOver(
                            etcd.cluster(), endpoints.get(0), etcd.cluster().status(endpoints.get(0)));
                    return true;
                }));
    }

    /**
     * Sends a request that the rolling update can do without. Returns false if it fails, as it does without an etcd
     * connector. A cancellation is passed on.
     */
    private static boolean unlessFailing(String purpose, BooleanSupplier request) {
        try {
            return request.getAsBoolean();
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CANCELLED) {
                throw e;
            }
            LOG.debug("cannot {} in etcd", purpose, e);
            return false;
        }
    }

    /** Evicts a member, and returns the reason if a PodDisruptionBudget refuses that. */
    static Optional<Finding> evict(TenantWorkloads workloads, Lease lease, PodView member) {
        return workloads
                .objects()
                .evict(lease, member.object())
                .map(why -> new Finding(
                        "DisruptionBudget",
                        "a PodDisruptionBudget blocks the eviction of etcd member " + member.name() + ": " + why,
                        "run kubectl describe poddisruptionbudgets to find the unhealthy pods"));
    }

    private static List<String> unreadyUids(List<PodView> pods) {
        return pods.stream().filter(pod -> !pod.isReady()).map(PodView::uid).toList();
    }

    private static Optional<Finding> outage(StatefulSetView set) {
        return set.replicas() > 1
                ? Optional.empty()
                : Optional.of(new Finding(
                                "DatastoreExchanged",
                                "the only etcd member is being replaced",
                                "wait until it is ready; use three members to avoid this downtime")
                        .asOutage());
    }

    private static Predicate<PodView> successorOf(PodView before) {
        return pod -> !pod.uid().equals(before.uid()) && pod.isReady();
    }

    /** The state of one rolling update. */
    private final class Run {
        private final Lease lease;
        private final long deadline = watch.deadline();
        private final Set<String> replaced = new TreeSet<>();
        private final Set<String> longUnready = new TreeSet<>();
        private Backoff refusals = new Backoff(time, FIRST_PAUSE, LONGEST_PAUSE);

        Run(Lease lease) {
            this.lease = lease;
        }

        Set<String> replaceAll(ClusterObject rendered) {
            while (true) {
                StatefulSetView set = watch.awaitEtcd(rendered, StatefulSetView::isObserved, deadline);
                List<PodView> pods = members();
                List<PodView> stale = set.stale(pods);
                if (stale.isEmpty()) {
                    return replaced;
                }
                Optional<PodView> unready = stale.stream()
                        .filter(pod -> !pod.isDeleting() && !pod.isReady())
                        .findFirst();
                Optional<String> missing = set.firstUnready(pods);
                if (unready.isPresent()) {
                    replaceUnready(unready.get(), pods, set);
                } else if (missing.isPresent()) {
                    watch.awaitMember(set, missing.get(), PodView::isReady, deadline);
                } else {
                    evict(next(stale), set);
                }
            }
        }

        private List<PodView> members() {
            return OutageTolerance.await(time, deadline, workloads::members);
        }

        private void replaceUnready(PodView member, List<PodView> pods, StatefulSetView set) {
            boolean dispensable = set.replicas() == 1
                    || pods.stream().filter(PodView::isReady).count() > set.replicas() / 2;
            if (dispensable || staysUnready(member, pods)) {
                deletePod(lease, member);
                outage(set).ifPresent(finding -> reporter.waitingFor(Optional.of(finding)));
                replaced.add(member.name());
                workloads.awaitPod(member.name(), patience(), successorOf(member));
            }
        }
        /**
         * Waits for an unready etcd member, and returns whether it stayed unready. While etcd has no quorum, a member
         * that is only briefly unready must not be restarted, because it may be about to restore the quorum. Other
         * members that stay unready during this wait are remembered, so that they need no wait of their own.
         */
        private boolean staysUnready(PodView member, List<PodView> pods) {
            if (!longUnready.contains(member.uid())
                    && !workloads.awaitPod(member.name(), patience(), PodView::isReady)) {
                unreadyUids(members()).stream()
                        .filter(unreadyUids(pods)::contains)
                        .forEach(longUnready::add);
            }
            return longUnready.contains(member.uid());
        }

        private void evict(PodView member, StatefulSetView set) {
            requireClaim(member);
            if (set.replicas() > 1) {
                handOver(lease, member);
            }
            Optional<Finding> refused = EtcdRoll.evict(workloads, lease, member);
            reporter.waitingFor(refused.or(() -> outage(set)));
            if (refused.isEmpty()) {
                replaced.add(member.name());
                refusals = new Backoff(time, FIRST_PAUSE, LONGEST_PAUSE);
                watch.awaitMember(set, member.name(), successorOf(member), deadline);
                return;
            }
            if (time.left(deadline).isZero()) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        refused.get().problem() + "; the eviction was retried for " + WorkloadWatch.LIMIT,
                        refused.get().remedy());
            }
            time.pause(Time.min(refusals.period(), time.left(deadline)));
            refusals.advance();
        }

        private Duration patience() {
            return Time.min(START_GRACE, time.left(deadline));
        }
    }
}
