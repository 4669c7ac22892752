package io.hcp.testbed.maintain;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.cluster.UnderApi;

/**
 * A real API server with real controllers, and stand-ins for nodes and pods. Tenants become ready, but none of their
 * components run.
 */
public final class StandInCluster implements AutoCloseable {
    /** The namespace of the tenants. */
    public static final String NAMESPACE = "tenants";

    private final UnderApi under = new UnderApi();
    private final KubernetesClient beside = under.client("stand-in");
    private final Kubectl kubectl = new Kubectl(under.kubeconfig());
    private final StandInNode node;

    /** Starts the cluster, and installs the CRDs. */
    public StandInCluster() {
        new Plain(under.client(), NAMESPACE).createNamespace();
        try (HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(under.client()))) {
            hcp.install();
        }
        node = new StandInNode(beside, NAMESPACE);
    }

    /** Opens the library as another process would. The caller must close it. */
    public HostedControlPlanes open() {
        return MaintainingProcess.library(under.client(), beside, NAMESPACE);
    }

    /** Returns a plain Kubernetes client. */
    public KubernetesClient client() {
        return under.client();
    }

    /** The real kubectl, as an administrator. */
    public Kubectl kubectl() {
        return kubectl;
    }

    UnderApi api() {
        return under;
    }

    StandInNode node() {
        return node;
    }

    @Override
    public void close() {
        node.close();
        kubectl.close();
        beside.close();
        under.close();
    }
}
