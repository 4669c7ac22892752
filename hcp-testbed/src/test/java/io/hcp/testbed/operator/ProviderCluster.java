package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.clusterapi.ClusterApiProvider;
import io.hcp.testbed.cluster.UnderApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.Awaitility;

/**
 * An API server with the chart, and the Cluster API provider with the chart's permissions. Neither the operator nor Cluster API
 * runs: tests write what they would write. Scenario {@code cluster-api} has the real ones.
 */
final class ProviderCluster implements AutoCloseable {
    private static final String CRD = """
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %2$s.%3$s, labels: {cluster.x-k8s.io/%4$s: %4$s}}
        spec:
          group: %3$s
          scope: Namespaced
          names: {kind: %1$s, plural: %2$s}
          versions:
            - {name: %4$s, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """;

    private final UnderApi under = new UnderApi();
    private final Terminal terminal;
    private final KubernetesClient client;
    private final ClusterApiProvider provider;

    ProviderCluster(Path directory) throws IOException {
        terminal = new Terminal(directory, under.kubeconfig()).withHelm();
        terminal.run("""
        for namespace in hcp-system team tenants unmapped; do kubectl create namespace $namespace; done
        kubectl config set-context --current --namespace=team
        helm template hcp-operator hcp-operator/chart --include-crds --namespace hcp-system --set image=$IMAGE \\
          --set clusterApi.enabled=true,clusterApi.namespaces.team=tenants | kubectl apply --server-side -f -
        """);
        apply(CRD.formatted("Cluster", "clusters", "cluster.x-k8s.io", "v1beta2")
                + CRD.formatted("Machine", "machines", "cluster.x-k8s.io", "v1beta2")
                + CRD.formatted("OlderCluster", "olderclusters", "infrastructure.cluster.x-k8s.io", "v1beta1"));
        terminal.run("kubectl wait crd --all --for=condition=Established");
        Config config = under.config("provider");
        config.setImpersonateUsername("system:serviceaccount:hcp-system:hcp-operator");
        client = new KubernetesClientBuilder().withConfig(config).build();
        provider = ClusterApiProvider.start(client, "hcp-system");
    }

    Terminal terminal() {
        return terminal;
    }

    void apply(String manifest) {
        terminal.run("kubectl apply -f - <<'END'\n" + manifest + "\nEND");
    }

    static String manifest(String name, String clusterSpec) {
        return """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Cluster
        metadata: {name: %1$s, finalizers: [cluster.cluster.x-k8s.io]}
        spec: {controlPlaneRef: {kind: HcpControlPlane, name: %1$s}, %2$s}
        ---
        apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
        kind: HcpControlPlane
        metadata: {name: %1$s, labels: {cluster.x-k8s.io/cluster-name: %1$s}}
        spec: {version: v1.36.3, replicas: 2}
        """.formatted(name, clusterSpec);
    }

    /** Creates a Cluster, and lets its tenant serve. Returns the arguments with which kubectl finds that tenant. */
    @CanIgnoreReturnValue
    String create(String name, String clusterSpec) {
        apply(manifest(name, clusterSpec));
        awaitReason(name, "Reconciled", "WaitingForOperator");
        String tenant = read("hcpcontrolplane/" + name, ".status.tenant").replace("tenants/", "");
        issueKubeconfig(tenant, "first CA");
        terminal.run("""
        kubectl -n tenants patch tcp %s --subresource=status --type=merge -p '{"status": {"observedGeneration": 1, "version": "1.36.3",
          "endpoint": "https://192.0.2.7:6443", "replicas": 2, "readyReplicas": 2, "updatedReplicas": 2, "conditions": [
            {"type": "Ready", "status": "True", "reason": "Serving", "message": "", "lastTransitionTime": "2027-01-04T09:00:00Z"}]}}'
        """.formatted(tenant));
        awaitReason(name, "Available", "Serving");
        return "-n tenants tcp/" + tenant;
    }

    /** Deletes a Cluster without waiting for its control plane, which Cluster API never does. */
    void removeByForce(String name) {
        terminal.run("""
        kubectl patch cluster/%1$s --type=merge -p '{"metadata": {"finalizers": []}}'
        kubectl delete cluster/%1$s
        """.formatted(name));
    }

    /** Saves the wait for the provider's next retry. */
    void reconcileNow(String controlPlane) {
        terminal.run("kubectl annotate --overwrite hcpcontrolplane/" + controlPlane + " changed=" + UUID.randomUUID());
    }

    void issueKubeconfig(String tenant, String authority) {
        terminal.run("""
        kubectl -n tenants create secret generic %1$s-kubeconfig --dry-run=client -o yaml --from-literal=value="
                clusters: [{name: t, cluster: {server: 'https://192.0.2.7:6443', certificate-authority-data: $(printf '%2$s' | base64)}}]
                contexts: [{name: t, context: {cluster: t}}]
                current-context: t" | kubectl apply -f -
        """.formatted(tenant, authority));
    }

    String read(String object, String path) {
        return terminal.run("kubectl get " + object + " -o jsonpath='{" + path + "}'");
    }

    void await(String object, String path, String expected) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(
                        () -> assertThat(terminal.attempt("kubectl get " + object + " -o jsonpath='{" + path + "}'")
                                        .output())
                                .as(() -> terminal.attempt("kubectl get " + object + " -o yaml")
                                        .output())
                                .isEqualTo(expected));
    }

    void awaitReason(String controlPlane, String type, String reason) {
        await("hcpcontrolplane/" + controlPlane, ".status.conditions[?(@.type==\"" + type + "\")].reason", reason);
    }

    @Override
    public void close() {
        provider.close();
        client.close();
        under.close();
    }
}
