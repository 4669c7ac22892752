package io.hcp.examples;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.ConsoleProgress;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.SnapshotDirectory;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.micrometer.TenantMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * A minimal operator that reconciles the TenantControlPlanes of one namespace, as written with {@code kubectl} or
 * GitOps, until it is stopped. Several instances divide the tenants among themselves.
 *
 * <p>With a port, it also measures tenant usage and serves it at {@code /metrics} for Prometheus; one instance is
 * enough for that. With a directory, it also takes and restores the snapshots that custom resources request.
 */
public final class Operator {
    private Operator() {}

    /**
     * Runs the example.
     *
     * @param arguments {@code [NAMESPACE [PORT [DIRECTORY]]]}; the default namespace is that of the kubeconfig or of
     *     the pod
     * @throws InterruptedException not in practice, because a signal terminates the process
     * @throws IOException if the metrics port is in use
     */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        KubernetesClient client = new KubernetesClientBuilder().build();
        KubernetesBackend backend = KubernetesBackend.using(client).etcd(new GrpcEtcdConnector());
        HostedControlPlanes hcp = HostedControlPlanes.on(
                arguments.length == 0 ? backend : backend.inNamespace(arguments[0]), new ConsoleProgress());
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> { // lets other instances take over the tenants at once
                            hcp.close();
                            client.close();
                        }));
        install(hcp);
        if (arguments.length > 2) {
            hcp.maintain(SnapshotDirectory.at(Path.of(arguments[2])));
        } else {
            hcp.maintain();
        }
        if (arguments.length > 1) {
            serveMetrics(hcp, Integer.parseInt(arguments[1]));
        }
        System.out.println("Reconciling the tenants of namespace "
                + (arguments.length == 0 ? client.getNamespace() : arguments[0]) + ". Press Ctrl-C to stop.");
        new CountDownLatch(1).await();
    }

    /**
     * Installs the CRDs and roles if permitted. An operator with least privilege leaves that to the cluster
     * administrator.
     */
    private static void install(HostedControlPlanes hcp) {
        try {
            System.out.println(hcp.install());
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                throw e;
            }
            System.out.println("CRDs and roles were not installed or updated: " + e.getMessage());
        }
    }

    /**
     * Serves the metrics. A scrape sends no request to the tenants, which are measured once a minute in the background.
     */
    private static void serveMetrics(HostedControlPlanes hcp, int port) throws IOException {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var _ = TenantMetrics.bind(hcp, registry); // runs until the process exits
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        server.createContext("/metrics", exchange -> {
            byte[] page = registry.scrape().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(200, page.length);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(page);
            }
        });
        server.start();
    }
}
