package io.hcp.datastore.postgresql;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.postgresql.ssl.WrappedFactory;

/**
 * Gives the driver a TLS context that is in memory alone: it takes the name of a class, or of files. The driver makes one for each
 * connection.
 */
public final class MemoryTls extends WrappedFactory {
    private static final String KEY = "hcp.tls";
    private static final String NAME = "hcp.server";
    private static final Map<String, SSLContext> CONTEXTS = new ConcurrentHashMap<>();

    private final String name;

    /**
     * Is called by the driver.
     *
     * @param connection what {@link #use} has changed
     */
    public MemoryTls(Properties connection) {
        name = connection.getProperty(NAME);
        factory = Objects.requireNonNull(CONTEXTS.get(connection.getProperty(KEY)), "the login is closed")
                .getSocketFactory();
    }

    /** The server may be reached by another name than its certificate has. An empty name is not checked. */
    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        if (name.isEmpty()) {
            return super.createSocket(connected, host, port, autoClose);
        }
        SSLSocket socket = (SSLSocket) super.createSocket(connected, name, port, autoClose);
        SSLParameters checks = socket.getSSLParameters();
        checks.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(checks);
        return socket;
    }

    /** Has connections use a context, until that is forgotten, and check what the server's certificate names. */
    static String use(SSLContext context, String serverName, Properties connection) {
        String id = UUID.randomUUID().toString();
        CONTEXTS.put(id, context);
        connection.setProperty(KEY, id);
        connection.setProperty(NAME, serverName);
        connection.setProperty("sslfactory", MemoryTls.class.getName());
        return id;
    }

    static void forget(String id) {
        CONTEXTS.remove(id);
    }
}
