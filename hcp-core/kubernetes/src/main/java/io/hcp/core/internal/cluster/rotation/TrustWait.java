package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Waits until the replicas and the ConfigMaps of a tenant trust exactly the keys that they should. */
record TrustWait(IssuingClock clock, ApiServers apiServers) {
    private static final Duration CHECK_LIMIT = Duration.ofMinutes(5);
    private static final Duration CHECK_PAUSE = Duration.ofSeconds(3);

    private record Trust(int replicas, List<String> problems) {}

    String await(RotationState state) {
        Trust trust = Poller.every(clock.time(), CHECK_PAUSE)
                .atMost(CHECK_LIMIT)
                .until(() -> trust(state), checked -> checked.problems().isEmpty());
        if (!trust.problems().isEmpty()) {
            throw new HcpException(
                    ErrorKind.COMPONENT_FAILED,
                    ShortList.ofClauses(trust.problems(), ShortList.FEW),
                    "delete these pods, or check why kube-controller-manager does not update these ConfigMaps; then reconcile the tenant");
        }
        return trust.replicas() + " replicas";
    }
    /**
     * Checks that the ConfigMaps with CA bundles, and then the replicas, trust exactly the expected keys. The
     * ConfigMaps change only after a new kube-controller-manager has become the leader. When keys are revoked, the
     * ConfigMaps are not checked, so that no user of the tenant can delay the revocation.
     */
    private Trust trust(RotationState state) {
        TrustCheck check = new TrustCheck(apiServers.cluster().pods(), apiServers.authorities(), clock.serverTime());
        List<String> problems =
                new ArrayList<>(state.request().revoke() ? List.of() : check.objects(apiServers.readyPod()));
        List<PodView> pods = apiServers.list();
        if (problems.isEmpty()) {
            pods.forEach(pod -> problems.addAll(check.replica(pod.name())));
        }
        problems.stream().findFirst().ifPresent(StepActivity::show);
        return new Trust(pods.size(), problems);
    }
}
