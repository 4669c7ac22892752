package io.hcp.core.internal.cluster.fabric.rest;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.time.Time;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends single requests to an API server of the under cluster. Thread-safe. */
public final class Rest {
    /**
     * The timeout of a request, including the response. The API server gets the same timeout. See {@link FabricLease}.
     */
    public static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

    public static final String JSON = "application/json";

    /**
     * For reads before the first request has ended. A new JVM loads its HTTP and TLS classes during that request, which
     * can take longer than {@link #REQUEST_LIMIT} on a busy machine. Acquiring a tenant's Lease takes a request,
     * so this timeout never applies while one is held.
     */
    private static final Permit FIRST_READ = new Permit(0, () -> Duration.ofSeconds(20));

    private static final int MOST_READS = 3;
    private static final Duration READ_AGAIN = Duration.ofMillis(300);

    private static final String ACCEPT = "Accept";

    private final URI server;
    private final HttpClient http;
    private final KubernetesSerialization json;
    private final RequestLimiter limiter;
    private final Time time;
    private final ServerClock clock;
    private volatile boolean firstRequestEnded;

    public Rest(KubernetesClient client, Time time) {
        // Start from the client's request configuration, so that its impersonation settings are kept.
        RequestConfig clientConfig = client.getConfiguration().getRequestConfig();
        // Disable the client's retries. Callers retry by themselves, and check first that they still hold the lease.
        HttpClient single = client.newClient(new RequestConfigBuilder(clientConfig)
                        .withRequestRetryBackoffLimit(0)
                        .withRequestTimeout((int) REQUEST_LIMIT.toMillis())
                        .build())
                .getHttpClient();
        this.server = URI.create(client.getMasterUrl().toString());
        this.limiter = RequestLimiter.of(client);
        this.http = single;
        this.json = client.getKubernetesSerialization();
        this.time = time;
        this.clock = new ServerClock(time);
    }

    /**
     * A response of the API server.
     *
     * @param code the HTTP status
     * @param body the object, or a Status that describes the error
     */
    public record Reply(int code, Map<String, Object> body) {
        public boolean isDone() {
            return code >= 200 && code < 300;
        }

        /** Whether the error is transient: throttling or a server error. */
        boolean mayPass() {
            return code == 429 || code >= 500;
        }

        public String message() {
            return code + " " + body.getOrDefault("message", "");
        }

        /** Whether RBAC denied the request. Quotas and admission policies also return 403, with other messages. */
        boolean isDeniedByRbac() {
            return code == 403 && message().contains("User \"");
        }

        /** Whether the API server refused to create an object because the namespace is terminating. */
        public boolean isNamespaceEnding() {
            return code == 403
                    && body.get("details") instanceof Map<?, ?> details
                    && details.get("causes") instanceof List<?> causes
                    && causes.stream()
                            .anyMatch(cause ->
                                    cause instanceof Map<?, ?> map && "NamespaceTerminating".equals(map.get("reason")));
        }
    }

    /**
     * The priority and the timeout of a request.
     *
     * @param order lower values go first when requests are queued
     * @param limit called just before sending: returns the timeout, or throws if the request must not be sent any more
     */
    public record Permit(long order, Supplier<Duration> limit) {
        public static final Permit NONE = new Permit(0, () -> REQUEST_LIMIT);
    }

    public String server() {
        return server.getAuthority();
    }

    /**
     * Returns the URL for an API path. The path is appended to the server's URL, because that URL has a path prefix
     * behind proxies such as Rancher's.
     */
    private URI at(String path) {
        return URI.create(server.toString().replaceFirst("/+$", "") + path);
    }

    /** Returns the clock of the API server. */
    public ServerClock clock() {
        return clock;
    }

    /** Whether requests are queued in the limiter. */
    public boolean isBusy() {
        return limiter.isBusy();
    }

    /**
     * Sends a GET request, and retries after transient failures other than timeouts. Observing a tenant takes a dozen
     * reads, and without retries a single random failure would abort the observation.
     */
    public Reply get(String path) {
        return get(path, JSON);
    }

    /** Like {@link #get(String)}, with another media type. */
    public Reply get(String path, String type) {
        return repeated(() -> send("GET", path, null, type, firstRequestEnded ? Permit.NONE : FIRST_READ), time::pause);
    }

    static Reply repeated(Supplier<Reply> read, Consumer<Duration> pause) {
        for (int tries = 1; tries < MOST_READS; tries++) {
            try {
                Reply reply = read.get();
                if (!reply.mayPass()) {
                    return reply;
                }
            } catch (HcpException e) {
                if (e.kind() != ErrorKind.IO) {
                    // Do not retry a request that was cancelled or has timed out.
                    throw e;
                }
            }
            pause.accept(READ_AGAIN.multipliedBy(tries));
        }
        return read.get();
    }

