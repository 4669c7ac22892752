package io.hcp.core.internal.cluster.rollout;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.state.AppliedObjects;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.state.WaitReporter;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Watches a workload or a pod until it meets a condition. If the wait takes long, its cause is written to the tenant's
 * status. Deadlines are values of {@link Time#nanoTime}.
 *
 * <p>A wait for a workload fails with a conflict if {@code kubectl rollout undo} or a backup tool replaces the pod
 * template that the operation has applied. Such pods may become ready, but lack the keys that later steps rely on.
 */
public record WorkloadWatch(
        UnderCluster cluster, Time time, AppliedObjects cache, WaitReporter reporter, PodDiagnostics diagnostics) {
    public static final Duration LIMIT = Duration.ofMinutes(10);

    private static final Duration FIRST_DIAGNOSIS = Duration.ofSeconds(15);
    /**
     * The longest interval between two checks of why pods are not ready. The interval backs off to this value to limit
     * requests, because many tenants may be waiting at once.
     */
    private static final Duration MAX_DIAGNOSIS_INTERVAL = Duration.ofMinutes(1);
    /** How long a workload may lack pods before it is assumed to be unable to create them. */
    private static final Duration CREATION = Duration.ofSeconds(2);

    /** Returns the deadline of a wait that begins now. */
    public long deadline() {
        return time.nanoTime() + LIMIT.toNanos();
    }

    @CanIgnoreReturnValue
    public StatefulSetView awaitEtcd(ClusterObject set, Predicate<StatefulSetView> done, long deadline) {
        return new StatefulSetView(awaitWorkload(
                set, Optional.of(new StatefulSetView(set)), found -> done.test(new StatefulSetView(found)), deadline));
    }

    @CanIgnoreReturnValue
    public DeploymentView awaitDeployment(DesiredObjects desired, Predicate<DeploymentView> done, long deadline) {
        return new DeploymentView(awaitWorkload(
                desired.deployment(),
                desired.statefulSet().map(StatefulSetView::new),
                found -> done.test(new DeploymentView(found)),
                deadline));
    }

    public void awaitMember(StatefulSetView etcd, String member, Predicate<PodView> done, long deadline) {
        await(
                ClusterObject.named(Kind.POD, etcd.object().namespace(), member),
                Optional.of(etcd),
                found -> done.test(new PodView(found)),
                deadline);
    }

    private ClusterObject awaitWorkload(
            ClusterObject workload, Optional<StatefulSetView> etcd, Predicate<ClusterObject> done, long deadline) {
        Optional<ClusterObject> expected = cache.lastApplied(workload.id()).filter(ClusterObject::hasSpec);
        Predicate<ClusterObject> isReplaced =
                found -> expected.isPresent() && !template(expected.get()).equals(template(found));
        ClusterObject found = await(workload, etcd, done.or(isReplaced), deadline);
        if (isReplaced.test(found)) {
            cache.forgetApplied(); // The next plan starts from the templates as they are now.
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "the pod template of " + workload.id() + " was replaced during its rollout",
                    "reconcile the tenant");
        }
        return found;
    }

    private static PodView template(ClusterObject workload) {
        return workload.kind().equals(Kind.STATEFUL_SET)
                ? new StatefulSetView(workload).template()
                : new DeploymentView(workload).template();
    }

    @CanIgnoreReturnValue
    private ClusterObject await(
            ClusterObject object, Optional<StatefulSetView> etcd, Predicate<ClusterObject> done, long deadline) {
        StepActivity.show("waiting for " + object.id());
        Optional<ClusterObject> seen =
                awaitPods(object, cache.get(object.id()).filter(WorkloadWatch::isJustCreated), done, deadline);
        Backoff patience = new Backoff(time, FIRST_DIAGNOSIS, MAX_DIAGNOSIS_INTERVAL);
        while (seen.filter(done).isEmpty()) {
            boolean late = time.left(deadline).isZero();
            Optional<Finding> finding = cluster.isBusy() && !late
                    ? Optional.empty()
                    : diagnose(etcd, object.kind().equals(Kind.POD) ? etcd.map(StatefulSetView::object) : seen);
            if (late) {
                throw new HcpException(
                        ErrorKind.COMPONENT_FAILED,
                        "%s was not ready within %s: %s"
                                .formatted(
                                        object.id(),
                                        LIMIT,
                                        finding.map(Finding::problem).orElse("its pods do not exist")),
                        finding.map(Finding::remedy).orElse("check its events"));
            }
            seen = watch(object, seen, done, patience.period(), deadline);
            patience.advance();
        }
        return seen.orElseThrow();
    }
    /**
     * Watches a workload until it meets the condition, for at most {@link #FIRST_DIAGNOSIS}. Returns early if the
     * workload seems unable to create its pods.
     */
    private Optional<ClusterObject> awaitPods(
            ClusterObject workload, Optional<ClusterObject> known, Predicate<ClusterObject> done, long deadline) {
        long end = time.nanoTime() + FIRST_DIAGNOSIS.toNanos();
        Predicate<ClusterObject> decided = done.or(WorkloadWatch::lacksPods);
        Optional<ClusterObject> seen = watch(workload, known, decided, FIRST_DIAGNOSIS, deadline);
        while (seen.filter(WorkloadWatch::lacksPods).isPresent()) {
            seen = watch(workload, seen, found -> !lacksPods(found), CREATION, deadline);
            if (seen.filter(WorkloadWatch::lacksPods).isPresent()) {
                return seen;
            }
            seen = watch(workload, seen, decided, time.left(end), deadline);
        }
        return seen;
    }
    /**
     * Returns whether a StatefulSet lacks pods, or a Deployment reports that it cannot create pods. The checks differ
     * because only a Deployment has a condition for rejected pods.
     */
    private static boolean lacksPods(ClusterObject workload) {
        return workload.kind().equals(Kind.STATEFUL_SET)
                ? new StatefulSetView(workload).lacksPods()
                : new DeploymentView(workload).replicaFailure().isPresent();
    }

    private Optional<ClusterObject> watch(
            ClusterObject object,
            Optional<ClusterObject> seen,
            Predicate<ClusterObject> done,
            Duration timeout,
            long deadline) {
        return OutageTolerance.await(
                time,
                deadline,
                () -> cluster.objects()
                        .await(
                                object.kind(),
                                object.name(),
                                seen,
                                Time.min(timeout, time.left(deadline)),
                                found -> found.filter(done).isPresent()));
    }
    /**
     * Finds out why the pods are not ready, and writes the cause to the tenant's status. Skips the write if the under
     * cluster is not responding.
     */
    private Optional<Finding> diagnose(Optional<StatefulSetView> etcd, Optional<ClusterObject> workload) {
        Optional<Finding> finding;
        try {
            finding = diagnostics.diagnose(etcd, workload);
        } catch (HcpException e) {
            if (OutageTolerance.isTransient(e)) {
                return Optional.of(Finding.of(e));
            }
            throw e;
        }
        reporter.waitingFor(finding);
        return finding;
    }
    /**
     * Returns whether a workload is so new that its controller has not written a status yet. A watch can then start
     * from the cached object.
     */
    private static boolean isJustCreated(ClusterObject workload) {
        return workload.hasSpec() && workload.observedGeneration() <= 0;
    }
}
