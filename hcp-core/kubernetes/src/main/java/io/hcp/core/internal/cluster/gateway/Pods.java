package io.hcp.core.internal.cluster.gateway;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.Reading;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.TenantPki;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Connects to individual control plane pods. This works regardless of how the tenant is exposed and of where this
 * process runs.
 */
public interface Pods extends AutoCloseable {
    /**
     * The state of one API server.
     *
     * @param answers whether it responded at all
     * @param ready whether its readiness check passed
     * @param version its version, for example {@code 1.36.3}; empty if unknown
     * @param certificate the serial number of its serving certificate in hexadecimal; empty if unknown
     * @param defaultAccount whether ServiceAccount {@code default} exists in namespace {@code default}
     */
    record Answer(boolean answers, boolean ready, String version, String certificate, boolean defaultAccount) {
        /** The state of an API server that did not respond. */
        public static final Answer NONE = new Answer(false, false, "", "", false);
    }

    /**
     * Queries the API server in a pod, reusing an open connection if there is one.
     *
     * @param authorities the tenant's CAs, for mutual TLS
     * @return {@link Answer#NONE} if the API server is unreachable
     */
    Answer ask(String pod, TenantPki authorities);

    /**
     * Returns the metrics of the API server in a pod, or the reason why they are unavailable. Uses the same connection
     * as {@link #ask}.
     */
    Reading<ApiMetrics> metrics(String pod, TenantPki authorities);

    /**
     * Opens the metrics of a component as text. The caller closes the result.
     *
     * @throws HcpException with kind {@code IO} if the component does not answer
     */
    default InputStream scrape(String pod, Component component, TenantPki authorities) {
        throw new HcpException(ErrorKind.UNSUPPORTED, "these pods have no metrics", "use a real under cluster");
    }

    /**
     * Closes the connection to a pod. The next request opens a new one, and so sees the current serving certificate.
     */
    void leave(String pod);

    /**
     * Returns the hexadecimal serial number of the TLS certificate served on a port of a pod, or empty if no
     * certificate is served. Uses a separate connection, and sends no data.
     */
    Optional<String> shown(String pod, int port);

    /** Returns the state of the Konnectivity server in a pod; empty if it does not respond. */
    Optional<TunnelState> tunnel(String pod);

    /**
     * Returns why the Konnectivity server in a pod last refused an agent. The result is empty if the server refused no
     * agent in the last ten minutes, or if its log cannot be read.
     */
    Optional<String> refusal(String pod);

    /** A port of a pod that is reachable from this process until it is closed. */
    interface PodPort extends AutoCloseable {
        /**
         * Returns the HTTPS URL of the forwarded port. TLS is terminated in the pod, so clients see the pod's
         * certificate.
         */
        URI url();

        @Override
        void close();
    }

    /**
     * Forwards a port of a pod. The caller closes the result.
     *
     * @throws HcpException with kind {@code IO} if the port cannot be forwarded
     */
    PodPort open(String pod, int port);

    /**
     * Creates or updates objects in a tenant as a cluster administrator, through the API server in a pod.
     *
     * @throws HcpException with kind {@code TENANT_API} if the API server refuses or does not respond
     */
    void write(Lease lease, String pod, TenantPki authorities, List<TenantObject> objects);

    /**
     * Creates or updates objects like {@link #write}, but without the tenant's lease. Use this only for objects that no
     * plan step writes.
     *
     * @throws HcpException with kind {@code TENANT_API} if the API server refuses or does not respond
     */
    void writeWithoutLease(String pod, TenantPki authorities, List<TenantObject> objects);

    /** Returns a client for the API server in a pod. The client reuses an open connection, and need not be closed. */
    TenantConnection connect(String pod, TenantPki authorities);

    /** Closes all connections to pods. */
    @Override
    void close();
}
