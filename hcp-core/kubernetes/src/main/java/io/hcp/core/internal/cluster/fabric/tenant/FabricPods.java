package io.hcp.core.internal.cluster.fabric.tenant;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.HealthCheck;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.fabric.lease.FabricLeases;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.tenant.BoundedExchange;
import io.hcp.core.internal.tenant.TenantClient;
import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.Reading;
import io.hcp.konnectivity.TunnelMetrics;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches pods by port forwarding through the under cluster's API server. TLS runs end to end, from this process to the
 * tenant's API server in the pod. A forwarded port stays open for reuse; see {@link ConnectionCache}. Each forwarded
 * port carries a single connection, because every new connection costs a request to the under cluster.
 */
public final class FabricPods implements Pods {
    private static final Logger LOG = LoggerFactory.getLogger(FabricPods.class);
    private static final int API_SERVER = 6443;
    private static final int TUNNEL_HEALTH = 8134;
    private static final int RECENT_SECONDS = 600;
    private static final int LAST_LINES = 200;
    private static final int LONGEST_LOG = 1 << 20;
    private static final Duration LIMIT = Duration.ofSeconds(3);

    /**
     * The timeout for reading metrics. It is longer than {@link #LIMIT}, because the API server has to gather megabytes
     * of metrics.
     */
    private static final Duration METRICS_LIMIT = Duration.ofSeconds(10);

    private static final String DEFAULT_ACCOUNT = "/api/v1/namespaces/default/serviceaccounts/default";
    /** Captures the version without vendor suffixes such as {@code +fips}. */
    private static final Pattern VERSION = Pattern.compile("\"gitVersion\": *\"v([^\"+-]*)");

    private final KubernetesClient client;
    private final String namespace;
    private final Clock clock;
    private final ConnectionCache<PodConnection> connections = new ConnectionCache<>(System::nanoTime);

    public FabricPods(KubernetesClient client, String namespace, Clock clock) {
        this.client = client;
        this.namespace = namespace;
        this.clock = clock;
    }

    /** An open port forward to a pod, with the CA certificates that its client was created for. */
    private record PodConnection(
            LocalPortForward forward, List<X509Certificate> trust, TenantClient tenant, HealthCheck health)
            implements Closeable {
        boolean leadsTo(TenantPki authorities) {
            return forward.isAlive() && !forward.errorOccurred() && trust.equals(trustOf(authorities));
        }

        @Override
        public void close() throws IOException {
            forward.close();
        }
    }

    @Override
    public Answer ask(String pod, TenantPki authorities) {
        Optional<PodConnection> open = connection(pod, authorities);
        if (open.isEmpty()) {
            return Answer.NONE;
        }
        PodConnection connection = open.get();
        Optional<HttpResponse<String>> ready = connection.tenant.get(connection.health, "/readyz", LIMIT);
        if (ready.isEmpty()) {
            connections.forget(pod);
            return Answer.NONE;
        }
        String version = connection
                .tenant
                .get(connection.health, "/version", LIMIT)
                .map(response -> VERSION.matcher(response.body()))
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .orElse("");
        return new Answer(
                true,
                ready.get().statusCode() == 200,
                version,
                serial(ready.get()),
                connection.tenant.answers(connection.health, DEFAULT_ACCOUNT, LIMIT));
    }

    @Override
    public Reading<ApiMetrics> metrics(String pod, TenantPki authorities) {
        Optional<PodConnection> connection = connection(pod, authorities);
        if (connection.isEmpty()) {
            return Reading.failed("the pod cannot be reached");
        }
        Reading<ApiMetrics> read = connection.get().tenant.metrics(connection.get().health, METRICS_LIMIT);
        if (read.value().isEmpty()) {
            connections.forget(pod);
        }
        return read;
    }

    @Override
    public InputStream scrape(String pod, Component component, TenantPki authorities) {
        return new ComponentScrape(open(pod, ComponentScrape.port(component)), clock).read(component, authorities);
    }

