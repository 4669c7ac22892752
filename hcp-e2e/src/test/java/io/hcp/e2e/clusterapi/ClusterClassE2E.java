package io.hcp.e2e.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.OperatorCluster;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.image.Image;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "cluster-class",
        method =
                "Creates a Cluster from the ClusterClass, scales its workers, upgrades it by one minor version, kills a machine, and deletes it with policy Retain")
class ClusterClassE2E extends ClusterApiFixture {
    private static final String EARLIER = OperatorCluster.EARLIER_MINOR;

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared(options -> options.nodes(1)
            .images(Stream.of(
                            Image.ofKubernetes(EARLIER), Image.ofNetworkAddons(EARLIER), Image.ofNetworkAddons(VERSION))
                    .flatMap(List::stream)
                    .distinct()
                    .toList()));

    @Override
    UnderCluster cluster() {
        return UNDER.cluster();
    }

    @Test
    void topology_scaledUpgradedAndRepaired_reachesItsSpec(TestReporter reporter) {
        management.apply(EARLIER, 1, "", "clusterclass-hcp.yaml", "cluster-template-topology.yaml");
        management.awaitMachines(1, EARLIER);

        set("cluster/shop", "/spec/topology/workers/machineDeployments/0/replicas", "2");
        management.awaitMachines(2, EARLIER);

        set("cluster/shop", "/spec/topology/version", "\"v" + VERSION + "\"");
        management.awaitMachines(2, VERSION);
        assertThat(management.show("kubectl --kubeconfig shop.kubeconfig version"))
                .contains("Server Version: v" + VERSION);

        TenantWorker victim = workers.workers().get(0);
        victim.kill();
        await().atMost(ManagementCluster.LIMIT).until(() -> !workers.workers().contains(victim));
        management.awaitMachines(2, VERSION);
        Figure.publish(
                reporter,
                "the topology scaled the workers and upgraded %s to %s, and a MachineHealthCheck replaced a killed machine"
                        .formatted(EARLIER, VERSION));

        set("hcpcontrolplanetemplate/hcp", "/spec/template/spec/tenant/lifecycle", "{\"deletionPolicy\": \"Retain\"}");
        // Cluster API does not watch templates, so a change of the Cluster has to wake it.
        management.run("kubectl annotate cluster/shop example.com/template=edited");
        management.run(
                "kubectl -n tenants wait tcp --all --for=jsonpath='{.spec.lifecycle.deletionPolicy}'=Retain --timeout=5m");
        deleteCluster(left -> assertThat(left)
                .anyMatch(name -> name.startsWith("persistentvolumeclaim/"))
                .anyMatch(name -> name.endsWith("-ca"))
                .noneMatch(name -> name.startsWith("pod/")));
        Figure.publish(reporter, "with policy Retain, the volume and the CAs stayed");
    }

    private void set(String object, String path, String json) {
        management.show("kubectl patch %s --type=json -p '[{\"op\": \"add\", \"path\": \"%s\", \"value\": %s}]'"
                .formatted(object, path, json));
    }
}
