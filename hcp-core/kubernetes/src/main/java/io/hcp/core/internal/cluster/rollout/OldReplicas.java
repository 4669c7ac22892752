package io.hcp.core.internal.cluster.rollout;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.KeyRollout;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.progress.StepActivity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Waits for the replicas that are terminating. A Deployment's status ignores them, but they still serve open
 * connections, with the keys that they read at their start.
 */
public record OldReplicas(TenantWorkloads workloads, IssuingClock clock) {
    /** Longer than a normal shutdown takes. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** How long after the end of its grace period a pod may still exist on a healthy node. */
    private static final Duration CLEANUP = Duration.ofSeconds(30);

    /** The order of the waits must not depend on the random names of pods, or a seeded simulation would not repeat. */
    private static final Comparator<ClusterObject> FIRST_DELETED = Comparator.comparing(OldReplicas::endOfGracePeriod);

    /** Waits until all terminating replicas are gone. */
    public void awaitAll() {
        workloads.terminatingReplicas().stream().sorted(FIRST_DELETED).forEach(this::requireEnd);
    }

    /** Waits for all terminating replicas, each at most until shortly after its grace period. */
    public void awaitShutdown() {
        workloads.terminatingReplicas().stream().sorted(FIRST_DELETED).forEach(this::awaitShutdown);
    }

    /**
     * Waits for the terminating replicas that have no encryption config, or whose config is deleted. They may lack the
     * key that new replicas encrypt with. Does not wait for longer than a normal shutdown, because the tenant has no
     * other replicas meanwhile.
     */
    public void awaitUnknownReaders(TenantSecrets secrets) {
        terminating()
                .filter(pod -> secrets.encryptionConfig(pod).isEmpty())
                .map(PodView::object)
                .forEach(this::awaitShutdown);
    }

    /**
     * Waits for the terminating replicas that do not write with the desired encryption settings. The others are
     * ignored, so that a replica on a lost node does not fail an unrelated change. Must run before the startup files of
     * the old replicas are deleted.
     */
    void awaitOtherWriters(EncryptionAtRest desired, TenantSecrets secrets) {
        terminating().forEach(pod -> {
            if (KeyRollout.writesDifferently(pod, desired, secrets)) {
                requireEnd(pod.object());
            } else if (StartupFiles.mountedBy(pod).isEmpty()) {
                // Earlier render revisions overwrite the config, so this replica's settings are unknown.
                // Wait for a normal shutdown, but do not fail what may be an unrelated change.
                awaitShutdown(pod.object());
            }
        });
    }

    private Stream<PodView> terminating() {
        return workloads.replicas().stream()
                .filter(PodView::isDeleting)
                .sorted(Comparator.comparing(PodView::object, FIRST_DELETED));
    }

    private void requireEnd(ClusterObject pod) {
        if (!awaitEnd(pod, LIMIT)) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "old replica " + pod.name() + " did not terminate within " + LIMIT,
                    "check its node; if the node is lost, power it off, force-delete the pod, then reconcile the tenant");
        }
    }

    /** Gives up on a pod that has outlived its grace period, as on a lost node. */
    private void awaitShutdown(ClusterObject pod) {
        Duration left =
                Duration.between(clock.serverTime(), endOfGracePeriod(pod)).plus(CLEANUP);
        if (left.compareTo(Duration.ZERO) > 0) {
            awaitEnd(pod, Collections.min(List.of(left, LIMIT)));
        }
    }

    private static Instant endOfGracePeriod(ClusterObject pod) {
        return pod.instant("metadata", "deletionTimestamp").orElseThrow();
    }

    @CanIgnoreReturnValue
    private boolean awaitEnd(ClusterObject pod, Duration limit) {
        StepActivity.show("waiting for pod " + pod.name() + " to terminate");
        return workloads.objects().awaitEnd(pod, limit);
    }
}
