package io.hcp.api;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.usage.TenantUsage;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A handle to one tenant's control plane: reads its status, issues credentials and takes snapshots.
 * {@code HostedControlPlanes} returns handles from {@code apply}, {@code get} and {@code list}.
 *
 * <pre>{@code
 * ControlPlane acme = hcp.apply(spec).awaitReady(Duration.ofMinutes(5));
 * URI server = acme.endpoint();
 * // By default, a kubeconfig has the role cluster-admin.
 * String kubeconfig = acme.kubeconfig(k -> k.user("ops").validFor(Duration.ofHours(1)));
 * }</pre>
 *
 * <p>{@link #spec()} and {@link #operation()} are fixed when the handle is made. All other methods are live: each call
 * reads the current state of the tenant with this name. A handle is thread-safe and does not need to be closed.
 */
public interface ControlPlane {
    /** Returns the spec as it was when this handle was made. Look the tenant up again for the current one. */
    TenantControlPlane spec();

    /**
     * Returns the operation that is associated with this handle. If a call such as {@code apply} returned the handle,
     * this is the operation that the call started. If the handle was looked up, this is the operation that was running
     * in this process at that time. Empty if there is no such operation.
     */
    Optional<Operation> operation();

    /**
     * Reads the stored report of the tenant's latest operation, which may have run in another process. An apply or
     * reconcile that has nothing to do does not replace the report.
     *
     * @return the report, in state {@code INTERRUPTED} if the process that ran the operation has died; empty if no
     *     operation has run
     */
    Optional<OperationReport> lastOperation();

    /** Checks the control plane and returns its current status. */
    ControlPlaneStatus status();

    /**
     * Measures the control plane's resource usage and API traffic over a window that starts now. Blocks for the window,
     * plus the time for one reading at each end.
     *
     * <p>Rates and CPU usage come from the difference between the two readings. Memory, in-flight requests and sizes
     * come from the last reading. Values that could not be read are absent, and {@link TenantUsage#missing()} says why.
     *
     * @param window how long to measure, for example 30 seconds. Kubelets sample CPU usage about every 10 seconds, so a
     *     window under 20 seconds may have no CPU figures
     * @throws IllegalArgumentException if {@code window} is zero or negative
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant no longer exists, {@code CANCELLED} if this thread
     *     is interrupted, or {@code IO}
     */
    TenantUsage usage(Duration window);

    /**
     * Lists the tenant's signing CAs and the certificates that they issued for its components and administrators. Reads
     * the stored certificates and contacts no component. Client certificates from {@link #kubeconfig} are not stored,
     * so they are not listed.
     *
     * @return the certificates, sorted by name; empty if none have been created yet
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant no longer exists, {@code PKI_DAMAGED} if a CA is
     *     damaged, or {@code IO}
     */
    List<TenantCertificate> certificates();

    /**
     * Writes an encrypted snapshot of the tenant, and blocks until it is complete. The snapshot contains all objects
     * except Events, the spec, the CAs and the encryption keys. It is consistent even if clients write meanwhile.
     * Memory use does not grow with the size of the tenant.
     *
     * <pre>{@code
     * TenantSnapshot snapshot = acme.snapshot(Files.newOutputStream(file), "age1...");
     * }</pre>
     *
     * <p>The snapshot is encrypted with <a href="https://age-encryption.org/v1">age</a>. Anyone who has the snapshot
     * and the matching age identity (private key) has full access to the tenant.
     *
     * @param target receives the snapshot, and is closed at the end. After a failure, its content is unreadable
     * @param recipient the age public key to encrypt for, starting with {@code age1}
     * @throws InvalidSpecException if {@code recipient} is not a valid age recipient
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant no longer exists, {@code BLOCKED} if it has never
     *     been ready or is being restored, {@code CONFLICT} if writing took so long that the datastore compacted the
     *     snapshot's revision or if the tenant was deleted meanwhile,
     *     {@code UNSUPPORTED} if no connector for its datastore is configured, or a kind listed in
     *     {@link io.hcp.api.etcd}
     * @throws IOException if writing to {@code target} fails
     */
    @CanIgnoreReturnValue
    TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException;

    /**
     * Writes a snapshot of the tenant as it was at a past point in time; otherwise like {@link #snapshot(OutputStream,
     * String)}.
     *
     * <p>The datastore must be a {@link io.hcp.api.model.CloudNativePg} cluster with a backup. The library recovers a
     * temporary PostgreSQL cluster from the backup and deletes it afterwards, which takes minutes. All tenants of the
     * datastore keep running meanwhile.
     *
     * @param moment a time after the first backup and within the backup retention period
     * @param target receives the snapshot, and is closed at the end. After a failure, its content is unreadable
     * @param recipient the age public key to encrypt for, starting with {@code age1}
     * @throws HcpException with kind {@code UNSUPPORTED} if the datastore has no point-in-time recovery,
     *     {@code TIMEOUT} if the recovery cannot reach {@code moment}, {@code LOCKED} if a recovery to another time is
     *     running, or for the same reasons as the other overload
     * @throws IOException if writing to {@code target} fails
     */
    @CanIgnoreReturnValue
    TenantSnapshot snapshot(Instant moment, OutputStream target, String recipient) throws IOException;

    /**
     * Returns the URL of the tenant's API server, for example {@code https://127.0.0.1:20003}.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant has no endpoint yet
     */
    URI endpoint();

    /**
     * Waits until this handle's operation, if any, has finished and the control plane is ready. Ready means that:
     * <ul>
     * <li>the API server passes {@code /readyz},
     * <li>the controller manager and the scheduler pass {@code /healthz}, and
     * <li>ServiceAccount {@code default} exists in namespace {@code default}, so that pods can be created.
     * </ul>
     *
     * @param limit the maximum time to wait
     * @return this handle
     * @throws HcpException if a step of the operation failed, or with kind {@code TIMEOUT} or {@code CANCELLED} as in
     *     {@link Operation#await}
     */
    @CanIgnoreReturnValue
    ControlPlane awaitReady(Duration limit);

    /**
     * Issues a kubeconfig with a new client certificate, signed by the tenant's CA. The kubeconfig contains the only
     * copy of the private key, so store it as a secret.
     *
     * @return the kubeconfig as YAML
     * @throws InvalidSpecException if the request is invalid
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant has no CA yet
     */
    String kubeconfig(KubeconfigRequest request);

    /**
     * Builds a request and calls {@link #kubeconfig(KubeconfigRequest)}. With {@code k -> {}}, the kubeconfig is for
     * user {@code kubernetes-admin}, has {@code cluster-admin} permissions and is valid for 8 hours.
     */
    default String kubeconfig(Consumer<KubeconfigRequest.Builder> request) {
        KubeconfigRequest.Builder builder = KubeconfigRequest.builder();
        request.accept(builder);
        return kubeconfig(builder.build());
    }

    /**
     * Creates a bootstrap token for joining nodes to the tenant cluster. Any number of machines can use the token until
     * it expires.
     *
     * <p>This method first writes the objects that {@code kubeadm join} needs, for the tenant's current version: the
     * discovery information for the API server, the kubelet configuration, and the RBAC rules for kubelet TLS
     * bootstrapping.
     *
     * @param validFor the token's lifetime, from 1 minute to 30 days
     * @return the token, which is a secret and is returned only once
     * @throws InvalidSpecException if {@code validFor} is out of range
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant no longer exists, {@code BLOCKED} if its flags
     *     keep machines from joining, or {@code TENANT_API} if its API server does not respond
     */
    JoinToken joinToken(Duration validFor);

    /**
     * Revokes a join token. Nodes that have already joined stay in the cluster. Does nothing if the token no longer
     * exists.
     *
     * <p>On the Kubernetes backend, first wakes a hibernated tenant: it reconciles the tenant, even a paused one, and
     * waits up to 15 minutes for that. If another operation takes the tenant over, it waits up to 15 more minutes. The
     * operator or {@code maintain()} hibernates the tenant again some minutes later.
     *
     * @param id the token's {@link JoinToken#id}
     * @throws InvalidSpecException if {@code id} is not a well-formed token ID
     * @throws HcpException for the same reasons as {@link #joinToken}
     */
    void revokeJoinToken(String id);
}
