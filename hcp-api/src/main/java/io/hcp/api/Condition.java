package io.hcp.api;

import io.hcp.api.error.Redaction;

/**
 * A status condition of a tenant or a datastore, modelled on Kubernetes conditions.
 *
 * @param type the condition type, for example {@link #READY}
 * @param reason a machine-readable reason, in UpperCamelCase
 * @param message a human-readable explanation; contains no secrets
 * @see <a href="https://kubernetes.io/docs/reference/generated/kubernetes-api/v1.36/#condition-v1-meta">Condition</a>
 */
public record Condition(String type, Status status, String reason, String message) {
    /** True if the control plane is ready, as defined by {@link ControlPlane#awaitReady}. */
    public static final String READY = "Ready";

    /**
     * True if the running control plane matches the stored spec. If this condition is false, call
     * {@code HostedControlPlanes.reconcile} to fix the difference.
     */
    public static final String RECONCILED = "Reconciled";

    /** True if a process, such as the operator, watches the tenant and repairs it after failures. */
    public static final String MAINTAINED = "Maintained";

    /**
     * True if no certificate has expired or is close to expiry.
     *
     * <p>A leaf certificate is close to expiry when its renewal is long overdue: halfway between its planned renewal
     * and its expiry. A CA is close to expiry in the last tenth of its lifetime.
     */
    public static final String CERTIFICATES_VALID = "CertificatesValid";

    /**
     * True if Konnectivity agents are connected to every Konnectivity server, and each server has the same number of
     * agents. Present only on tenants that use Konnectivity.
     */
    public static final String NODES_REACHABLE = "NodesReachable";

    /** True if the tenant is within its storage quota. Absent until the tenant first exceeds the quota. */
    public static final String WITHIN_QUOTA = "WithinQuota";

    /**
     * True if the tenant's dedicated etcd accepts writes and has enough free space. The condition becomes false when
     * more than 80% of the etcd quota is in use, and true again when usage falls to 70%. Absent until etcd first runs
     * low on space.
     */
    public static final String DATASTORE_HAS_SPACE = "DatastoreHasSpace";

    /**
     * True if all members of the tenant's dedicated etcd are ready. With one of three members down, the tenant stays
     * available but cannot survive another failure.
     *
     * <p>The condition is added the first time that a member stays unready, and only if etcd has several members.
     */
    public static final String DATASTORE_MEMBERS_READY = "DatastoreMembersReady";

    /**
     * True if the control plane survives the loss of any one node. Otherwise the reason names the single point of
     * failure. A shared datastore and the load balancer are not assessed. Present only on the Kubernetes backend.
     */
    public static final String HIGHLY_AVAILABLE = "HighlyAvailable";

    /**
     * False if the KMS plugin fails its health check. The replicas keep serving, but the tenant does not count
     * as ready in {@link ControlPlane#status()}, and encrypted resources cannot be written after about three minutes. Absent until the check first fails.
     */
    public static final String KMS_AVAILABLE = "KmsAvailable";

    /**
     * True if the performance profile and the API server's requests fit its measured usage. Otherwise the message has
     * the advice and its reason. Absent until the operator has measured an API server that has run for an hour.
     */
    public static final String RIGHT_SIZED = "RightSized";

    /**
     * True if the API servers can reach metrics-server. While metrics-server is unreachable, Kubernetes cannot finish
     * deleting namespaces. Present only on the Kubernetes backend, on tenants that use metrics-server without
     * Konnectivity.
     */
    public static final String METRICS_SERVER_REACHABLE = "MetricsServerReachable";

    /**
     * False if the tenant's NetworkPolicy does not allow connections to one of its JWT issuers. Derived from the spec,
     * without contacting the issuer. Present only on the Kubernetes backend, and only while it is false.
     */
    public static final String ISSUERS_REACHABLE = "IssuersReachable";

    /**
     * True if the operator can reach the tenant's API servers. The operator needs this connection to check RBAC,
     * add-ons and the storage quota. If the tenant is exposed through a {@code NodePort} Service, the tenant's address
     * must also respond.
     *
     * <p>The condition is added the first time that the API servers or that address do not respond.
     */
    public static final String API_REACHABLE = "ApiReachable";

    /**
     * True if the manifests listed in the spec have been applied to the tenant cluster. Present only if the spec lists
     * manifests.
     */
    public static final String MANIFESTS_APPLIED = "ManifestsApplied";

    /**
     * True once the latest rotation of the tenant's CAs and keys has finished. Until then, the condition's reason is
     * the rotation's current stage. Absent if the keys were never rotated.
     */
    public static final String KEYS_ROTATED = "KeysRotated";

    /**
     * False if the tenant encrypts with a KMS plugin, but some of its objects may still be stored unencrypted. The
     * condition becomes true once a rotation of the encryption keys has rewritten those objects.
     *
     * <p>Absent if the tenant does not use KMS, or if there was never a sign of unencrypted objects.
     */
    public static final String STORED_OBJECTS_ENCRYPTED = "StoredObjectsEncrypted";

    /**
     * False while the tenant's pods mount a control plane Secret or datastore Secret that they must not have access to.
     * The message names the Secret. Absent if no such mount was ever found.
     */
    public static final String SECRETS_ISOLATED = "SecretsIsolated";

    /**
     * False while the tenant is being taken over from Kamaji and the user has not yet confirmed this adoption. The
     * condition's reason is the adoption's current stage. Absent after the confirmation.
     */
    public static final String ADOPTION_COMPLETE = "AdoptionComplete";

    /**
     * False until the tenant's data is in the datastore that the spec names. Then true, until the user confirms the move
     * and the former copy is deleted. Absent otherwise.
     */
    public static final String DATA_MOVED = "DataMoved";

    /**
     * True while the tenant hibernates. False while it should hibernate, but something keeps it awake; the message says
     * what. Absent otherwise.
     */
    public static final String HIBERNATED = "Hibernated";

    /**
     * False if the stored spec violates validation rules that were added to this library after the spec was stored. The
     * tenant is still reconciled, and an update may keep the invalid values that are already stored. Absent if the spec
     * is valid.
     */
    public static final String DESCRIPTION_VALID = "DescriptionValid";

    /** Redacts credentials in the message; see {@link Redaction}. */
    public Condition {
        message = Redaction.ofMessage(message);
    }

    /** Returns whether this condition has the given type and status {@code TRUE}. */
    public boolean isTrue(String type) {
        return this.type.equals(type) && status == Status.TRUE;
    }

    /** The status of a condition. */
    public enum Status {
        TRUE,
        FALSE,
        /** The status cannot be determined. */
        UNKNOWN
    }
}
