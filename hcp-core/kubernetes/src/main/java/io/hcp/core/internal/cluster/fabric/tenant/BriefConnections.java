package io.hcp.core.internal.cluster.fabric.tenant;

import static io.hcp.core.internal.blueprint.BootstrapRoles.ENGINE;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.fabric.rest.TimedSockets;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.tenant.BoundedLines;
import io.hcp.core.internal.tenant.TenantClient;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.TenantPki;
import io.hcp.pki.TlsContexts;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads from tenants' API servers over short-lived connections. {@link TenantClient} is not used here, because each
 * instance keeps a thread and a connection until it is garbage collected. That is too costly when a thousand tenants
 * are probed in turn. Client certificates exist only in memory and expire after ten minutes. Thread-safe.
 *
 * @param clock sets the validity period of the client certificates
 * @param limit the total time for all responses of one tenant. A limit is needed because the tenant's administrators
 *     control what its API server sends
 */
public record BriefConnections(Clock clock, Duration limit) implements Endpoints {
    private static final Logger LOG = LoggerFactory.getLogger(BriefConnections.class);
    private static final String MASTERS = "system:masters";
    private static final Duration VALIDITY = Duration.ofMinutes(10);

    /** The connect and read timeout. */
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** The size limit of a response in bytes, far above what is expected. */
    private static final int LONGEST = 1 << 20;

    /** Creates an instance with the default time limit. */
    public BriefConnections(Clock clock) {
        this(clock, LIMIT);
    }

    private TimedSockets sockets(TenantPki authorities) {
        SSLContext context = TlsContexts.client(
                authorities.trusted(Authority.CLUSTER),
                authorities
                        .authority(Authority.CLUSTER)
                        .issue(CertificateTemplate.client(ENGINE, VALIDITY, MASTERS), clock));
        return new TimedSockets(context.getSocketFactory(), limit);
    }

    @Override
    public List<HttpAnswer> read(URI server, TenantPki authorities, List<String> paths) {
        List<HttpAnswer> answers = new ArrayList<>();
        try (TimedSockets sockets = sockets(authorities)) {
            for (String path : paths) {
                answers.add(read(server.resolve(path), sockets, answers.size() == paths.size() - 1));
            }
        } catch (IOException e) {
            LOG.debug("{} does not answer: {}", server, e.toString());
        }
        return answers;
    }

    /**
     * Reads the tenant's storage usage from the API server's metrics. The response is streamed, because it is several
     * megabytes long.
     */
    @Override
    public StoredSize stored(URI server, TenantPki authorities) {
        StoredSize size = new StoredSize();
        try (TimedSockets sockets = sockets(authorities)) {
            HttpsURLConnection request = open(server.resolve("/metrics"), sockets, true);
            request.setRequestProperty("Accept", "text/plain");
            request.setRequestProperty("Accept-Encoding", "gzip");
            try (InputStream answer = request.getInputStream();
                    InputStream text =
                            "gzip".equals(request.getContentEncoding()) ? new GZIPInputStream(answer) : answer) {
                BoundedLines.forEach(text, size::line);
            }
            return size;
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("cannot read the storage usage from {}: {}", server, e.toString());
            return new StoredSize();
        }
    }

    @Override
    public Optional<X509Certificate> certificate(String hostname, int port) {
        try {
            return ServedCertificateProbe.named(hostname, port, SILENCE);
        } catch (IOException e) {
            LOG.debug("{}:{} does not answer: {}", hostname, port, e.toString());
            return Optional.empty();
        }
    }

    @Override
    public Handshake handshake(String podAddress, Duration timeout) {
        try {
            InetSocketAddress server = new InetSocketAddress(podAddress, PodTopology.PORTS.apiServer());
            return ServedCertificateProbe.at(server, timeout).isPresent() ? Handshake.COMPLETED : Handshake.REFUSED;
        } catch (ConnectException e) {
            return Handshake.REFUSED;
        } catch (IOException e) {
            return Handshake.SILENT;
        }
    }

    private static HttpsURLConnection open(URI uri, SSLSocketFactory sockets, boolean last) throws IOException {
        HttpsURLConnection request = (HttpsURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        request.setSSLSocketFactory(sockets);
        request.setConnectTimeout((int) SILENCE.toMillis());
        request.setReadTimeout((int) SILENCE.toMillis());
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Accept", "application/json");
        request.setRequestProperty("User-Agent", "hcp");
        if (last) {
            request.setRequestProperty("Connection", "close");
        }
        return request;
    }

    private static HttpAnswer read(URI uri, SSLSocketFactory sockets, boolean last) throws IOException {
        // With the same socket factory, the connection is reused if the previous response was read completely.
        HttpsURLConnection request = open(uri, sockets, last);
        try {
            int code = request.getResponseCode();
            return new HttpAnswer(code, text(code < 400 ? request.getInputStream() : request.getErrorStream()));
        } catch (IOException e) {
            request.disconnect();
            throw e;
        }
    }

    private static String text(@Nullable InputStream answer) throws IOException {
        if (answer == null) {
            return "";
        }
        try (answer) {
            return new String(answer.readNBytes(LONGEST), StandardCharsets.UTF_8);
        }
    }
}
