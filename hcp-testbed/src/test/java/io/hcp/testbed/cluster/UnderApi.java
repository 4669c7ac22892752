package io.hcp.testbed.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.LocalOptions;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.tenant.TenantClient;
import io.hcp.pki.PkiDirectory;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A local control plane without nodes that serves as the under cluster. */
public final class UnderApi implements AutoCloseable {
    /** Long enough to build the binaries first. */
    private static final Duration LIMIT = Duration.ofMinutes(40);

    private final HostedControlPlanes hcp = HostedControlPlanes.local(LocalOptions::ephemeral);
    private final String kubeconfig;
    private final KubernetesClient client;

    /**
     * Returns the instance for test classes that do not need an empty cluster; each uses its own namespaces. Do not
     * close it: it ends with this JVM.
     */
    public static UnderApi shared() {
        return Shared.UNDER;
    }

    /** Starts the control plane and waits until it is ready. */
    public UnderApi() {
        this(Optional.empty(), Map.of());
    }

    /** Starts a control plane with an audit log. */
    public UnderApi(AuditPolicy policy) {
        this(policy, Map.of());
    }

    /** Starts a control plane with an audit log and extra flags for the controller manager. */
    public UnderApi(AuditPolicy policy, Map<String, String> controllerManager) {
        this(Optional.of(policy), controllerManager);
    }

    private UnderApi(Optional<AuditPolicy> policy, Map<String, String> controllerManager) {
        kubeconfig = hcp.apply(TenantControlPlane.builder()
                        .name("under")
                        .kubernetesVersion(Programs.KUBERNETES_VERSION)
                        .kubernetes(kubernetes -> kubernetes.auditPolicy(policy))
                        .controlPlane(controlPlane ->
                                controlPlane.controllerManager(component -> component.extraArgs(controllerManager)))
                        .build())
                .awaitReady(LIMIT)
                .kubeconfig(k -> k.user("admin"));
        client = client("somebody");
    }

    /** Returns a client whose user agent is not the library's. */
    public KubernetesClient client() {
        return client;
    }

    /** Returns a new client with this user agent, so that its requests can be identified. The caller closes it. */
    public KubernetesClient client(String agent) {
        return new KubernetesClientBuilder().withConfig(config(agent)).build();
    }

    /** The configuration of an administrator. */
    public Config config(String agent) {
        Config config = Config.fromKubeconfig(kubeconfig);
        config.setUserAgent(agent);
        return config;
    }

    /** The kubeconfig of an administrator. */
    public String kubeconfig() {
        return kubeconfig;
    }

    public Kubectl kubectl() {
        return new Kubectl(kubeconfig);
    }

    /** Returns the path of the audit log. */
    public Path auditLog() {
        return pathOfFlag("--audit-log-path=");
    }

    /** Returns the connection that the library would use if this control plane were a tenant. */
    public TenantConnection connection() {
        Path authority = pathOfFlag("--client-ca-file=");
        TenantClient tenant = TenantClient.overOneConnection(
                () -> PkiDirectory.at(authority.resolveSibling("")).load(List.of()), Clock.systemUTC());
        return (method, path, body, headers) -> {
            var response = tenant.exchange(
                    method, URI.create(client.getMasterUrl().toString()).resolve(path), body, headers);
            return new HttpAnswer(response.statusCode(), response.body());
        };
    }

    private Path pathOfFlag(String flag) {
        return ProcessHandle.current()
                .descendants()
                .flatMap(process -> process.info().arguments().stream())
                .map(Arrays::asList)
                .filter(arguments -> arguments.contains(
                        "--secure-port=" + client.getMasterUrl().getPort()))
                .flatMap(List::stream)
                .filter(argument -> argument.startsWith(flag))
                .map(argument -> Path.of(argument.substring(flag.length())))
                .findFirst()
                .orElseThrow();
    }

    /** Kills kube-apiserver, and returns once it has been restarted and is ready. */
    public void restartApiServer() {
        ControlPlane under = hcp.get("under").orElseThrow();
        ProcessHandle server = ProcessHandle.of(
                        Objects.requireNonNull(under.status().components().get(Component.KUBE_APISERVER))
                                .pid()
                                .orElseThrow())
                .orElseThrow();
        server.destroyForcibly();
        var _ = server.onExit().join();
        under.awaitReady(LIMIT);
    }

    @Override
    public void close() {
        client.close();
        hcp.close();
    }

    private static final class Shared {
        static final UnderApi UNDER = new UnderApi();
    }
}
