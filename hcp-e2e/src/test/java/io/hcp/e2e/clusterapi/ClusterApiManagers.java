package io.hcp.e2e.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.core.internal.component.Program;
import io.hcp.e2e.support.pods.GoModules;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.Programs;
import io.hcp.testbed.operator.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Cluster API's core and kubeadm bootstrap managers, as processes with the permissions of their ServiceAccounts. */
final class ClusterApiManagers implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final Terminal terminal;
    private final KubernetesClient client;
    private final List<Process> processes = new ArrayList<>();
    private final Credential webhooks;
    private final String authority;

    /** Installs the manifests of the Go module without cert-manager and Deployments, and starts the managers. */
    ClusterApiManagers(Terminal terminal, KubernetesClient client) throws IOException {
        this.terminal = terminal;
        this.client = client;
        CertificateAuthority ca = CertificateAuthority.create("webhooks", Duration.ofDays(1), Clock.systemUTC());
        webhooks = ca.issue(
                CertificateTemplate.server("webhooks", Duration.ofHours(12)).withIpAddresses(LOOPBACK),
                Clock.systemUTC());
        authority = Base64.getEncoder()
                .encodeToString(ca.credential().certificatePem().getBytes(StandardCharsets.UTF_8));
        Files.writeString(terminal.file("tls.crt"), webhooks.certificatePem());
        Files.writeString(terminal.file("tls.key"), webhooks.keyPem());
        String version = Programs.version("clusterctl");
        Programs.provide(Stream.of("capi-core", "capi-kubeadm", "clusterctl")
                .map(name -> new Program(name, version))
                .toList());
        terminal.run("ln -s '" + Programs.provide("clusterctl") + "' bin/clusterctl");
        terminal.export("CLUSTERCTL_DISABLE_VERSIONCHECK", "true");
        Path module = GoModules.directory("sigs.k8s.io/cluster-api", version);
        start("capi-core", module.resolve("core"), "capi");
        start("capi-kubeadm", module.resolve("bootstrap/kubeadm"), "capi-kubeadm-bootstrap");
    }

    private void start(String program, Path sources, String prefix) throws IOException {
        int port = freePort();
        terminal.run("kubectl kustomize '%s/config/default' >%s.yaml".formatted(sources, program));
        try (InputStream manifests = Files.newInputStream(terminal.file(program + ".yaml"))) {
            for (Object document : new Load(LoadSettings.builder()
                            .setCodePointLimit(Integer.MAX_VALUE)
                            .build())
                    .loadAllFromInputStream(manifests)) {
                install(client.getKubernetesSerialization()
                        .convertValue(withLocalWebhooks(document, port), GenericKubernetesResource.class));
            }
        }
        terminal.run("""
        kubectl wait crd --all --for=condition=Established
        kubectl config view --raw | sed "/client-key-data/d; s/client-certificate-data.*/token: $(kubectl -n %2$s-system create token %2$s-manager --duration=2h)/" >%1$s.kubeconfig
        """.formatted(program, prefix));
        processes.add(new ProcessBuilder(
                        Programs.provide(program).toString(),
                        "--kubeconfig=" + terminal.file(program + ".kubeconfig"),
                        "--feature-gates=ClusterTopology=true",
                        "--webhook-port=" + port,
                        "--webhook-cert-dir=" + terminal.file(""),
                        "--health-addr=0",
                        "--diagnostics-address=0")
                .redirectErrorStream(true)
                .redirectOutput(terminal.file(program + ".log").toFile())
                .start());
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() ->
                        assertThat(terminal.file(program + ".log")).content().contains("Serving webhook server"));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Returns a copy of a manifest in which each {@code clientConfig} leads to a port of this machine. */
    private Object withLocalWebhooks(Object node, int port) {
        if (node instanceof List<?> list) {
            return list.stream()
                    .map(item -> item == null ? item : withLocalWebhooks(item, port))
                    .toList();
        }
        if (!(node instanceof Map<?, ?> map)) {
            return node;
        }
        if (map.get("service") instanceof Map<?, ?> service && service.get("path") instanceof String path) {
            return Map.of("url", "https://" + LOOPBACK + ":" + port + path, "caBundle", authority);
        }
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        copy.replaceAll((key, value) -> value == null ? value : withLocalWebhooks(value, port));
        return copy;
    }

    private void install(GenericKubernetesResource object) {
        if (!Set.of("Deployment", "Service", "Certificate", "Issuer").contains(object.getKind())) {
            // clusterctl init adds this label, and clusterctl move looks for it.
            object.getMetadata().getLabels().put("clusterctl.cluster.x-k8s.io", "");
            client.resource(object).serverSideApply();
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
