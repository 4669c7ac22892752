package io.hcp.core.internal.tenant;

import static io.hcp.core.internal.blueprint.BootstrapRoles.ENGINE;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.HealthCheck;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.blueprint.TenantObject.Existing;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.Reading;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.TenantPki;
import io.hcp.pki.TlsContexts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * An HTTPS client for the components of one tenant, authenticated as the user {@code hcp:engine}. Its client
 * certificates are valid for at most an hour and exist only in memory. Thread-safe.
 */
public final class TenantClient {
    private static final String MASTERS = "system:masters";

    /**
     * A built-in Kubernetes group that may read only health and metrics endpoints. Every API server creates the group's
     * role binding at startup.
     */
    private static final String MONITORING = "system:monitoring";

    private static final int NOT_FOUND = 404;
    /** The HTTP status if an object already exists, or if another field manager owns the same fields. */
    private static final int CONFLICT = 409;

    private static final Duration VALIDITY = Duration.ofHours(1);
    private static final Duration RENEW_AFTER = Duration.ofMinutes(40);
    private static final Duration ONE_TIME_VALIDITY = Duration.ofMinutes(10);
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(30);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final int LONGEST_REASON = 2000;

    private final Supplier<TenantPki> pki;
    private final Clock clock;
    private final boolean master;
    private final Map<Authority, Session> sessions = new EnumMap<>(Authority.class);

    /**
     * Creates a client without reading or sending anything.
     *
     * @param pki loads the tenant's CAs
     * @param clock supplies the time for issuing and renewing client certificates
     */
    public TenantClient(Supplier<TenantPki> pki, Clock clock) {
        this(pki, clock, false);
    }

    private TenantClient(Supplier<TenantPki> pki, Clock clock, boolean master) {
        this.pki = pki;
        this.clock = clock;
        this.master = master;
    }

    /**
     * Creates a client that reads and writes over the same connection, for use where connections are expensive. As a
     * result, reads also run as {@code system:masters}. This method does not read or send anything yet.
     *
     * @param pki loads the tenant's CAs
     * @param clock supplies the time for issuing and renewing client certificates
     */
    public static TenantClient overOneConnection(Supplier<TenantPki> pki, Clock clock) {
        return new TenantClient(pki, clock, true);
    }

    private record Session(HttpClient client, Instant renewAt) {}

    /** Returns true if the component responds to a GET of {@code path} with status 200 within {@code limit}. */
    public boolean answers(HealthCheck health, String path, Duration limit) {
        return get(health, path, limit)
                .filter(response -> response.statusCode() == 200)
                .isPresent();
    }

