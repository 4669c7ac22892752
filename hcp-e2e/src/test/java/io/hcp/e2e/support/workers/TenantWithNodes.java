package io.hcp.e2e.support.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.api.JoinToken;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.host.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A tenant with all add-ons, and worker nodes that can be closed to inbound connections. */
public final class TenantWithNodes implements AutoCloseable {
    public static final String NAMESPACE = "tenants";
    public static final Duration LIMIT = Duration.ofMinutes(5);

    private final UnderCluster cluster;
    private final List<TenantWorker> workers = new ArrayList<>();
    private final HostedControlPlanes hcp;
    private final ControlPlane tenant;
    private volatile Kubectl kubectl;
    private volatile KubernetesClient client;
    private final List<KubernetesClient> formerClients = new ArrayList<>();

    public TenantWithNodes(UnderCluster cluster, String version, int replicas) {
        this(cluster, described(version, replicas), UnaryOperator.identity());
    }

    /** Creates the tenant in pods. {@code usable} adapts its kubeconfig for use from this machine. */
    public TenantWithNodes(UnderCluster cluster, TenantControlPlane spec, UnaryOperator<String> usable) {
        this(cluster, inPods(cluster), spec, usable);
    }

    /** Creates the tenant with the given library instance, which {@link #close} closes. */
    public TenantWithNodes(
            UnderCluster cluster, HostedControlPlanes hcp, TenantControlPlane spec, UnaryOperator<String> usable) {
        this.cluster = cluster;
        this.hcp = hcp;
        tenant = hcp.apply(spec).awaitReady(LIMIT);
        String kubeconfig = usable.apply(tenant.kubeconfig(k -> k.user("jane")));
        kubectl = new Kubectl(kubeconfig);
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig))
                .build();
        leaveConntrackAlone(client);
    }

    /** Switches to a new kubeconfig, and returns it. Running calls keep their old client. */
    public String renewKubeconfig() {
        String kubeconfig = tenant.kubeconfig(k -> k.user("jane"));
        kubectl.close();
        formerClients.add(client);
        kubectl = new Kubectl(kubeconfig);
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig))
                .build();
        return kubeconfig;
    }

    private static HostedControlPlanes inPods(UnderCluster cluster) {
        return inPods(cluster, HcpListener.NONE);
    }

    public static HostedControlPlanes inPods(UnderCluster cluster, HcpListener listener) {
        HostedControlPlanes hcp = HostedControlPlanes.on(
                KubernetesBackend.using(cluster.client()).inNamespace(NAMESPACE).etcd(new GrpcEtcdConnector()),
                listener);
        cluster.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .endMetadata()
                        .build())
                .serverSideApply();
        hcp.install();
        return hcp;
    }

    public static TenantControlPlane described(String version, int replicas) {
        return TenantControlPlane.builder()
                .name("acme")
                .kubernetesVersion(version)
                .controlPlane(plane -> plane.replicas(replicas))
                .networkProfile(network -> network.podCidrs(Names.POD_NETWORK))
                .addons(addons ->
                        addons.coreDns(true).kubeProxy(true).metricsServer(true).konnectivity(true))
                .build();
    }

    /**
     * Disables kube-proxy's conntrack tuning, since these settings belong to the host and cannot be changed from a
     * network namespace. The tenant's users own kube-proxy's ConfigMap.
     */
    public static void leaveConntrackAlone(KubernetesClient client) {
        ConfigMap configuration = client.configMaps()
                .inNamespace("kube-system")
                .withName("kube-proxy")
                .edit(found -> {
                    Map<String, String> data = found.getData();
                    data.merge(
                            "config.conf",
                            "conntrack: {maxPerCore: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}\n",
                            String::concat);
                    return found;
                });
        assertThat(configuration.getData().get("config.conf")).contains("maxPerCore: 0");
    }

    public UnderCluster cluster() {
        return cluster;
    }

    public HostedControlPlanes hcp() {
        return hcp;
    }

    public ControlPlane tenant() {
        return tenant;
    }

    public Kubectl kubectl() {
        return kubectl;
    }

    public KubernetesClient client() {
        return client;
    }

    public List<TenantWorker> workers() {
        return workers;
    }

    /** Joins one node for each kubelet version, and waits until all nodes are ready. */
    public void join(String kubeadm, List<String> kubelets) {
        List<TenantWorker> more = kubelets.stream()
                .map(kubelet -> cluster.addWorker(kubelet, kubeadm))
                .toList();
        workers.addAll(more);
        JoinToken token = tenant.joinToken(Duration.ofMinutes(30));
        for (TenantWorker worker : more) {
            CommandLine.Result output = worker.join(token);
            assertThat(output.exitCode())
                    .as(output.output() + worker.log("kubelet"))
                    .isZero();
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(kubectl.run("get", "nodes", "--output=name")
                                .orThrow()
                                .lines())
                        .hasSize(workers.size()));
        tell(kubectl.run(LIMIT, "wait", "node", "--all", "--for=condition=Ready", "--timeout=240s")
                .orThrow());
        tell(kubectl.run("get", "nodes").orThrow());
    }

    /**
     * Returns UIDs, container ids and restart counts. They change if a node rejoins or a container in the namespace
     * {@code default} restarts.
     */
    public String identities() {
        return kubectl.run(
                        "get",
                        "nodes,pods",
                        "--output=custom-columns=:metadata.uid,:status.containerStatuses[*].containerID,:status.containerStatuses[*].restartCount")
                .orThrow();
    }

    /** Creates a Service and calls it, to assert that CoreDNS and kube-proxy still receive updates. */
    public void assertServicesWork(String name) {
        var _ = kubectl.run("expose", "deployment", "web", "--name=" + name, "--port=80", "--target-port=8080")
                .orThrow();
        String[] wget = {
            "exec",
            pods().names().get(0),
            "--",
            "timeout",
            "5",
            "wget",
            "-qO-",
            "http://" + name + ".default.svc.cluster.local"
        };
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(kubectl.run(wget).output()).startsWith("web-"));
    }

    /** Blocks inbound connections to the nodes, starts the sample pods, and waits for them and the network add-ons. */
    public void shutAndFill() {
        workers.forEach(TenantWorker::shut);
        pods().create();
        for (String rollout : List.of("daemonset/konnectivity-agent", "daemonset/kube-proxy", "deployment/coredns")) {
            tell(rollout("kube-system", rollout));
        }
        tell(rollout("default", "deployment/web"));
    }

    public String rollout(String namespace, String workload) {
        String output = kubectl.run(LIMIT, "rollout", "status", workload, "--namespace=" + namespace, "--timeout=240s")
                .orThrow();
        return output.lines().reduce("", (first, last) -> last);
    }

    public SamplePods pods() {
        return new SamplePods(kubectl, client);
    }

    public static void tell(String output) {
        output.lines().forEach(line -> System.out.println("  " + line));
    }

    /** Kills the nodes and closes the clients. Does not delete the tenant. */
    @Override
    public void close() {
        workers.forEach(TenantWorker::kill);
        formerClients.forEach(KubernetesClient::close);
        client.close();
        kubectl.close();
        hcp.close();
    }
}
