package io.hcp.e2e.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.model.RotationStage;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.workers.SamplePods;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "cluster",
        method =
                "Applies a Cluster with two Machines, adds Machines during and after a CA rotation, moves the Cluster to a second management cluster and back under load, and deletes it")
class ClusterE2E extends ClusterApiFixture {
    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(1).images(Image.ofNetworkAddons(VERSION)));

    private static final String IDENTITY = "kubectl -n tenants get tcp -o jsonpath='{.items[*].metadata.uid}'";
    private static final String CA = "kubectl get secret shop-ca -o jsonpath='{.data.tls\\.crt}'";

    @Override
    UnderCluster cluster() {
        return UNDER.cluster();
    }

    @Test
    void cluster_createdRotatedMovedAndDeleted_keepsServing(TestReporter reporter) throws IOException {
        long begun = System.nanoTime();
        management.apply(
                VERSION,
                2,
                "{apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: WorkerCluster, metadata: {name: shop}}",
                "cluster-template.yaml");
        management.awaitMachines(2, VERSION);
        long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
        assertWorkloadsWork();
        Figure.publish(reporter, "one apply gave two ready nodes after " + seconds + " s, and DNS and exec worked");

        move(reporter);
        rotate();
        Figure.publish(reporter, "a Machine joined during a CA rotation, and one after it");

        management.run("kubectl scale machinedeployment/shop --replicas=3");
        management.awaitMachines(3, VERSION);
        assertThat(management.run("kubectl get events --field-selector reason=SuccessfulDrainNode -o name"))
                .isNotEmpty();
        assertThat(management
                        .run("kubectl --kubeconfig shop.kubeconfig get nodes -o name")
                        .lines())
                .hasSize(3);
        deleteCluster(left -> assertThat(left).isEmpty());
        Figure.publish(reporter, "a removed Machine was drained, and deleting the Cluster left nothing behind");
    }

    private void assertWorkloadsWork() {
        String kubeconfig = management.kubeconfig();
        try (Kubectl kubectl = new Kubectl(kubeconfig);
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(kubeconfig))
                        .build()) {
            SamplePods pods = new SamplePods(kubectl, client);
            pods.create();
            management.show(
                    "kubectl --kubeconfig shop.kubeconfig rollout status deployment/web --timeout=5m; kubectl --kubeconfig shop.kubeconfig get nodes");
            pods.awaitDns();
            pods.assertReached();
        }
    }

    private void rotate() {
        String before = management.run(CA);
        management.run("""
        kubectl -n tenants create -f - <<END
        {apiVersion: hcp.io/v1alpha1, kind: TenantOperation, metadata: {name: keys},
         spec: {tenant: $(kubectl -n tenants get tcp -o jsonpath='{.items[0].metadata.name}'), rotate: {keys: [ClusterAuthority], overlap: 1h}}}
        END
        """);
        awaitStage(RotationStage.ISSUED);
        assertThat(authorities()).isEqualTo(2);
        management.run("kubectl scale machinedeployment/shop --replicas=3");
        management.awaitMachines(3, VERSION);

        hcp().rotations().withdrawNow(tenant());
        awaitStage(RotationStage.DONE);
        await().atMost(ManagementCluster.LIMIT).until(() -> authorities() == 1);
        assertThat(management.run(CA)).isNotEqualTo(before);
        management.kubeconfig();
        management.run("kubectl scale machinedeployment/shop --replicas=4");
        management.awaitMachines(4, VERSION);
    }

    private String tenant() {
        return hcp().list().get(0).spec().name();
    }

    private void awaitStage(RotationStage stage) {
        await().atMost(ManagementCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(3))
                .until(
                        () -> hcp().rotations().status(tenant()).map(rotation -> rotation.stage()),
                        Optional.of(stage)::equals);
    }

    private int authorities() {
        return Integer.parseInt(management
                .run(CA + " | base64 -d | grep -c 'BEGIN CERTIFICATE'")
                .strip());
    }

    private void move(TestReporter reporter) throws IOException {
        String before = management.run(IDENTITY + "; " + CA);
        try (UnderApi api = new UnderApi();
                ManagementCluster second =
                        new ManagementCluster(directory.resolve("second"), api.kubeconfig(), "under/tenants", workers);
                Load load = Load.start(
                        TenantAccess.of(management.kubeconfig()),
                        options -> options.longLived(5).writeEvery(1).watches(1))) {
            second.run("""
        sed "/client-key-data/d; s/client-certificate-data.*/token: $(kubectl --kubeconfig ../first/kubeconfig -n hcp-system create token hcp-operator)/" ../first/kubeconfig >under.kubeconfig
        kubectl -n hcp-system create secret generic under --from-file=kubeconfig=under.kubeconfig
        """);
            management.show("clusterctl move --to-kubeconfig ../second/kubeconfig");
            assertThat(management.run("kubectl get clusters,hcpcontrolplanes -o name"))
                    .isEmpty();
            second.awaitMachines(2, VERSION);
            assertThat(management.run(IDENTITY) + second.run(CA)).isEqualTo(before);
            second.show(
                    "kubectl scale hcpcontrolplane/shop --replicas=2; kubectl wait hcpcontrolplane/shop --for=jsonpath='{.status.readyReplicas}'=2 --timeout=5m");

            second.show("clusterctl move --to-kubeconfig ../first/kubeconfig");
            management.awaitMachines(2, VERSION);
            workers.leave(second.client());
            LoadResult result = load.stop();
            assertThat(management.run(IDENTITY + "; " + CA)).isEqualTo(before);
            assertThat(result.failures()).isEmpty();
            load.assertNothingLost();
            Figure.publish(
                    reporter,
                    "during a move to a second management cluster and back, which scaled the tenant, none of "
                            + result.requests() + " requests failed");
        }
        management.run("kubectl scale hcpcontrolplane/shop --replicas=1");
    }
}