    /**
     * Sends a GET request to a component.
     *
     * @return the response, whatever its status; empty if it is not complete within {@code limit}, or exceeds 2 MiB
     */
    public Optional<HttpResponse<String>> get(HealthCheck health, String path, Duration limit) {
        HttpRequest request = HttpRequest.newBuilder(health.url(path)).build();
        try {
            return Optional.of(BoundedExchange.send(session(health.trust()).client(), request, limit));
        } catch (SSLException e) {
            forget(health.trust());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Streams and parses an API server's metrics.
     *
     * @param limit the timeout from the start of the request to the end of the response
     * @return the metrics, or the reason why they could not be read
     */
    public Reading<ApiMetrics> metrics(HealthCheck health, Duration limit) {
        HttpRequest request = HttpRequest.newBuilder(health.url("/metrics"))
                .timeout(limit)
                .header("Accept", "text/plain")
                .header("Accept-Encoding", "gzip") // With gzip, the response is about 20 times smaller.
                .build();
        try {
            HttpResponse<InputStream> response =
                    session(health.trust()).client().send(request, HttpResponse.BodyHandlers.ofInputStream());
            return MetricsAnswer.read(response, limit);
        } catch (SSLException e) {
            forget(health.trust());
            return Reading.failed(e.toString());
        } catch (IOException e) {
            return Reading.failed(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        }
    }

    /**
     * Writes objects to the tenant in the given order, as a member of {@code system:masters}. Uses a one-time
     * certificate, unless this client was created by {@link #overOneConnection}.
     *
     * @throws HcpException with kind {@code TENANT_API} if the API server rejects a request or does not respond
     */
    public void write(URI apiServer, List<TenantObject> objects) {
        HttpClient client = master
                ? session(Authority.CLUSTER).client()
                : connect(pki.get(), Authority.CLUSTER, CertificateTemplate.client(ENGINE, ONE_TIME_VALIDITY, MASTERS));
        try {
            objects.forEach(object -> write(client, apiServer, object));
        } finally {
            if (!master) {
                client.shutdownNow();
            }
        }
    }

    private static void write(HttpClient client, URI apiServer, TenantObject object) {
        if (object.isGone()) {
            HttpRequest removal = HttpRequest.newBuilder(apiServer.resolve(object.path()))
                    .DELETE()
                    .build();
            send(client, removal, Set.of(NOT_FOUND));
            return;
        }
        URI uri = apiServer.resolve(object.keep() ? object.collection() : object.collection() + "/" + object.name());
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofString(object.json());
        HttpRequest.Builder request = HttpRequest.newBuilder();
        if (object.keep()) {
            request.uri(uri).header("Content-Type", "application/json").POST(body);
        } else {
            boolean force = object.existing() == Existing.UPDATE;
            request.uri(URI.create(uri + "?fieldManager=hcp&force=" + force))
                    .header("Content-Type", "application/apply-patch+yaml")
                    .method("PATCH", body);
        }
        HttpRequest write = request.build();
        try {
            send(client, write, object.existing() == Existing.UPDATE ? Set.of() : Set.of(CONFLICT));
        } catch (HcpException e) {
            if (object.keep() || !isForLife(e)) {
                throw e;
            }
            send(client, HttpRequest.newBuilder(uri).DELETE().build(), Set.of());
            send(client, write, Set.of());
        }
    }

    /**
     * Returns whether the write failed on an immutable field, such as a binding's {@code roleRef}, so that the object
     * must be recreated.
     */
    private static boolean isForLife(HcpException refusal) {
        String message = String.valueOf(refusal.getMessage());
        return message.contains("cannot change roleRef") || message.contains("field is immutable");
    }

    private static void send(HttpClient client, HttpRequest request, Set<Integer> alsoGood) {
        HttpResponse<String> response = exchange(client, request);
        int code = response.statusCode();
        if (code != 200 && code != 201 && !alsoGood.contains(code)) {
            throw failure(request, code + " " + beginning(response.body()));
        }
    }

    /**
     * Sends one request to an API server, with the permissions that this client uses for reads.
     *
     * @param method the HTTP method; {@code PATCH} is a server-side apply
     * @param body JSON, or YAML for {@code PATCH}; empty for none
     * @param headers headers that add to or override the defaults
     * @return the response, whatever its status
     * @throws HcpException with kind {@code TENANT_API} if the API server does not respond
     */
    public HttpResponse<String> exchange(String method, URI url, String body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .header("Content-Type", method.equals("PATCH") ? "application/apply-patch+yaml" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::setHeader);
        return exchange(session(Authority.CLUSTER).client(), request.build());
    }

    private static HttpResponse<String> exchange(HttpClient client, HttpRequest request) {
        try {
            return BoundedExchange.send(client, request, WRITE_LIMIT);
        } catch (IOException e) {
            throw failure(request, e.toString());
        }
    }

    private static HcpException failure(HttpRequest request, String answer) {
        return new HcpException(
                ErrorKind.TENANT_API,
                request.method() + " " + request.uri() + " failed: " + answer,
                "check the kube-apiserver log");
    }

    /** Truncates a response for logs and conditions, since a tenant controls the content of some responses. */
    private static String beginning(String text) {
        return text.length() <= LONGEST_REASON ? text : text.substring(0, LONGEST_REASON) + "...";
    }

    private synchronized Session session(Authority trust) {
        Session session = sessions.get(trust);
        Instant now = clock.instant();
        if (session == null || session.renewAt().isBefore(now)) {
            String group = master ? MASTERS : MONITORING;
            HttpClient client = connect(pki.get(), trust, CertificateTemplate.client(ENGINE, VALIDITY, group));
            session = new Session(client, now.plus(RENEW_AFTER));
            sessions.put(trust, session);
        }
        return session;
    }

    /**
     * Drops the cached HTTP client and its certificate after a TLS failure, so that the CAs are loaded again. The
     * tenant may have been deleted and recreated with different CAs.
     */
    private synchronized void forget(Authority trust) {
        sessions.remove(trust);
    }

    private HttpClient connect(TenantPki authorities, Authority trust, CertificateTemplate identity) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_LIMIT)
                .sslContext(TlsContexts.client(
                        authorities.trusted(trust), authorities.authority(trust).issue(identity, clock)))
                .build();
    }
}
