package io.hcp.e2e.addresses;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderCluster;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.TestReporter;

/** Five tenants in two namespaces, of which the first two have a node, and the checks for their shared address. */
final class FiveTenants implements AutoCloseable {
    static final List<String> NAMES = List.of("acme", "globex", "initech", "hooli", "umbrella");

    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final int WITH_NODES = 2;

    private final List<TenantWithNodes> withNodes = new ArrayList<>();
    private final List<ControlPlane> tenants = new ArrayList<>();

    /** Creates the tenants. {@code exposure} sets the network of the tenant with a name. */
    FiveTenants(UnderCluster cluster, BiConsumer<String, NetworkProfile.Builder> exposure) {
        for (String name : NAMES.subList(0, WITH_NODES)) {
            Tenants.createNamespace(cluster.client(), name);
            HostedControlPlanes hcp = HostedControlPlanes.on(
                    KubernetesBackend.using(cluster.client()).inNamespace(name).etcd(new GrpcEtcdConnector()));
            hcp.install();
            TenantControlPlane spec = TenantWithNodes.described(VERSION, withNodes.isEmpty() ? 2 : 1)
                    .withName(name)
                    .withAddons(addons -> addons.metricsServer(false))
                    .withNetworkProfile(network -> exposure.accept(name, network));
            TenantWithNodes tenant = new TenantWithNodes(cluster, hcp, spec, UnaryOperator.identity());
            withNodes.add(tenant);
            tenants.add(tenant.tenant());
        }
        // The others are created at the same time, in both namespaces.
        IntStream.range(WITH_NODES, NAMES.size())
                .mapToObj(i -> withNodes
                        .get(i % WITH_NODES)
                        .hcp()
                        .apply(TenantControlPlane.builder()
                                .name(NAMES.get(i))
                                .kubernetesVersion(VERSION)
                                .controlPlane(plane -> plane.replicas(1))
                                .networkProfile(network -> exposure.accept(NAMES.get(i), network))
                                .build()))
                .forEach(tenants::add);
        tenants.forEach(tenant -> tell(tenant.awaitReady(LIMIT).spec().name() + " is at " + tenant.endpoint()));
    }

    List<URI> endpoints() {
        return tenants.stream().map(ControlPlane::endpoint).toList();
    }

    /** Returns the library of the second namespace. */
    HostedControlPlanes second() {
        return withNodes.get(1).hcp();
    }

    void verify(TestReporter reporter) {
        withNodes.forEach(FiveTenants::verifyNode);
        Figure.publish(
                reporter,
                "in two tenants a node joined, and DNS, `exec` and a client certificate through Service `kubernetes` worked");
        verifyIsolation();
        Figure.publish(reporter, "each of %d tenants accepted only its own client".formatted(tenants.size()));
        verifyRollout(reporter);
    }

    /** CoreDNS is a pod that calls the API: it answers only for Services that it has listed. */
    private static void verifyNode(TenantWithNodes tenant) {
        tenant.join(VERSION, List.of(VERSION));
        tenant.shutAndFill();
        tenant.pods().assertReached();
        tenant.pods().awaitDns();
        TenantWorker worker = tenant.workers().get(0);
        String pem = "/var/lib/kubelet/pki/kubelet-client-current.pem";
        String review = "{\"apiVersion\": \"authentication.k8s.io/v1\", \"kind\": \"SelfSubjectReview\"}";
        String service = tenant.client()
                .services()
                .inNamespace("default")
                .withName("kubernetes")
                .get()
                .getSpec()
                .getClusterIP();
        assertThat(worker.exec(
                                "curl",
                                "--silent",
                                "--show-error",
                                "--noproxy",
                                "*",
                                "--cacert",
                                "/etc/kubernetes/pki/ca.crt",
                                "--cert",
                                pem,
                                "--key",
                                pem,
                                "--header",
                                "Content-Type: application/json",
                                "--data",
                                review,
                                "https://" + service + "/apis/authentication.k8s.io/v1/selfsubjectreviews")
                        .orThrow())
                .contains("system:node:" + worker.name());
    }

    private void verifyIsolation() {
        for (ControlPlane tenant : tenants) {
            try (Kubectl kubectl = new Kubectl(tenant.kubeconfig(k -> k.user("jane")))) {
                for (URI endpoint : endpoints()) {
                    CommandLine.Result result = kubectl.run(
                            "--server=" + endpoint,
                            "--insecure-skip-tls-verify",
                            "get",
                            "--raw=/api/v1/namespaces/default");
                    assertThat(result.output())
                            .as("client of %s at %s", tenant, endpoint)
                            .containsPattern(
                                    endpoint.equals(tenant.endpoint())
                                            ? "\"kind\":\"Namespace\""
                                            : "Unauthorized|Forbidden|must be logged in");
                }
            }
        }
    }

    private void verifyRollout(TestReporter reporter) {
        TenantWithNodes first = withNodes.get(0);
        TenantAccess access = TenantAccess.of(first.tenant().kubeconfig(k -> k.user("load")));
        try (Load load = Load.start(
                access, options -> options.newConnections(5).longLived(5).watches(2))) {
            load.awaitWrites(5);
            first.hcp()
                    .update(
                            NAMES.get(0),
                            spec -> spec.withControlPlane(plane ->
                                    plane.apiServer(server -> server.putExtraArg("max-requests-inflight", "401"))))
                    .awaitReady(LIMIT);
            await().atMost(LIMIT)
                    .until(() -> first.cluster().client().pods().inNamespace(NAMES.get(0)).list().getItems().stream()
                            .noneMatch(Pod::isMarkedForDeletion));
            LoadResult result = load.stop();
            Figure.publish(
                    reporter,
                    "during a rollout, %d of %d requests failed"
                            .formatted(result.failures().size(), result.requests()));
            assertThat(result.failures()).isEmpty();
            load.assertNothingLost();
        }
        first.pods().assertReached();
        first.assertServicesWork("after-rollout");
    }

    @Override
    public void close() {
        withNodes.forEach(TenantWithNodes::close);
    }
}
