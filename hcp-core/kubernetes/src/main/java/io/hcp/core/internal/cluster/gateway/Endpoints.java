package io.hcp.core.internal.cluster.gateway;

import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads from a tenant's API server at the address that its clients use, without any request to the under cluster.
 * Whether that address is reachable depends on where this process runs.
 */
public interface Endpoints {
    /**
     * A response of a tenant's API server.
     *
     * @param code the HTTP status
     * @param text the body
     */
    record HttpAnswer(int code, String text) {
        private static final int LONGEST_PROBLEM = 500;

        public boolean isSuccess() {
            return code / 100 == 2;
        }

        public boolean isNotFound() {
            return code == 404;
        }

        /**
         * Returns the HTTP status and the error message. The message is truncated, because a webhook in the tenant can
         * make it arbitrarily long.
         */
        public String problem() {
            String message = String.valueOf(Models.read(text).getOrDefault("message", text))
                    .strip();
            return code + " " + message.substring(0, Math.min(message.length(), LONGEST_PROBLEM));
        }
    }

    /**
     * Sends a GET request for each path in order over one connection, and then closes the connection. Waits at most a
     * few seconds for each response.
     *
     * @param server the URL of the tenant's API server
     * @param authorities the tenant's CAs, for mutual TLS
     * @return the responses in the order of the paths. The list ends before the first request that got no response, so
     *     it is empty if the server is unreachable
     */
    List<HttpAnswer> read(URI server, TenantPki authorities, List<String> paths);

    /**
     * Reads the total size of a tenant's objects and the size of its database.
     *
     * @param server the URL of the tenant's API server
     * @return a result in which both sizes are empty if the server does not respond
     */
    default StoredSize stored(URI server, TenantPki authorities) {
        return new StoredSize();
    }

    /** Returns the certificate that a server presents for this TLS server name; empty if the handshake gets none. */
    default Optional<X509Certificate> certificate(String hostname, int port) {
        return Optional.empty();
    }

    /** How a pod reacted to a connection attempt. */
    enum Handshake {
        COMPLETED,
        /** The pod's machine is alive, but nothing serves TLS at the port. */
        REFUSED,
        /** The machine is down, frozen or out of reach, or the API server hangs. */
        SILENT
    }

    /**
     * Starts a TLS session with the API server at a pod's IP address, and sends no data.
     *
     * @param limit the timeout for connecting, and for each read
     */
    default Handshake handshake(String podAddress, Duration limit) {
        return Handshake.SILENT;
    }
}
