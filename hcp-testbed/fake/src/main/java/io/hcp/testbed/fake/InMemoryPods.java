package io.hcp.testbed.fake;

import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import java.util.Random;

/**
 * Runs the library's Kubernetes backend on a simulated under cluster (management cluster), for tests of
 * the library itself. Tests of applications use {@link FakeCluster}.
 *
 * <pre>{@code
 * UnderWorld world = new UnderWorld();
 * try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
 *     hcp.apply(acme).awaitReady(Duration.ofMinutes(5));
 *     world.destroy("Deployment acme");
 * }
 * }</pre>
 */
public final class InMemoryPods {
    private InMemoryPods() {}

    /**
     * Opens the library in a simulated JVM from {@link UnderWorld#open}. Closing the result releases the leases on the
     * tenants.
     */
    public static HostedControlPlanes on(FakeUnderCluster cluster) {
        return HostedControlPlanes.on(new ClusterBackend(cluster, cluster.time(), new Random(1)), HcpListener.NONE);
    }
}
