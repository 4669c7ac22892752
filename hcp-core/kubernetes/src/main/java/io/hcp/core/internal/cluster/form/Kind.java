package io.hcp.core.internal.cluster.form;

import java.util.List;

/**
 * A kind of Kubernetes object.
 *
 * @param apiVersion group and version, for example {@code apps/v1}
 * @param name for example {@code Deployment}; followed by its group if another kind has the same name
 * @param plural the resource name in API paths
 */
public record Kind(String apiVersion, String name, String plural, boolean namespaced) {
    /** The custom resource of a tenant. */
    public static final Kind TENANT = of("hcp.io/v1alpha1", "TenantControlPlane");

    /** A datastore that tenants share. */
    public static final Kind DATA_STORE = of("hcp.io/v1alpha1", "DataStore");

    /** A request for a snapshot of a tenant. Its status names the file. */
    public static final Kind SNAPSHOT = of("hcp.io/v1alpha1", "TenantSnapshot");

    /** A schedule for periodic snapshots. */
    public static final Kind SNAPSHOT_SCHEDULE = of("hcp.io/v1alpha1", "TenantSnapshotSchedule");

    /** A one-off restore, rotation or upgrade of a tenant. */
    public static final Kind OPERATION = of("hcp.io/v1alpha1", "TenantOperation");

    /** A request for a token with which machines join a tenant. */
    public static final Kind JOIN_TOKEN = of("hcp.io/v1alpha1", "TenantJoinToken");

    /** A request for a kubeconfig that expires and can be revoked. */
    public static final Kind KUBECONFIG = of("hcp.io/v1alpha1", "TenantKubeconfig");

    /** ConfigMaps hold the manifests to apply in tenants. */
    public static final Kind CONFIG_MAP = of("v1", "ConfigMap");

    public static final Kind SECRET = of("v1", "Secret");

    public static final Kind SERVICE = of("v1", "Service");

    public static final Kind SERVICE_ACCOUNT = of("v1", "ServiceAccount");

    public static final Kind POD = of("v1", "Pod");

    public static final Kind VOLUME_CLAIM = of("v1", "PersistentVolumeClaim");

    public static final Kind NODE = new Kind("v1", "Node", "nodes", false);

    public static final Kind VOLUME = new Kind("v1", "PersistentVolume", "persistentvolumes", false);
    public static final Kind NAMESPACE = new Kind("v1", "Namespace", "namespaces", false);

    public static final Kind DEPLOYMENT = of("apps/v1", "Deployment");

    public static final Kind REPLICA_SET = of("apps/v1", "ReplicaSet");

    public static final Kind STATEFUL_SET = of("apps/v1", "StatefulSet");

    public static final Kind DISRUPTION_BUDGET = of("policy/v1", "PodDisruptionBudget");

    /**
     * The kind NetworkPolicy. Only tenants with an egress policy have such an object. The RBAC roles of earlier library
     * versions do not allow reading NetworkPolicies.
     */
    public static final Kind NETWORK_POLICY =
            new Kind("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies", true);

    /** A route of the Gateway API, whose CRDs may be missing. Only tenants with a {@code gateway} have such objects. */
    public static final Kind TLS_ROUTE = of("gateway.networking.k8s.io/v1", "TLSRoute");

    /** The library creates no Ingress, but keeps that of a tenant that it adopts. */
    public static final Kind INGRESS = new Kind("networking.k8s.io/v1", "Ingress", "ingresses", true);

    public static final Kind LEASE = of("coordination.k8s.io/v1", "Lease");

    public static final Kind EVENT = of("v1", "Event");

    /** A PostgreSQL cluster of CloudNativePG. */
    public static final Kind DATABASE_CLUSTER = of("postgresql.cnpg.io/v1", "Cluster");

    /** The schedule for base backups of a CloudNativePG cluster. */
    public static final Kind BACKUP_SCHEDULE = of("postgresql.cnpg.io/v1", "ScheduledBackup");
    /** A base backup of a CloudNativePG cluster. */
    public static final Kind BASE_BACKUP = of("postgresql.cnpg.io/v1", "Backup");
    /** The object store to which the Barman Cloud plugin archives a CloudNativePG cluster. */
    public static final Kind OBJECT_STORE = of("barmancloud.cnpg.io/v1", "ObjectStore");

    /** The kinds that make up a tenant's control plane, in creation order. The custom resource is not included. */
    public static final List<Kind> OWNED =
            List.of(SECRET, SERVICE_ACCOUNT, SERVICE, DISRUPTION_BUDGET, STATEFUL_SET, DEPLOYMENT);

    /** The kinds that only some tenants have. Their CRDs or the permissions for them may be missing. */
    public static final List<Kind> OPTIONAL = List.of(NETWORK_POLICY, TLS_ROUTE);

    private static Kind of(String apiVersion, String name) {
        return new Kind(apiVersion, name, name.toLowerCase(java.util.Locale.ROOT) + "s", true);
    }

    /** Returns the value of the {@code kind} field: the name without a group suffix. */
    public String withoutGroup() {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    @Override
    public String toString() {
        return name;
    }
}
