package io.hcp.api;

import io.hcp.api.error.Redaction;

/**
 * One aspect of how a tenant is, in the form of Kubernetes conditions.
 *
 * @param type which aspect, for example {@link #READY}
 * @param status whether it holds
 * @param reason why, as one word for programs, UpperCamelCase
 * @param message why, for people; without secrets
 * @see <a href="https://kubernetes.io/docs/reference/generated/kubernetes-api/v1.36/#condition-v1-meta">Condition</a>
 */
public record Condition(String type, Status status, String reason, String message) {
    /** The control plane serves, as {@link ControlPlane#awaitReady} describes. */
    public static final String READY = "Ready";

    /** What runs is what the stored description says; if not, {@code reconcile} makes it so. */
    public static final String RECONCILED = "Reconciled";

    /** Somebody watches over the tenant and starts again what ends. */
    public static final String MAINTAINED = "Maintained";

    /**
     * No certificate has expired, and none is about to without having been renewed in time. A leaf is about to once half of the
     * time between its renewal and its end is over, an authority in the last tenth of its life.
     */
    public static final String CERTIFICATES_VALID = "CertificatesValid";

    /**
     * Agents of the tenant's tunnel have dialled in at each of its servers, the same number everywhere. Only of tenants that have a
     * tunnel.
     */
    public static final String NODES_REACHABLE = "NodesReachable";

    /**
     * The tenant has not stored more than it may. Only of tenants that had: since then they are told when that ends, and when it happens
     * again.
     */
    public static final String WITHIN_QUOTA = "WithinQuota";

    /**
     * The tenant's own etcd has room for what is to come: a fifth of its quota is left, and it takes writes. Only of tenants whose
     * etcd had not.
     */
    public static final String DATASTORE_HAS_SPACE = "DatastoreHasSpace";

    /**
     * Whether all members of the tenant's own etcd are ready. A tenant serves without a minority of them, but survives no further loss.
     * A tenant gets this condition when one of several members stays unready for the first time.
     */
    public static final String DATASTORE_MEMBERS_READY = "DatastoreMembersReady";

    /**
     * API servers reach metrics-server, without which Kubernetes cannot finish deleting namespaces. Only of tenants in pods that have
     * metrics-server and no tunnel.
     */
    public static final String METRICS_SERVER_REACHABLE = "MetricsServerReachable";

    /**
     * Whoever maintains the tenant reaches its API servers, and so can check its roles, add-ons and quota; and a tenant with exposure
     * {@code NodePort} has the address of something that answers. Only of tenants where that is not so, or was not.
     */
    public static final String API_REACHABLE = "ApiReachable";

    /** Whether the manifests that the description names are applied in the tenant. Only tenants that name some have it. */
    public static final String MANIFESTS_APPLIED = "ManifestsApplied";

    /** Whether the last rotation is over; until then the reason is its stage. Absent if there never was one. */
    public static final String KEYS_ROTATED = "KeysRotated";

    /**
     * False while a tenant that uses KMS may have objects that are stored unencrypted; true once a rotation of the encryption keys has
     * rewritten them. Absent if the tenant does not use KMS, or has never been in doubt.
     */
    public static final String STORED_OBJECTS_ENCRYPTED = "StoredObjectsEncrypted";

    /**
     * False while the pods of a tenant mount a Secret of a control plane or of a datastore that is not meant for them; the message names
     * it. Absent if that was never observed.
     */
    public static final String SECRETS_ISOLATED = "SecretsIsolated";

    /** False while a tenant that was adopted from Kamaji is not confirmed yet; the reason is the stage. Absent afterwards. */
    public static final String ADOPTION_COMPLETE = "AdoptionComplete";

    /**
     * The stored description meets all rules for descriptions. Only of tenants where that is not so, because a newer version of this library
     * has more rules: they are maintained as before, and changes may keep what the description says already.
     */
    public static final String DESCRIPTION_VALID = "DescriptionValid";

    /** Removes credentials from the message, see {@link Redaction}. */
    public Condition {
        message = Redaction.ofMessage(message);
    }

    /** Whether an aspect holds. */
    public enum Status {
        /** It holds. */
        TRUE,
        /** It does not. */
        FALSE,
        /** It cannot be told. */
        UNKNOWN
    }
}
