package io.hcp.core.internal.cluster.rotation;

import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.view.KubeletVersion;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Kubelets before Kubernetes 1.35 report each container with a readiness probe as not ready after they restart, until
 * they have probed it again. Restarting several at once could take all pods of a Service out of it.
 */
final class OldKubelets {
    private static final int FIRST_UNAFFECTED_MINOR = 35;

    /** How long a restarted kubelet may take to report its pods as not ready. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    /** How long to wait for pods to be ready again. A pod that takes longer has a problem of its own. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private OldKubelets() {}

    /** Returns the names of the nodes whose kubelet is older than 1.35. */
    static Set<String> names(TenantConnection api) {
        return select(api, "/api/v1/nodes", node -> KubeletVersion.isBefore(node, FIRST_UNAFFECTED_MINOR), "name");
    }

    /** Returns the uids of the pods on a node that are ready. */
    static Set<String> readyPods(TenantConnection api, String node) {
        return select(api, podsOn(node), pod -> NodeUpdates.hasCondition(pod, "Ready"), "uid");
    }

    /** Waits until each of these pods is ready again or gone. */
    static void awaitReady(TenantConnection api, String node, Set<String> pods, Time time) {
        if (!pods.isEmpty()) {
            StepActivity.show("waiting for the pods on node " + node + " to be ready again");
            time.pause(REPORT_DELAY);
            var _ = Poller.every(time, Duration.ofSeconds(2))
                    .atMost(LIMIT)
                    .until(() -> Collections.disjoint(
                            pods, select(api, podsOn(node), pod -> !NodeUpdates.hasCondition(pod, "Ready"), "uid")));
        }
    }

    private static String podsOn(String node) {
        return "/api/v1/pods?fieldSelector=spec.nodeName%3D" + node;
    }

    private static Set<String> select(TenantConnection api, String path, Predicate<Map<?, ?>> matches, String field) {
        return api
                .list(
                        path,
                        object -> Optional.of(Models.text(object, "metadata", field))
                                .filter(any -> matches.test(object)))
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }
}
