package io.hcp.e2e.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.clusterapi.ClusterApiProvider;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.operator.Terminal;
import io.hcp.testbed.under.host.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** A cluster with Cluster API, the control plane provider and an infrastructure provider. Its Clusters are in namespace team. */
final class ManagementCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(10);

    private static final String TEMPLATES = """
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: WorkerClusterTemplate
        metadata: {name: workers}
        spec: {template: {spec: {}}}
        ---
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
        kind: WorkerMachineTemplate
        metadata: {name: workers}
        spec: {template: {spec: {}}}
        ---
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        metadata: {name: workers}
        spec:
          template:
            spec:
              joinConfiguration:
                patches: {directory: /etc/under/patches}
                nodeRegistration:
                  criSocket: unix:///run/containerd/containerd.sock
                  ignorePreflightErrors: [SystemVerification]
                  kubeletExtraArgs: [{name: provider-id, value: "worker://{{ local_hostname }}"}]
        """;

    private final Terminal terminal;
    private final KubernetesClient client;
    private final ClusterApiManagers managers;
    private final KubernetesClient providerClient;
    private final ClusterApiProvider provider;

    /**
     * Installs everything.
     *
     * @param tenants the value to which namespace team is mapped
     */
    ManagementCluster(Path directory, String kubeconfig, String tenants, WorkerProvider workers) throws IOException {
        terminal = new Terminal(Files.createDirectory(directory), kubeconfig).withHelm();
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig))
                .build();
        managers = new ClusterApiManagers(terminal, client);
        workers.serve(client);
        // The operator and the provider run in this JVM, so the chart's Deployment has no replica.
        terminal.run("""
        kubectl create namespace team; kubectl create namespace hcp-system
        helm install hcp-operator hcp-operator/chart --skip-crds --namespace hcp-system --set image=$IMAGE,replicas=0,snapshots.enabled=false \\
          --set clusterApi.enabled=true,clusterApi.namespaces.team=%s
        kubectl config set-context --current --namespace=team
        kubectl wait crd --all --for=condition=Established
        """.formatted(tenants));
        Config config = Config.fromKubeconfig(kubeconfig);
        config.setImpersonateUsername("system:serviceaccount:hcp-system:hcp-operator");
        providerClient = new KubernetesClientBuilder().withConfig(config).build();
        provider = ClusterApiProvider.start(providerClient, "hcp-system");
    }

    KubernetesClient client() {
        return client;
    }

    @CanIgnoreReturnValue
    String run(String script) {
        CommandLine.Result result = terminal.attempt(script);
        if (result.exitCode() != 0) {
            System.out.println(terminal.attempt(
                            "kubectl describe cluster,hcpcontrolplane,machine | cut -c1-250; tail -n 15 capi-*.log | cut -c1-500")
                    .output());
        }
        return result.orThrow();
    }

    /** Runs commands, and prints them with their output. */
    @CanIgnoreReturnValue
    String show(String script) {
        String output = run(script);
        System.out.println("  $ " + script.strip() + "\n" + output.indent(4));
        return output;
    }

    /** Applies the templates of the test cluster's workers, {@code more} objects, and files of the provider's repository, with one command. */
    void apply(String version, int workers, String more, String... files) {
        Map.of(
                        "CLUSTER_NAME",
                        "shop",
                        "KUBERNETES_VERSION",
                        "v" + version,
                        "CONTROL_PLANE_MACHINE_COUNT",
                        "1",
                        "WORKER_MACHINE_COUNT",
                        String.valueOf(workers),
                        "POD_CIDR",
                        Names.POD_NETWORK,
                        "UNHEALTHY_SECONDS",
                        "20",
                        "INFRASTRUCTURE_API_VERSION",
                        "infrastructure.cluster.x-k8s.io/v1alpha1",
                        "CLUSTER_TEMPLATE_KIND",
                        "WorkerClusterTemplate",
                        "MACHINE_TEMPLATE_KIND",
                        "WorkerMachineTemplate")
                .forEach(terminal::export);
        Stream.of("CLUSTER", "MACHINE", "KUBEADM").forEach(kind -> terminal.export(kind + "_TEMPLATE_NAME", "workers"));
        terminal.export("INFRASTRUCTURE_CLUSTER_KIND", "WorkerCluster");
        terminal.export("TEMPLATES", TEMPLATES + "---\n" + more);
        show(
                "{ echo \"$TEMPLATES\"; for file in %s; do echo ---; clusterctl generate yaml --from \"$SOURCE/../hcp-cluster-api/provider/$file\"; done; } | kubectl apply -f -"
                        .formatted(String.join(" ", files)));
        run("kubectl wait cluster/shop --for=condition=ControlPlaneInitialized --timeout=10m");
        try (KubernetesClient tenant = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig()))
                .build()) {
            TenantWithNodes.leaveConntrackAlone(tenant);
        }
    }

    /** Returns the tenant's current kubeconfig, and stores it as {@code shop.kubeconfig}. */
    @CanIgnoreReturnValue
    String kubeconfig() {
        return run("clusterctl get kubeconfig shop | tee shop.kubeconfig");
    }

    /** Waits until the Cluster has exactly this many Machines, and each has a ready node of this version. */
    void awaitMachines(int count, String version) {
        String nodes =
                "kubectl get machines --no-headers -o 'custom-columns=:status.conditions[?(@.type==\"Ready\")].status,:status.nodeInfo.kubeletVersion'";
        try {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(run(nodes).lines())
                            .hasSize(count)
                            .allMatch(line -> line.matches("True +v" + version)));
            run("kubectl wait cluster/shop --for=condition=Available --timeout=5m");
        } finally {
            show("kubectl get machines; clusterctl describe cluster shop --color=false");
        }
    }

    @Override
    public void close() {
        provider.close();
        providerClient.close();
        managers.close();
        client.close();
    }
}
