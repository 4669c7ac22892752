package io.hcp.core.internal.cluster.members;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.AdmittedDrift;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Expands the volumes of an etcd StatefulSet. It raises the request of each PersistentVolumeClaim, waits for the new
 * capacity, and then recreates the StatefulSet, because {@code volumeClaimTemplates} are immutable. The pods are
 * orphaned meanwhile, and keep running.
 *
 * <p>No progress is stored: {@link #observe} finds what an interrupted run has left to do. Until the last write, the
 * size can be set back. If the process dies just before it, the caller must create the missing StatefulSet.
 *
 * @param sizeField the path of the size in the spec, for remedies
 */
public record VolumeGrowth(TenantWorkloads workloads, Time time, String sizeField) {
    private static final Duration POLL = Duration.ofSeconds(2);

    /** How long a kubelet gets to resize a mounted file system. It tries at its next sync of the pod. */
    private static final Duration ONLINE_RESIZE = Duration.ofMinutes(3);

    /**
     * The work that is left until the volumes have a size.
     *
     * @param claims the names of the PersistentVolumeClaims to expand or to wait for
     * @param outdatedSet whether the StatefulSet exists, and would create smaller volumes
     * @param refusal why the API server refuses to expand a PersistentVolumeClaim; {@code claims} omits such claims
     */
    public record Work(Quantity size, List<String> claims, boolean outdatedSet, Optional<Finding> refusal) {
        public boolean isEmpty() {
            return claims.isEmpty() && !outdatedSet;
        }
    }

    /**
     * The callbacks of a run.
     *
     * @param waiting receives what the run waits for, and an empty value when the wait is over
     * @param beforeDeletion runs before the StatefulSet is deleted
     * @param create applies the new StatefulSet, after the old one is gone
     */
    public record Callbacks(
            Consumer<Optional<Finding>> waiting, Runnable beforeDeletion, Consumer<ClusterObject> create) {}

    /**
     * Returns the work that is left. Changes nothing, and sends only a dry run for each claim that requests too little.
     * Claims that are unbound or terminating cannot be expanded, and are skipped.
     *
     * @param claims the PersistentVolumeClaims of the members, without those that are about to be replaced
     */
    public Work observe(Quantity size, Optional<StatefulSetView> set, List<ClusterObject> claims) {
        boolean canRestart = set.filter(StatefulSetView::isReady).isPresent();
        List<String> names = new ArrayList<>();
        Optional<Finding> refusal = Optional.empty();
        for (ClaimView claim : tooSmall(claims, size)) {
            Optional<Finding> refused = claim.requests(size) ? Optional.empty() : dryRun(claim, size);
            if (refused.isPresent()) {
                refusal = refusal.or(() -> refused);
            } else if (canRestart || !claim.isExpandedAtNextMount(size)) {
                names.add(claim.name());
            }
        }
        return new Work(
                size, names, set.filter(found -> isOutdated(found, size)).isPresent(), refusal);
    }

    private static List<ClaimView> tooSmall(List<ClusterObject> claims, Quantity size) {
        return claims.stream()
                .filter(claim -> !claim.isDeleting())
                .map(ClaimView::new)
                .filter(claim -> claim.capacity()
                        .filter(capacity -> capacity.compareTo(size) < 0)
                        .isPresent())
                .toList();
    }

    private static boolean isOutdated(StatefulSetView set, Quantity size) {
        return set.volumeSize().filter(present -> present.compareTo(size) < 0).isPresent();
    }

    private Optional<Finding> dryRun(ClaimView claim, Quantity size) {
        try {
            workloads.objects().requireAccepted(request(claim, size));
            return Optional.empty();
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                throw e;
            }
            return Optional.of(refusal(claim, size, e));
        }
    }

    private Finding refusal(ClaimView claim, Quantity size, HcpException cause) {
        String remedy = cause.problem().contains("must support resize")
                ? "set allowVolumeExpansion in %s if its driver can expand volumes"
                        .formatted(claim.storageClass()
                                .map("StorageClass "::concat)
                                .orElse("the StorageClass"))
                : cause.remedy();
        return new Finding(
                Finding.of(cause).reason(),
                "%s is %s, but the volume cannot be expanded: %s".formatted(sizeField, size, cause.problem()),
                remedy + "; or " + setBack(claim));
    }

    private String setBack(ClaimView claim) {
        return "set %s back to %s, with a quotaBackendBytes of at most half of that"
                .formatted(sizeField, claim.capacity().orElseThrow());
    }

    private static ClusterObject request(ClaimView claim, Quantity size) {
        return ClusterObject.named(Kind.VOLUME_CLAIM, claim.object().namespace(), claim.name())
                .with(claim.object().uid().orElse(""), "metadata", "uid")
                .with(size.toString(), "spec", "resources", "requests", "storage");
    }

    /**
     * Does the work, and returns a description of the result. Afterwards each of its volumes has the new capacity, or
     * gets it before its member starts again, so a rolling update may raise the quota.
     *
     * @param rendered the desired StatefulSet. A change of its pod template or of its replicas is left to the caller
     * @throws HcpException with kind {@code TIMEOUT} if a volume does not grow, or {@code BLOCKED} if the API server
     *     refuses to expand it
     */
    public String run(Lease lease, Work work, ClusterObject rendered, Callbacks callbacks) {
        Run run = new Run(lease, work, callbacks);
        run.expand();
        List<String> restarted = run.resizeFileSystems();
        callbacks.waiting().accept(Optional.empty());
        if (work.outdatedSet()) {
            workloads.etcd().filter(set -> isOutdated(set, work.size())).ifPresent(set -> run.recreate(set, rendered));
        }
        return work.size() + (restarted.isEmpty() ? "" : "; restarted " + String.join(", ", restarted));
    }

    /** One execution of some work. */
    private final class Run {
        private final Lease lease;
        private final Work work;
        private final Callbacks callbacks;

        Run(Lease lease, Work work, Callbacks callbacks) {
            this.lease = lease;
            this.work = work;
            this.callbacks = callbacks;
        }

        private List<ClaimView> left() {
            return tooSmall(workloads.claims(), work.size()).stream()
                    .filter(claim -> work.claims().contains(claim.name()))
                    .toList();
        }

        /** Raises the requests, and waits until at most the file systems have the old size. */
        void expand() {
            left().stream().filter(claim -> !claim.requests(work.size())).forEach(this::raiseRequest);
            require(() -> left().stream()
                    .filter(claim -> !claim.isExpandedAtNextMount(work.size()))
                    .findFirst()
                    .map(this::resizing));
        }

        private void raiseRequest(ClaimView claim) {
            try {
                workloads.objects().apply(lease, request(claim, work.size()));
            } catch (HcpException e) {
                if (e.kind() != ErrorKind.BLOCKED) {
                    throw e;
                }
                // For example, a ResourceQuota has room for each dry run, but not for all claims together.
                Finding refusal = refusal(claim, work.size(), e);
                throw new HcpException(ErrorKind.BLOCKED, refusal.problem(), refusal.remedy(), e);
            }
        }

        private Finding resizing(ClaimView claim) {
            return new Finding(
                    "VolumeResizing",
                    "%s has %s of the requested %s"
                            .formatted(claim.object().id(), claim.capacity().orElseThrow(), work.size()),
                    "if it does not grow, run kubectl describe pvc %s and fix the cause; or %s"
                            .formatted(claim.name(), setBack(claim)));
        }

        /**
         * Waits for the kubelets, and then restarts the members whose driver resizes a file system only when it mounts
         * the volume. Returns their names.
         */
        List<String> resizeFileSystems() {
            List<String> restarted = new ArrayList<>();
            if (await(ONLINE_RESIZE, this::firstInUse).isPresent()) {
                for (ClaimView claim : left()) {
                    // A restart could cost the quorum, and these volumes grow whenever their members restart.
                    if (firstUnready().isPresent()) {
                        break;
                    }
                    readyUser(claim, workloads.members()).ifPresent(member -> {
                        restart(member, claim.name());
                        restarted.add(member.name());
                    });
                }
            }
            return restarted;
        }

        private void restart(PodView member, String claim) {
            // Each attempt reads the claim again: if it is terminating by now, its data would end with the pod.
            require(() ->
                    claim(claim).flatMap(any -> firstUnready().or(() -> EtcdRoll.evict(workloads, lease, member))));
            require(() -> firstUnready().or(() -> claim(claim).map(this::resizing)));
        }

        private Optional<Finding> firstUnready() {
            Optional<StatefulSetView> set = workloads.etcd();
            Optional<String> unready = set.isPresent() ? set.get().firstUnready(workloads.members()) : Optional.of("");
            boolean isOnlyMember = set.filter(found -> found.replicas() == 1).isPresent();
            return unready.map(name -> new Finding(
                    "VolumeResizing",
                    name.isEmpty() ? "the etcd StatefulSet is missing" : "etcd member " + name + " is not ready",
                    "if this lasts, check the events of the etcd pods",
                    isOnlyMember));
        }

        private Optional<Finding> firstInUse() {
            List<PodView> members = workloads.members();
            return left().stream()
                    .filter(claim -> readyUser(claim, members).isPresent())
                    .findFirst()
                    .map(this::resizing);
        }

        private Optional<ClaimView> claim(String name) {
            return left().stream().filter(claim -> claim.name().equals(name)).findFirst();
        }

        private Optional<PodView> readyUser(ClaimView claim, List<PodView> members) {
            return members.stream()
                    .filter(pod -> pod.isReady() && claim.name().endsWith("-" + pod.name()))
                    .findFirst();
        }

        void recreate(StatefulSetView set, ClusterObject rendered) {
            ClusterObject next = successor(set, rendered);
            callbacks.beforeDeletion().run();
            StatefulSetRemoval.keepingPods(workloads, lease, set);
            callbacks.create().accept(next);
        }

        /**
         * Keeps the live pod template and replicas if they differ from the rendered ones. Members may be joining, and a
         * new template needs the checks of a rolling update. Otherwise the rendered template is used, because an apply
         * of the live one would also take ownership of its defaults, which the next plan would regard as drift.
         */
        private ClusterObject successor(StatefulSetView set, ClusterObject rendered) {
            ClusterObject next = new StatefulSetView(rendered).withVolumeSize(work.size());
            return new AdmittedDrift(workloads.objects()).isExchanged(rendered, Optional.of(set.object()))
                            || set.replicas() != new StatefulSetView(rendered).replicas()
                    ? next.with(set.replicas(), "spec", "replicas")
                            .with(set.object().object("spec", "template"), "spec", "template")
                    : next;
        }

        private void require(Supplier<Optional<Finding>> check) {
            await(WorkloadWatch.LIMIT, check).ifPresent(finding -> {
                throw new HcpException(
                        ErrorKind.TIMEOUT, finding.problem() + " after " + WorkloadWatch.LIMIT, finding.remedy());
            });
        }

        /** Repeats a check until it finds nothing. Returns its last finding. */
        private Optional<Finding> await(Duration limit, Supplier<Optional<Finding>> check) {
            long deadline = time.nanoTime() + limit.toNanos();
            return Poller.every(time, POLL)
                    .before(deadline)
                    .until(
                            () -> {
                                Optional<Finding> found = OutageTolerance.await(time, deadline, check);
                                callbacks.waiting().accept(found);
                                return found;
                            },
                            Optional::isEmpty);
        }
    }
}
