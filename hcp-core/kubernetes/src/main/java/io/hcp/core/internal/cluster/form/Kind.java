package io.hcp.core.internal.cluster.form;

import java.util.List;

/**
 * A kind of objects of an under cluster.
 *
 * @param apiVersion group and version, for example {@code apps/v1}
 * @param name for example {@code Deployment}; followed by its group if another kind has the same name
 * @param plural as URLs have it
 * @param namespaced false if its objects are the whole cluster's
 */
public record Kind(String apiVersion, String name, String plural, boolean namespaced) {
    /** The description of a tenant, and what is told of it. */
    public static final Kind TENANT = of("hcp.io/v1alpha1", "TenantControlPlane");

    /** The description of a datastore that tenants share. */
    public static final Kind DATA_STORE = of("hcp.io/v1alpha1", "DataStore");

    /** A copy of a tenant that somebody asks for, and where it is. */
    public static final Kind SNAPSHOT = of("hcp.io/v1alpha1", "TenantSnapshot");

    /** When such copies are taken by themselves. */
    public static final Kind SNAPSHOT_SCHEDULE = of("hcp.io/v1alpha1", "TenantSnapshotSchedule");

    /** What is done with a tenant once. */
    public static final Kind OPERATION = of("hcp.io/v1alpha1", "TenantOperation");

    /** A request for a token with which machines join a tenant. */
    public static final Kind JOIN_TOKEN = of("hcp.io/v1alpha1", "TenantJoinToken");

    /** A request for a kubeconfig that expires and can be revoked. */
    public static final Kind KUBECONFIG = of("hcp.io/v1alpha1", "TenantKubeconfig");

    /** Manifests to apply in tenants. */
    public static final Kind CONFIG_MAP = of("v1", "ConfigMap");

    /** Certificates, keys and files. */
    public static final Kind SECRET = of("v1", "Secret");

    /** What gives a workload an address. */
    public static final Kind SERVICE = of("v1", "Service");

    /** Who pods are. */
    public static final Kind SERVICE_ACCOUNT = of("v1", "ServiceAccount");

    /** What runs. */
    public static final Kind POD = of("v1", "Pod");

    /** Where etcd stores. */
    public static final Kind VOLUME_CLAIM = of("v1", "PersistentVolumeClaim");

    /** The machines, which have the addresses of node ports. */
    public static final Kind NODE = new Kind("v1", "Node", "nodes", false);

    /** Where tenants are. */
    public static final Kind NAMESPACE = new Kind("v1", "Namespace", "namespaces", false);

    /** API servers with controller managers and schedulers. */
    public static final Kind DEPLOYMENT = of("apps/v1", "Deployment");

    /** The pods of one state of a Deployment. */
    public static final Kind REPLICA_SET = of("apps/v1", "ReplicaSet");

    /** The members of etcd. */
    public static final Kind STATEFUL_SET = of("apps/v1", "StatefulSet");

    /** How many pods may be moved at a time. */
    public static final Kind DISRUPTION_BUDGET = of("policy/v1", "PodDisruptionBudget");

    /** Where pods may connect to. Only tenants with restricted egress have one: older roles do not allow to read them. */
    public static final Kind NETWORK_POLICY =
            new Kind("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies", true);

    /** Who may change a tenant. */
    public static final Kind LEASE = of("coordination.k8s.io/v1", "Lease");

    /** What was worth telling of an object. */
    public static final Kind EVENT = of("v1", "Event");

    /** A PostgreSQL cluster, as the operator CloudNativePG runs it. */
    public static final Kind DATABASE_CLUSTER = of("postgresql.cnpg.io/v1", "Cluster");

    /** When such a cluster is copied as a whole. */
    public static final Kind BACKUP_SCHEDULE = of("postgresql.cnpg.io/v1", "ScheduledBackup");
    /** One such copy. */
    public static final Kind BASE_BACKUP = of("postgresql.cnpg.io/v1", "Backup");
    /** Where the Barman Cloud plugin archives such a cluster. */
    public static final Kind OBJECT_STORE = of("barmancloud.cnpg.io/v1", "ObjectStore");

    /** Of what a tenant's control plane consists, its description not included, in the order in which it is made. */
    public static final List<Kind> OWNED =
            List.of(SECRET, SERVICE_ACCOUNT, SERVICE, DISRUPTION_BUDGET, STATEFUL_SET, DEPLOYMENT);

    private static Kind of(String apiVersion, String name) {
        return new Kind(apiVersion, name, name.toLowerCase(java.util.Locale.ROOT) + "s", true);
    }

    /** {@return the name as objects have it in field {@code kind}} */
    public String withoutGroup() {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /** Returns the name. */
    @Override
    public String toString() {
        return name;
    }
}
