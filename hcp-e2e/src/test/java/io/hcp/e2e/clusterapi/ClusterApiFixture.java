package io.hcp.e2e.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.core.HostedControlPlanes;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class of scenarios in which the under cluster is also the management cluster. */
abstract class ClusterApiFixture {
    static final String VERSION = Programs.KUBERNETES_VERSION;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @SuppressWarnings("NullAway.Init")
    WorkerProvider workers;

    @SuppressWarnings("NullAway.Init")
    ManagementCluster management;

    @SuppressWarnings("NullAway.Init")
    private Tenants operator;

    abstract UnderCluster cluster();

    @BeforeEach
    void install() throws IOException {
        Tenants.createNamespace(cluster().client(), "tenants");
        operator = new Tenants(cluster(), "tenants", "operator");
        operator.hcp().install();
        operator.hcp().maintain();
        workers = new WorkerProvider(cluster());
        management = new ManagementCluster(directory.resolve("first"), cluster().kubeconfig(), "tenants", workers);
    }

    HostedControlPlanes hcp() {
        return operator.hcp();
    }

    @AfterEach
    void close() {
        workers.close();
        management.close();
        operator.close();
    }

    /** Deletes the Cluster, and waits until the objects that are left in the namespace of tenants pass a check. */
    void deleteCluster(Consumer<List<String>> check) {
        management.show("kubectl delete cluster shop --timeout=10m");
        assertThat(workers.workers()).isEmpty();
        await().atMost(ManagementCluster.LIMIT)
                .untilAsserted(() -> assertThat(
                                management.run(
                                        "kubectl get secrets,hcpcontrolplanes,machines,machinedeployments,workermachines,workerclusters,kubeadmconfigs -o name"))
                        .isEmpty());
        await().atMost(ManagementCluster.LIMIT)
                .untilAsserted(() -> check.accept(management
                        .run("kubectl -n tenants get tcp,deployments,statefulsets,pods,services,secrets,pvc -o name")
                        .lines()
                        .toList()));
    }
}
