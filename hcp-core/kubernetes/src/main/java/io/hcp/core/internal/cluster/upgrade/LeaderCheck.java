package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks kube-controller-manager after all replicas were replaced. A standby reports itself as healthy, and starts its
 * controllers only once it leads, so a controller that fails at its start shows only then.
 */
record LeaderCheck(Time time, ApiServers apiServers) {
    private static final String LEASE =
            "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager";

    /** How long one process must keep renewing the Lease. */
    private static final Duration OBSERVATION = Duration.ofSeconds(10);

    /** Allows for the shutdown of the old leader, and for the expiry of its Lease. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private static final Duration POLL = Duration.ofSeconds(1);

    /** One renewal of the Lease. The identity is the pod's name, an underscore, and an id of the process. */
    private record Renewal(String identity, Instant at) {
        String pod() {
            return identity.substring(0, Math.max(0, identity.lastIndexOf('_')));
        }
    }

    /** Returns the leading pod. Throws with kind {@code COMPONENT_FAILED} if no replica keeps the Lease. */
    String await() {
        Map<String, Instant> firstSeen = new HashMap<>();
        StepActivity.show("waiting for a new kube-controller-manager to lead");
        return Poller.every(time, POLL)
                .atMost(LIMIT)
                .until(
                        () -> renewal()
                                .filter(last -> !last.at()
                                        .isBefore(firstSeen
                                                .computeIfAbsent(last.identity(), any -> last.at())
                                                .plus(OBSERVATION))),
                        Optional::isPresent)
                .map(Renewal::pod)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.COMPONENT_FAILED,
                        "no new kube-controller-manager has kept the lead for " + OBSERVATION.toSeconds() + " seconds",
                        "check its log during the next attempt"));
    }

    /** Returns the latest renewal if it is by a ready replica. */
    private Optional<Renewal> renewal() {
        try {
            List<String> ready = apiServers.list().stream()
                    .filter(PodView::isReady)
                    .map(PodView::name)
                    .toList();
            return ready.stream()
                    .findFirst()
                    .flatMap(pod -> apiServers.connect(pod).get(LEASE))
                    .filter(lease -> !Models.text(lease, "spec", "renewTime").isEmpty())
                    .map(lease -> new Renewal(
                            Models.text(lease, "spec", "holderIdentity"),
                            Instant.parse(Models.text(lease, "spec", "renewTime"))))
                    .filter(renewal -> ready.contains(renewal.pod()));
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.TENANT_API) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
