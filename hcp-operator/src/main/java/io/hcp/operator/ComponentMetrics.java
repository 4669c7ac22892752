package io.hcp.operator;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.core.Monitoring;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves {@code /components/NAMESPACE/POD/COMPONENT}: the metrics of a tenant's component, which the operator fetches
 * with the tenant's credentials. Prometheus therefore needs no certificate of any tenant. Thread-safe.
 */
final class ComponentMetrics implements HttpHandler {
    static final String PATH = "/components/";

    private static final Pattern TARGET = Pattern.compile(PATH + "([-a-z0-9]+)/([-a-z0-9.]+)/([-a-z]+)");
    private static final int AT_A_TIME = 8;
    private static final int QUEUE_SECONDS = 10;

    private final Function<String, Optional<Monitoring>> namespaces;
    private final Semaphore permits = new Semaphore(AT_A_TIME, true);

    ComponentMetrics(Function<String, Optional<Monitoring>> namespaces) {
        this.namespaces = namespaces;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        Matcher target = TARGET.matcher(exchange.getRequestURI().getPath());
        Optional<Monitoring> namespace = target.matches() ? namespaces.apply(target.group(1)) : Optional.empty();
        Optional<Component> component = namespace.flatMap(any -> Stream.of(Component.values())
                .filter(known -> known.binaryName().equals(target.group(3)))
                .findFirst());
        if (component.isEmpty()) {
            MetricsEndpoint.respond(
                    exchange,
                    HttpURLConnection.HTTP_NOT_FOUND,
                    "use " + PATH + "NAMESPACE/POD/COMPONENT with a namespace of this operator\n");
        } else if (!acquire()) {
            MetricsEndpoint.respond(
                    exchange,
                    HttpURLConnection.HTTP_UNAVAILABLE,
                    "too many scrapes: use a longer interval, or more operator replicas\n");
        } else {
            try (InputStream metrics = namespace.orElseThrow().scrape(target.group(2), component.get())) {
                exchange.getResponseHeaders().set("Content-Type", MetricsEndpoint.TEXT);
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
                metrics.transferTo(exchange.getResponseBody());
                exchange.close(); // After a failure the server drops the connection, so a partial response is not
                // accepted.
            } catch (HcpException e) {
                int status = e.kind() == ErrorKind.NOT_FOUND
                        ? HttpURLConnection.HTTP_NOT_FOUND
                        : HttpURLConnection.HTTP_BAD_GATEWAY;
                MetricsEndpoint.respond(exchange, status, e.getMessage() + "\n");
            } finally {
                permits.release();
            }
        }
    }

    private boolean acquire() {
        try {
            return permits.tryAcquire(QUEUE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
