package io.hcp.e2e.support.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.ControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.runner.Checkout;
import io.hcp.testbed.operator.Guide;
import io.hcp.testbed.operator.Terminal;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An under cluster in which the chart is installed as {@code docs/getting-started/operator.md} says, for the namespace {@code tenants}. */
public final class InstalledOperator implements AutoCloseable {
    public static final String NAMESPACE = "tenants";
    private static final String KUBECTL = "kubectl -n " + NAMESPACE + " ";
    private static final String DIAGNOSIS = """
            set +e
            kubectl get pods,hcp --all-namespaces --output=wide
            kubectl -n tenants get tcp -o jsonpath='{range .items[*].status.conditions[*]}{.type}={.status} {.message}{"\\n"}{end}'
            kubectl -n tenants get events --field-selector=type=Warning | tail -n 20
            kubectl get events --all-namespaces --field-selector=reason=nodeAssigned | tail -n 20
            kubectl -n metallb-system logs --selector=component=speaker --prefix --tail=-1 | grep -i -E 'suspect|failed' | tail -n 20
            kubectl -n hcp-system logs deployment/hcp-operator --tail=40
            """;

    private final UnderCluster cluster;
    private final Terminal terminal;
    private final HostedControlPlanes library;

    public InstalledOperator(Path directory, int nodes, List<Image> images) throws IOException {
        cluster = OperatorCluster.start(nodes, images);
        try {
            terminal = new Terminal(directory, cluster.kubeconfig()).withHelm();
            step("install the chart", () -> {
                run(Guide.commands("getting-started/operator.md", "Install the operator"));
                terminal.manage(NAMESPACE);
            });
            library = HostedControlPlanes.on(KubernetesBackend.using(cluster.client())
                    .inNamespace(NAMESPACE)
                    .etcd(new GrpcEtcdConnector()));
        } catch (IOException | RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /** Runs a step and prints its duration. If it fails, prints the state of the cluster. */
    public void step(String title, Runnable step) {
        long start = System.nanoTime();
        try {
            step.run();
        } catch (RuntimeException | AssertionError e) {
            System.out.println("  " + title + " failed:\n"
                    + terminal.attempt(DIAGNOSIS).output().indent(4));
            throw e;
        }
        System.out.printf(
                "  %s: %d s%n",
                title, Duration.ofNanos(System.nanoTime() - start).toSeconds());
    }

    public UnderCluster cluster() {
        return cluster;
    }

    public Terminal terminal() {
        return terminal;
    }

    /** Runs a shell script with {@code kubectl} and {@code helm}, and returns its output. */
    @CanIgnoreReturnValue
    public String run(String script) {
        return terminal.run(script);
    }

    /** Writes a file into the working directory of {@link #run}. */
    public void write(String file, String text) {
        Checkout.write(terminal.file(file), text);
    }

    public void apply(String kind, String name, String spec) {
        write(
                "object.yaml",
                "apiVersion: hcp.io/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n%s"
                        .formatted(kind, name, spec.indent(2)));
        run(KUBECTL + "apply -f object.yaml");
    }

    /** Merges YAML into the spec of a tenant. */
    public void patch(String tenant, String spec) {
        run(KUBECTL + "patch tcp " + tenant + " --type=merge --patch='spec: " + spec + "'");
    }

    /** Waits until the tenant is ready with its current spec: kubectl compares the condition's observed generation. */
    public void awaitReady(String tenant) {
        run(KUBECTL + "wait tcp/" + tenant + " --for=condition=Ready --timeout=10m");
    }

    /** Changes a flag of the API server, and waits until the tenant is ready with this many replicas, all of them new. */
    public void roll(String tenant, int replicas) {
        List<String> before = pods(tenant, "control-plane");
        patch(tenant, "{controlPlane: {apiServer: {extraArgs: {max-requests-inflight: \"401\"}}}}");
        awaitReady(tenant);
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(pods(tenant, "control-plane"))
                        .hasSize(replicas)
                        .doesNotContainAnyElementsOf(before));
    }

    public void awaitPhase(String object, String phase) {
        run(KUBECTL + "wait " + object + " --for=jsonpath='{.status.phase}'=" + phase + " --timeout=10m");
    }

    /** Returns the names of the pods of one component of a tenant, including those that are terminating. */
    public List<String> pods(String tenant, String component) {
        return cluster
                .client()
                .pods()
                .inNamespace(NAMESPACE)
                .withLabel("hcp.io/tenant", tenant)
                .withLabel("app.kubernetes.io/component", component)
                .list()
                .getItems()
                .stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /** Returns a handle of the library, for reading. This instance does not reconcile. */
    public ControlPlane tenant(String name) {
        return library.get(name).orElseThrow();
    }

    /** Returns a kubeconfig with the client certificate of an administrator. */
    public String kubeconfig(String tenant) {
        return tenant(tenant).kubeconfig(request -> request.user("tester"));
    }

    @Override
    public void close() {
        try (cluster) {
            library.close();
        }
    }
}
