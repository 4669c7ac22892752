package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.yaml.JsonText;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;

/** The Lease of a simulated tenant's kube-controller-manager. The oldest ready replica leads. */
final class ControllerLease {
    static final String PATH = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager";

    private ControllerLease() {}

    static HttpAnswer read(UnderWorld world, String tenant) {
        Instant now = world.time().instant();
        ClusterObject leader = world.list(Kind.POD, new TenantNames(world.namespace(), tenant).replicaLabels()).stream()
                .filter(UnderBudgets::isReady)
                .min(Comparator.comparing(FakeUnderNodes::begun))
                .orElseThrow();
        // A process that exits whenever it leads comes back with another identity.
        String process = world.pods().failsAsLeader(leader)
                ? now.toString()
                : leader.uid().orElse("");
        return new HttpAnswer(
                200,
                JsonText.write(Map.of(
                        "spec", Map.of("holderIdentity", leader.name() + "_" + process, "renewTime", now.toString()))));
    }
}