    private static String serial(HttpResponse<String> response) {
        try {
            Certificate[] chain = response.sslSession().orElseThrow().getPeerCertificates();
            return ((X509Certificate) chain[0]).getSerialNumber().toString(16);
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }

    @Override
    public Optional<String> shown(String pod, int port) {
        try (LocalPortForward forward =
                client.pods().inNamespace(namespace).withName(pod).portForward(port)) {
            return ServedCertificateProbe.at(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), forward.getLocalPort()), LIMIT)
                    .map(certificate -> certificate.getSerialNumber().toString(16));
        } catch (KubernetesClientException | IllegalStateException | IOException e) {
            LOG.debug("port {} of pod {} cannot be reached", port, pod, e);
            return Optional.empty();
        }
    }

    @Override
    public Optional<TunnelState> tunnel(String pod) {
        try (LocalPortForward forward =
                client.pods().inNamespace(namespace).withName(pod).portForward(TUNNEL_HEALTH)) {
            return TunnelMetrics.parse(BoundedExchange.readLocally(forward.getLocalPort(), TunnelMetrics.PATH, LIMIT));
        } catch (KubernetesClientException | IllegalStateException | IOException e) {
            LOG.debug("the Konnectivity server in pod {} cannot be reached", pod, e);
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> refusal(String pod) {
        try {
            return TunnelState.refusal(client.pods()
                    .inNamespace(namespace)
                    .withName(pod)
                    .inContainer(Component.KONNECTIVITY_SERVER.binaryName())
                    .limitBytes(LONGEST_LOG)
                    .sinceSeconds(RECENT_SECONDS)
                    .tailingLines(LAST_LINES)
                    .getLog());
        } catch (KubernetesClientException e) {
            LOG.debug("the log of the Konnectivity server in pod {} cannot be read", pod, e);
            return Optional.empty();
        }
    }

    @Override
    public Pods.PodPort open(String pod, int port) {
        try {
            return new Forwarded(
                    client.pods().inNamespace(namespace).withName(pod).portForward(port));
        } catch (KubernetesClientException | IllegalStateException e) {
            throw new HcpException(
                    ErrorKind.IO,
                    "port %d of pod %s in namespace %s cannot be reached".formatted(port, pod, namespace),
                    "check that the pod is running, and that the Kubernetes client has permission for pods/portforward",
                    e);
        }
    }

    /** A local port that is forwarded to a port of a pod. */
    private record Forwarded(LocalPortForward forward) implements Pods.PodPort {
        @Override
        public URI url() {
            return URI.create("https://127.0.0.1:" + forward.getLocalPort());
        }

        @Override
        public void close() {
            try {
                forward.close();
            } catch (IOException e) {
                LOG.debug("cannot close a connection to a pod", e);
            }
        }
    }

    @Override
    public void write(Lease lease, String pod, TenantPki authorities, List<TenantObject> objects) {
        FabricLeases.checkToMake(lease);
        writeWithoutLease(pod, authorities, objects);
    }

    @Override
    public void writeWithoutLease(String pod, TenantPki authorities, List<TenantObject> objects) {
        for (TenantObject object : objects) {
            // Ask for the connection each time, so that it does not count as idle while a long list is written.
            PodConnection connection = requireConnection(pod, authorities);
            connection.tenant.write(connection.health.url("/"), List.of(object));
        }
    }

    @Override
    public TenantConnection connect(String pod, TenantPki authorities) {
        return (method, path, body, headers) -> {
            PodConnection connection = requireConnection(pod, authorities);
            HttpResponse<String> response = connection.tenant.exchange(
                    method, connection.health.url("/").resolve(path), body, headers);
            return new HttpAnswer(response.statusCode(), response.body());
        };
    }

    private PodConnection requireConnection(String pod, TenantPki authorities) {
        return connection(pod, authorities)
                .orElseThrow(
                        () -> new HcpException(
                                ErrorKind.TENANT_API,
                                "pod %s in namespace %s cannot be reached".formatted(pod, namespace),
                                "check that the pod is running, and that the Kubernetes client has permission for pods/portforward"));
    }

    private Optional<PodConnection> connection(String pod, TenantPki authorities) {
        try {
            return connections.connection(
                    pod, connection -> connection.leadsTo(authorities), () -> open(pod, authorities));
        } catch (KubernetesClientException | IllegalStateException e) {
            LOG.debug("pod {} cannot be reached", pod, e);
            return Optional.empty();
        }
    }

    @Override
    public void leave(String pod) {
        connections.forget(pod);
    }

    private PodConnection open(String pod, TenantPki authorities) {
        TenantClient tenant = TenantClient.overOneConnection(() -> authorities, clock);
        LocalPortForward forward =
                client.pods().inNamespace(namespace).withName(pod).portForward(API_SERVER);
        HealthCheck health =
                new HealthCheck(Blueprint.LOOPBACK, forward.getLocalPort(), "/livez", "/readyz", Authority.CLUSTER);
        return new PodConnection(forward, trustOf(authorities), tenant, health);
    }

    /** Returns the certificate of the signing CA, followed by those of all trusted CAs. */
    private static List<X509Certificate> trustOf(TenantPki authorities) {
        return Stream.concat(
                        Stream.of(authorities.authority(Authority.CLUSTER).certificate()),
                        authorities.trusted(Authority.CLUSTER).stream())
                .toList();
    }

    public void closeIdle() {
        connections.closeIdle();
    }

    @Override
    public void close() {
        connections.close();
    }
}
