package io.hcp.operator;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** Serves {@code /metrics} and {@code /healthz}. Neither causes a request to the cluster. */
final class MetricsEndpoint implements AutoCloseable {
    static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    /**
     * Runs concurrent HTTP requests on separate threads, so that a slow metrics scraper cannot delay the kubelet's
     * probes.
     */
    private final ExecutorService handlers = Executors.newCachedThreadPool(OperatorThreads.named("hcp-http-"));

    private final HttpServer server;

    MetricsEndpoint(InetSocketAddress address, BooleanSupplier healthy) {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new HcpException(
                    ErrorKind.PORT_BUSY,
                    "metrics cannot be served at " + address + ": " + e.getMessage(),
                    "choose another address with --listen",
                    e);
        }
        server.createContext("/metrics", exchange -> respond(exchange, 200, registry.scrape()));
        server.createContext("/healthz", exchange -> {
            boolean ok = healthy.getAsBoolean();
            respond(exchange, ok ? 200 : 503, ok ? "ok\n" : "namespaces are not watched\n");
        });
        server.setExecutor(handlers);
        server.start();
    }

    void serve(ComponentMetrics components) {
        server.createContext(ComponentMetrics.PATH, components);
    }

    MeterRegistry registry() {
        return registry;
    }

    int port() {
        return server.getAddress().getPort();
    }

    static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", TEXT);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        handlers.shutdownNow();
        registry.close();
    }
}
