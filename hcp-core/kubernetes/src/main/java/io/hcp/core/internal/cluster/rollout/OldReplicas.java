package io.hcp.core.internal.cluster.rollout;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.KeyRollout;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.progress.StepActivity;
import java.time.Duration;
import java.util.Comparator;

/**
 * Waits for the replicas that are terminating. A Deployment's status ignores them, but they still serve open
 * connections, with the keys that they read at their start.
 */
public record OldReplicas(TenantWorkloads workloads) {
    /** Longer than a normal shutdown takes. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final Comparator<ClusterObject> FIRST_DELETED = Comparator.comparing(
            pod -> pod.instant("metadata", "deletionTimestamp").orElseThrow());

    /** Waits until all terminating replicas are gone. */
    public void awaitAll() {
        workloads.terminatingReplicas().stream().sorted(FIRST_DELETED).forEach(this::requireEnd);
    }

    /**
     * Waits for the terminating replicas that do not write with the desired encryption settings. The others are
     * ignored, so that a replica on a lost node does not fail an unrelated change. Must run before the startup files of
     * the old replicas are deleted.
     */
    void awaitOtherWriters(EncryptionAtRest desired, TenantSecrets secrets) {
        workloads.replicas().stream()
                .filter(PodView::isDeleting)
                .sorted(Comparator.comparing(PodView::object, FIRST_DELETED))
                .forEach(pod -> {
                    if (KeyRollout.writesDifferently(pod, desired, secrets)) {
                        requireEnd(pod.object());
                    } else if (StartupFiles.mountedBy(pod).isEmpty()) {
                        // Earlier render revisions overwrite the config, so this replica's settings are unknown.
                        // Wait for a normal shutdown, but do not fail what may be an unrelated change.
                        boolean unused = awaitEnd(pod.object());
                    }
                });
    }

    private void requireEnd(ClusterObject pod) {
        if (!awaitEnd(pod)) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "old replica " + pod.name() + " did not terminate within " + LIMIT,
                    "check its node; if the node is lost, power it off, force-delete the pod, then reconcile the tenant");
        }
    }

    private boolean awaitEnd(ClusterObject pod) {
        StepActivity.show("waiting for pod " + pod.name() + " to terminate");
        return workloads.objects().awaitEnd(pod, LIMIT);
    }
}
