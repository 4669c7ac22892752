package io.hcp.e2e.load;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.core.internal.time.Time;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * An administrator's HTTPS access to a tenant from outside the cluster.
 *
 * @param tls a context with the administrator's client certificate
 * @param loadTls the same credentials for the connections of a {@link Load}
 */
public record TenantAccess(SSLContext tls, NativeTls loadTls, URI endpoint) {
    /** The time after which a request counts as failed. */
    static final Duration LIMIT = Duration.ofSeconds(10);

    /**
     * Before it serves metrics, an API server asks each etcd member for its size. That takes 20 s if a member is down.
     */
    private static final Duration METRICS_LIMIT = Duration.ofSeconds(40);

    private static final int SERVER_PORT = 6443;

    public static TenantAccess of(ControlPlane tenant) {
        return of(tenant.kubeconfig(KubeconfigRequest.builder().build()));
    }

    public static TenantAccess of(String kubeconfig) {
        Config config = Config.fromKubeconfig(kubeconfig);
        try {
            String master = config.getMasterUrl();
            return new TenantAccess(
                    SSLUtils.sslContext(config),
                    new NativeTls(config),
                    URI.create(master.endsWith("/") ? master.substring(0, master.length() - 1) : master));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the kubeconfig cannot be used", e);
        }
    }

    /** Returns the same credentials for the API server at the given address. */
    public TenantAccess at(String address) {
        return new TenantAccess(tls, loadTls, URI.create("https://" + address + ":" + SERVER_PORT));
    }

    /** Sends a GET request, and returns the response body. */
    public String get(String path) throws IOException {
        // HTTP/1.0 responses are never chunked.
        String answer =
                exchange("GET " + path + " HTTP/1.0\r\nHost: " + endpoint.getAuthority() + "\r\n\r\n", METRICS_LIMIT);
        if (!answer.startsWith("HTTP/1.0 200 ")) {
            throw new IOException("got \"" + answer.lines().findFirst().orElse("nothing") + "\"");
        }
        return answer.substring(answer.indexOf("\r\n\r\n") + 4);
    }

    /**
     * Sends a request on a new connection with a full TLS handshake. Throws unless it gets a complete 200 or 201
     * response.
     */
    public void send(String method, String path, String type, String body) throws IOException {
        check(exchange(request(method, path, type, body), LIMIT));
    }

    private String exchange(String request, Duration limit) throws IOException {
        SSLSocket secure = connect(limit);
        try (secure) {
            secure.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String answer = new String(secure.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // Prevent the next connection from resuming this TLS session.
            secure.getSession().invalidate();
            return answer;
        } catch (IOException e) {
            throw new IOException("answer: " + e.getMessage(), e);
        }
    }

    /** Opens a TLS connection with {@code limit} as its read timeout. */
    private SSLSocket connect(Duration limit) throws IOException {
        String stage = "connect";
        Socket plain = new Socket();
        try {
            plain.bind(null);
            stage = "connect from port " + plain.getLocalPort();
            plain.setTcpNoDelay(true);
            plain.setSoTimeout((int) limit.toMillis());
            plain.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), (int)
                    Time.min(limit, LIMIT).toMillis());
            stage = "TLS";
            SSLSocket secure = (SSLSocket)
                    tls.getSocketFactory().createSocket(plain, endpoint.getHost(), endpoint.getPort(), true);
            secure.startHandshake();
            return secure;
        } catch (IOException e) {
            plain.close();
            throw new IOException(stage + ": " + e.getMessage(), e);
        }
    }

    private String request(String method, String path, String type, String body) {
        int length = body.getBytes(StandardCharsets.UTF_8).length;
        return String.join(
                "\r\n",
                method + " " + path + " HTTP/1.1",
                "Host: " + endpoint.getAuthority(),
                "Connection: close",
                "Content-Type: " + type,
                "Content-Length: " + length,
                "",
                body);
    }

    private static void check(String answer) throws IOException {
        boolean good = answer.startsWith("HTTP/1.1 200 ") || answer.startsWith("HTTP/1.1 201 ");
        boolean whole = Arrays.asList("}", "\r\n0").contains(lastOf(answer.stripTrailing()));
        if (!good || !whole) {
            throw new IOException("got \"" + answer.lines().findFirst().orElse("nothing") + "\""
                    + (good ? ", which was cut off" : ""));
        }
    }

    private static String lastOf(String answer) {
        return answer.endsWith("\r\n0") ? "\r\n0" : answer.substring(Math.max(0, answer.length() - 1));
    }
}
