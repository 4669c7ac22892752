package io.hcp.api.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.JoinToken;
import io.hcp.api.TenantSummary;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * One tenant, as an {@code OperatorClient} sees it. Every method reads or writes custom resources, and the operator does
 * the work. Thread-safe.
 *
 * <pre>{@code
 * TenantHandle acme = client.create(spec);
 * acme.awaitReady(Duration.ofMinutes(5));
 * String kubeconfig = acme.kubeconfig("view", Duration.ofHours(1)).value();
 * }</pre>
 *
 * <p>All values are live. Once the tenant is gone, methods throw {@link HcpException} with kind {@code NOT_FOUND}, even
 * if another tenant has been created with the same name.
 */
public interface TenantHandle {
    String namespace();

    String name();

    /** Reads the stored status. */
    TenantSummary summary();

    /** Reads the stored spec, including the values that the operator has assigned. */
    TenantControlPlane spec();

    /**
     * Changes the stored spec, and returns without waiting for the rollout. Writes only the fields that change, and
     * retries if another client writes at the same time.
     *
     * @param change may be called several times, so it must have no side effects
     * @return this handle
     * @throws InvalidSpecException if the new spec is invalid. Checks that need the tenant's Secrets or pods are left
     *     to the operator, and {@link #awaitReady} reports their result
     * @throws HcpException with kind {@code DELETING} if the tenant is being deleted
     */
    @CanIgnoreReturnValue
    TenantHandle update(UnaryOperator<TenantControlPlane> change);

    /**
     * Waits until the tenant is ready and runs its latest spec.
     *
     * @throws HcpException with kind {@code BLOCKED} if the operator refuses the spec or the tenant hibernates,
     *     {@code DELETING} or {@code TIMEOUT}
     */
    @CanIgnoreReturnValue
    TenantSummary awaitReady(Duration limit);

    /** Requests the deletion of the tenant, by its deletion policy. Does nothing if the tenant is gone. */
    void delete();

    /**
     * Waits until the tenant is gone.
     *
     * @throws HcpException with kind {@code TIMEOUT}
     */
    void awaitDeleted(Duration limit);

    /**
     * Obtains a kubeconfig that expires and can be revoked. Blocks for some seconds. The operator encrypts it to a key
     * that exists only during this call, so it cannot be read again. After a rotation of the tenant's keys, obtain a new
     * one.
     *
     * @param clusterRole the ClusterRole to grant in the tenant cluster, such as {@code view} or {@code cluster-admin}
     * @param validFor from 10 minutes to 30 days
     * @throws InvalidSpecException if an argument is invalid, or the tenant has no such ClusterRole
     * @throws HcpException with kind {@code BLOCKED} if the tenant hibernates, or {@code TIMEOUT} if no operator has
     *     issued it within a minute
     */
    TenantCredential<String> kubeconfig(String clusterRole, Duration validFor);

    /**
     * Obtains a token with which machines join the tenant; otherwise like {@link #kubeconfig}.
     *
     * @param validFor from 1 minute to 30 days
     */
    TenantCredential<JoinToken> joinToken(Duration validFor);

    /** Returns the expiry of each issued credential of the tenant, by {@link TenantCredential#id}. */
    Map<String, Instant> credentials();

    /**
     * Revokes a credential, and blocks until the operator has removed it from the tenant. An API server may accept a
     * token from its cache for ten more seconds. Does nothing if the tenant has no such credential.
     *
     * @throws HcpException with kind {@code TIMEOUT} after a minute; the operator still completes the revocation
     */
    void revoke(String credentialId);

    /** Requests a staged upgrade of Kubernetes. */
    SubmittedOperation upgrade(Upgrade upgrade);

    /** Requests a staged rotation of CAs and keys. */
    SubmittedOperation rotate(Rotation rotation);

    /**
     * Requests a snapshot, which is written to the operator's snapshot storage.
     *
     * @param recipient the age public key to encrypt for
     */
    SubmittedOperation snapshot(String recipient);

    /**
     * Requests a restore, which <b>replaces all of the tenant's data</b>.
     *
     * @param snapshot the {@link SubmittedOperation#name} of a completed snapshot
     * @param identitySecret the name of the Secret whose key {@code identity} has the age private key
     */
    SubmittedOperation restore(String snapshot, String identitySecret);

    /** Requests a restore to a point in time, which needs a CloudNativePG datastore with a backup. */
    SubmittedOperation restore(Instant moment);

    /** Returns the snapshots and operations that any client has requested for this tenant since its creation, oldest first. */
    List<SubmittedOperation> operations();
}
