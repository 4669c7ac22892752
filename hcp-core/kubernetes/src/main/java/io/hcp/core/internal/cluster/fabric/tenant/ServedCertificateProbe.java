package io.hcp.core.internal.cluster.fabric.tenant;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Captures the certificate that a TLS server presents. Accepting any certificate is safe here, since the connection
 * ends before any data is sent.
 */
final class ServedCertificateProbe implements X509TrustManager {
    private @Nullable X509Certificate certificate;

    private ServedCertificateProbe() {}

    /**
     * Performs a handshake and returns the server's certificate; empty if it presents none.
     *
     * @param limit the connect and read timeout
     */
    static Optional<X509Certificate> at(InetSocketAddress server, Duration limit) throws IOException {
        return at(server, "", limit);
    }

    /** Like {@link #at(InetSocketAddress, Duration)}, and sends the host name as the TLS server name. */
    static Optional<X509Certificate> named(String hostname, int port, Duration limit) throws IOException {
        return at(new InetSocketAddress(hostname, port), hostname, limit);
    }

    private static Optional<X509Certificate> at(InetSocketAddress server, String name, Duration limit)
            throws IOException {
        ServedCertificateProbe probe = new ServedCertificateProbe();
        int millis = (int) limit.toMillis();
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(server, millis);
            plain.setSoTimeout(millis);
            probe.shakeHands(plain, name);
        }
        return Optional.ofNullable(probe.certificate);
    }

    private void shakeHands(Socket plain, String name) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {this}, null);
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, name, plain.getPort(), true);
            socket.startHandshake();
        } catch (SSLException e) {
            // A server that requires a client certificate fails the handshake. That is fine, because the server has
            // presented its own certificate by then.
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String algorithm) {
        certificate = chain[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String algorithm) {
        throw new IllegalStateException("this trust manager does not check client certificates");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
