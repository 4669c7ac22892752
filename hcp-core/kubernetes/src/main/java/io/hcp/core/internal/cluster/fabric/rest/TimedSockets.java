package io.hcp.core.internal.cluster.fabric.rest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A TLS socket factory that closes its socket at a deadline, even during a handshake or a response. It supports one
 * connection at a time. Closing the socket is the only reliable way to make a blocked read of
 * {@link java.net.HttpURLConnection} fail with an {@link IOException}.
 */
public final class TimedSockets extends SSLSocketFactory implements AutoCloseable {
    private final SSLSocketFactory sockets;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private @Nullable Socket open;
    private boolean late;

    public TimedSockets(SSLSocketFactory sockets, Duration limit) {
        this.sockets = sockets;
        var _ = end.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).exceptionally(timeout -> {
            closeOpen();
            return null;
        });
    }

    private synchronized void closeOpen() {
        late = true;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        synchronized (this) {
            if (late) {
                throw new HttpTimeoutException("the deadline passed before the response was complete");
            }
            open = connected;
        }
        return sockets.createSocket(connected, host, port, autoClose);
    }

    @Override
    public void close() {
        end.complete(null);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }

    /**
     * Returns the exception which signals that this factory cannot create unconnected sockets.
     * {@link java.net.HttpURLConnection} then connects a plain socket itself, and applies its connect timeout.
     */
    private static SocketException unconnected() {
        SocketException refusal = new SocketException("the socket is not connected");
        refusal.initCause(new UnsupportedOperationException());
        return refusal;
    }

    @Override
    public Socket createSocket() throws SocketException {
        throw unconnected();
    }

    @Override
    public Socket createSocket(String host, int port) throws SocketException {
        throw unconnected();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws SocketException {
        throw unconnected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws SocketException {
        throw unconnected();
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort)
            throws SocketException {
        throw unconnected();
    }
}
