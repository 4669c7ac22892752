package io.hcp.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import java.util.Optional;

/** Opens the backends that the options select. Tests replace them with simulated ones. */
interface Clusters extends AutoCloseable {
    /** Returns the namespace of the kubeconfig's context. */
    String defaultNamespace();

    HostedControlPlanes library(String namespace, HcpListener listener);

    OperatorClient client(String namespace);

    /** Returns the client of the under cluster; empty for the local backend. */
    Optional<KubernetesClient> kubernetes();

    @Override
    void close();
}
