package io.hcp.core;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.Backend;
import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantWatch;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.client.NamespaceClient;
import io.hcp.core.internal.engine.TenantQueries;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.rules.ClusterRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Manages tenants through the operator, in one or more namespaces, without access to their keys. Use it in a web
 * application. Thread-safe.
 *
 * <pre>{@code
 * try (OperatorClient client = OperatorClient.using(kubernetesClient, "tenants")) {
 *     TenantHandle acme = client.create(spec);
 *     acme.awaitReady(Duration.ofMinutes(5));
 *     String kubeconfig = acme.kubeconfig("edit", Duration.ofHours(1)).value();
 * }
 * }</pre>
 *
 * <p>The client only reads and writes custom resources. It needs ClusterRole {@code hcp-operator-client} of the chart,
 * or {@code hcp-client} of {@link HostedControlPlanes#install}, in each namespace. It cannot read Secrets, but it
 * administers all tenants of these namespaces: it can delete them, and obtain cluster-admin kubeconfigs.
 */
public final class OperatorClient implements AutoCloseable {
    private final List<ClusterBackend> backends;
    private final TenantQueries queries;

    private OperatorClient(List<ClusterBackend> backends) {
        this.backends = backends;
        this.queries = new TenantQueries(
                backends.stream().map(ClusterBackend::directory).toList(),
                backends.get(0).time());
    }

    /**
     * Opens a client. Sends no request.
     *
     * @param client must stay open while the result is in use; this library never closes it
     * @param namespaces the namespaces of the tenants; if there is none, the default namespace of {@code client}
     */
    public static OperatorClient using(KubernetesClient client, String... namespaces) {
        KubernetesBackend backend = KubernetesBackend.using(client);
        return on(
                namespaces.length == 0
                        ? List.of(backend)
                        : Stream.of(namespaces)
                                .distinct()
                                .map(backend::inNamespace)
                                .toList());
    }

    /**
     * Opens a client for the namespaces of these backends, which may be those of a {@code FakeCluster}.
     *
     * @throws IllegalArgumentException if the list is empty, or has another backend than the Kubernetes backend
     */
    public static OperatorClient on(List<? extends Backend> backends) {
        if (backends.isEmpty()
                || !backends.stream()
                        .allMatch(any -> any instanceof KubernetesBackend || any instanceof ClusterBackend)) {
            throw new IllegalArgumentException("pass one or more Kubernetes backends, instead of " + backends);
        }
        return new OperatorClient(backends.stream()
                .map(backend -> backend instanceof KubernetesBackend pods ? pods.open() : (ClusterBackend) backend)
                .toList());
    }

    /** Returns the namespaces of this client. The first one is the default for new tenants. */
    public List<String> namespaces() {
        return clients().map(NamespaceClient::namespace).toList();
    }

    private Stream<NamespaceClient> clients() {
        return backends.stream().map(ClusterBackend::client);
    }

    /**
     * Submits a new tenant, and returns without waiting for it. The tenant is created in
     * {@link TenantControlPlane#namespace()}, or else in the first namespace.
     *
     * @throws InvalidSpecException if the spec is invalid, or is meant for a namespace that this client does not have
     * @throws HcpException with kind {@code BLOCKED} if one of the namespaces has a tenant of this name. Across
     *     namespaces, this check does not exclude a simultaneous creation
     */
    public TenantHandle create(TenantControlPlane spec) {
        SpecValidator.checkNamed(spec, ClusterRules.ALL);
        NamespaceClient target = in(spec.namespace().orElse(namespaces().get(0)));
        clients()
                .filter(other ->
                        !other.equals(target) && other.find(spec.name()).isPresent())
                .forEach(other -> {
                    throw other.taken(spec.name());
                });
        return target.create(spec);
    }

    private NamespaceClient in(String namespace) {
        return clients()
                .filter(client -> client.namespace().equals(namespace))
                .findFirst()
                .orElseThrow(() -> new InvalidSpecException(Problem.of(
                        "NamespaceMismatch",
                        "metadata.namespace",
                        namespace,
                        "use one of this client's namespaces: " + String.join(", ", namespaces()))));
    }

    /**
     * Looks for a tenant in all namespaces.
     *
     * @throws HcpException with kind {@code BLOCKED} if several namespaces have a tenant of this name
     */
    public Optional<TenantHandle> get(String name) {
        SpecValidator.checkName(name);
        List<TenantHandle> found =
                clients().flatMap(client -> client.find(name).stream()).toList();
        if (found.size() > 1) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "several namespaces have a tenant \"%s\": %s"
                            .formatted(
                                    name,
                                    found.stream().map(TenantHandle::namespace).toList()),
                    "call get(namespace, name)");
        }
        return found.stream().findFirst();
    }

    /** Looks for a tenant in one of this client's namespaces. */
    public Optional<TenantHandle> get(String namespace, String name) {
        SpecValidator.checkName(name);
        return in(namespace).find(name);
    }

    /** Like {@link HostedControlPlanes#summaries}, with one request for each namespace, in their order. */
    public List<TenantSummary> summaries(String selector) {
        return queries.summaries(selector);
    }

    /** Like {@link HostedControlPlanes#watch}, for all namespaces. */
    public TenantWatch watch(String selector, Consumer<TenantEvent> listener) {
        return queries.watch(selector, listener);
    }

    /** Stops all watches. The operator completes what was submitted. */
    @Override
    public void close() {
        queries.close();
        backends.forEach(ClusterBackend::close);
    }

    @Override
    public String toString() {
        return "OperatorClient" + namespaces();
    }
}
