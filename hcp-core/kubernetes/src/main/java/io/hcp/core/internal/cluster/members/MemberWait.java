package io.hcp.core.internal.cluster.members;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.Backoff;
import io.hcp.core.internal.cluster.rollout.PodDiagnostics;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.state.WaitReporter;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits for individual etcd members. If the under cluster does not create a member's pod, writes the reason to the
 * status.
 */
public record MemberWait(
        UnderCluster cluster, Time time, TenantWorkloads workloads, WaitReporter reporter, PodDiagnostics diagnostics) {
    /** The time a member gets to copy all data from the others. */
    static final Duration COPY_LIMIT = Duration.ofMinutes(10);

    /**
     * How long to wait for an etcd member to become ready by itself. This is enough for a member whose volume was
     * restored from a backup.
     */
    private static final Duration START_GRACE = Duration.ofSeconds(20);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    boolean becomesReady(String member) {
        return workloads.awaitPod(member, START_GRACE, PodView::isReady);
    }
    /**
     * Waits until the etcd member that still has its data is ready. The other members will copy the data from it. If
     * the wait takes long, the tenant's status explains how to continue without the other members.
     */
    void requireSurvivor(String member) {
        TenantNames names = workloads.names();
        String annotate = "kubectl annotate %s %s=".formatted(names.resource(), TenantResource.RECOVER_FROM);
        requireReady(
                member,
                "the other members are added once it is ready. If it is waiting for members whose volumes are lost, continue without them: "
                        + annotate + names.claim(member)
                        + ". If its own volume is empty, put another claim in the annotation, or restore the "
                        + names.ownerKind() + " from a snapshot");
    }

    void requireReady(String member, String advice) {
        HcpException notReady = new HcpException(
                ErrorKind.TIMEOUT, "etcd member " + member + " is not ready", "check its log and events; " + advice);
        long deadline = time.nanoTime() + COPY_LIMIT.toNanos();
        Backoff diagnoses = diagnoses();
        while (!workloads.awaitPod(member, Time.min(diagnoses.period(), time.left(deadline)), PodView::isReady)) {
            Optional<HcpException> refusal =
                    reportRefusal(member, Optional.of(Finding.of(notReady)).filter(any -> diagnoses.isLongest()));
            if (time.left(deadline).isZero()) {
                throw refusal.orElse(notReady);
            }
            diagnoses.advance();
        }
        reporter.waitingFor(Optional.empty());
    }
    /**
     * Runs an etcd call that concerns {@code member}, and retries it after transient errors until {@code limit} has
     * passed.
     */
    @CanIgnoreReturnValue
    <T> T retry(Lease lease, String member, Duration limit, Supplier<T> call) {
        long deadline = time.nanoTime() + limit.toNanos();
        Backoff diagnoses = diagnoses();
        return Poller.every(time, PAUSE).before(deadline).retry(call, failure -> {
            if (!failure.retryable() || !lease.isHeld()) {
                return false;
            }
            if (time.left(deadline).isZero()) {
                throw reportRefusal(member, Optional.empty()).orElse(failure);
            }
            if (diagnoses.tryAdvance()) {
                reportRefusal(member, Optional.empty());
            }
            return true;
        });
    }
    /**
     * Returns the intervals at which to check why a member's pod is missing. The first check is after two seconds,
     * because by then the under cluster may have rejected the pod.
     */
    private Backoff diagnoses() {
        return new Backoff(time, Duration.ofSeconds(2), Duration.ofMinutes(1));
    }
    /**
     * Checks whether the under cluster refused to create the member's pod. If so, writes the reason to the tenant's
     * status and returns it as an exception. If not, writes {@code otherwise} to the status.
     */
    @CanIgnoreReturnValue
    private Optional<HcpException> reportRefusal(String member, Optional<Finding> otherwise) {
        Optional<Finding> refusal = cluster.isBusy()
                ? Optional.empty()
                : workloads.etcd().flatMap(etcd -> diagnostics.refusal(etcd, member));
        reporter.waitingFor(refusal.or(() -> otherwise));
        return refusal.map(finding -> new HcpException(
                ErrorKind.COMPONENT_FAILED,
                "etcd member " + member + " did not start: " + finding.problem(),
                finding.remedy()));
    }
}