    /**
     * Sends a request as soon as the request limiter allows it. {@code type} is the media type of the body. If there is
     * no body, {@code type} is sent as the {@code Accept} header.
     */
    public Reply send(String method, String path, @Nullable Map<String, Object> body, String type) {
        return send(method, path, body, type, Permit.NONE);
    }

    public Reply send(String method, String path, @Nullable Map<String, Object> body, String type, Permit permit) {
        limiter.take(permit.order());
        try {
            // Parse on this thread: the client has few threads, and Lease renewals must not wait for them.
            return read(await(
                    method, path, ask(method, path, body, type, permit.limit().get())));
        } catch (KubernetesClientException e) {
            // The body cannot be parsed: it is truncated, or comes from a proxy.
            throw unanswered(ErrorKind.IO, method, path, e);
        } finally {
            firstRequestEnded = true;
            limiter.release();
        }
    }

    private <T> T await(String method, String path, CompletableFuture<T> reply) {
        try {
            return time.await(reply);
        } catch (HcpException e) {
            reply.cancel(true);
            throw e;
        } catch (ExecutionException e) {
            boolean late = e.getCause() instanceof TimeoutException;
            throw unanswered(late ? ErrorKind.TIMEOUT : ErrorKind.IO, method, path, e.getCause());
        }
    }

    /** Sends a request asynchronously, bypassing the limiter. Fails with {@link TimeoutException} after the limit. */
    public CompletableFuture<Reply> begin(
            String method, String path, @Nullable Map<String, Object> body, String type, Duration limit) {
        return ask(method, path, body, type, limit).thenApply(this::read);
    }

    private CompletableFuture<HttpResponse<byte[]>> ask(
            String method, String path, @Nullable Map<String, Object> body, String type, Duration limit) {
        String timed = path + (path.contains("?") ? "&" : "?") + "timeout=" + limit.toSeconds() + "s";
        HttpRequest.Builder request =
                http.newHttpRequestBuilder().uri(at(timed)).timeout(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (body == null) {
            request.method(method, null, null).header(ACCEPT, type);
        } else {
            request.method(method, type, json.asJson(body));
        }
        CompletableFuture<HttpResponse<byte[]>> sent = http.sendAsync(request.build(), byte[].class);
        CompletableFuture<HttpResponse<byte[]>> answer = time.orTimeout(sent.thenApply(this::dated), limit);
        // Abort the HTTP request after a timeout or cancellation. This has no effect once the response has arrived.
        var _ = answer.whenComplete((response, failure) -> sent.cancel(true));
        return answer;
    }

    private HttpResponse<byte[]> dated(HttpResponse<byte[]> response) {
        clock.show(response.header("Date"));
        return response;
    }

    private Reply read(HttpResponse<byte[]> response) {
        return new Reply(response.code(), parse(response.body()));
    }

    private HcpException unanswered(ErrorKind kind, String method, String path, @Nullable Throwable cause) {
        return new HcpException(
                kind,
                "%s %s got no response from %s: %s".formatted(method, path, server(), cause),
                "check that the API server of the under cluster is healthy",
                cause);
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> parse(byte @Nullable [] body) {
        if (body == null || body.length == 0 || body[0] != '{') {
            String text = body == null ? "" : new String(body, StandardCharsets.UTF_8);
            return Map.of("message", text.strip());
        }
        return json.unmarshal(new String(body, StandardCharsets.UTF_8), Map.class);
    }

    /**
     * Starts a watch, and returns an action that stops it.
     *
     * @param path the API path, including the watch query
     * @param type the media type to request
     * @param event receives each event on a client thread; an {@code ERROR} event if the watch is refused
     * @param end runs when the watch has ended
     */
    public Runnable watch(String path, String type, Consumer<Map<String, Object>> event, Runnable end) {
        HttpRequest request = http.newHttpRequestBuilder()
                .uri(at(path))
                .header(ACCEPT, type)
                .forStreaming()
                .build();
        LineSplitter lines = new LineSplitter(line -> event.accept(parse(line)));
        CompletableFuture<HttpResponse<AsyncBody>> reply = http.consumeBytes(request, (buffers, body) -> {
            buffers.forEach(lines::add);
            body.consume();
        });
        var _ = reply.whenComplete((response, failure) -> {
            if (response == null) {
                end.run();
                return;
            }
            if (!response.isSuccessful()) {
                response.body().cancel();
                event.accept(Map.of("type", "ERROR", "object", Map.of("code", response.code())));
                end.run();
                return;
            }
            var _ = response.body().done().whenComplete((done, broken) -> end.run());
            response.body().consume();
        });
        return () -> {
            var _ = reply.thenAccept(response -> response.body().cancel());
            reply.cancel(true);
        };
    }
}
