package io.hcp.core.internal.cluster.crd;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The ClusterRoles of the under cluster: the library's own permissions, and the roles for users who view or edit
 * tenants.
 *
 * <p>No bindings are created, since only the user knows which identity the library runs as. {@code hcp-tenants} covers
 * a namespace with tenants, and can be bound per namespace or cluster-wide. {@code hcp} covers cluster-scoped
 * resources. {@code hcp-usage} is needed only to read the kubelets' statistics, and {@code hcp-databases} only to create
 * PostgreSQL clusters.
 */
final class Roles {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String METRICS = "metrics.k8s.io";
    private static final String AGGREGATE = RBAC + "/aggregate-to-";
    private static final String TENANTS = TenantCrd.PLURAL;
    private static final String STORES = DataStoreCrd.PLURAL;

    /**
     * The verbs for objects that the library writes with server-side apply. An apply that creates an object needs both
     * create and patch.
     */
    private static final List<String> APPLIED = List.of("get", "list", "watch", "create", "patch");

    private Roles() {}

    static List<InstalledObject> all() {
        return List.of(
                role("hcp", cluster()),
                role("hcp-tenants", namespace()),
                role("hcp-usage", usage()),
                role("hcp-databases", databases()),
                role("hcp-client", client()),
                view("hcp-view"),
                edit("hcp-edit"));
    }

    /** Returns the permissions of an {@code OperatorClient} in a namespace with tenants. They include no Secrets. */
    static Rule[] client() {
        return new Rule[] {
            rule(TenantCrd.GROUP, List.of(TENANTS), List.of("get", "list", "watch", "create", "update", "delete")),
            rule(TenantCrd.GROUP, RequestCrds.PLURALS, List.of("get", "list", "create")),
            rule(TenantCrd.GROUP, CredentialCrds.PLURALS, List.of("get", "list", "create", "delete"))
        };
    }

    static InstalledObject view(String name) {
        return role(name, rule(TenantCrd.GROUP, kinds(), List.of("get", "list", "watch")))
                .labelled(AGGREGATE + "view");
    }

    static InstalledObject edit(String name) {
        return role(
                        name,
                        rule(
                                TenantCrd.GROUP,
                                kinds(),
                                List.of("create", "update", "patch", "delete", "deletecollection")),
                        rule(TenantCrd.GROUP, List.of(TENANTS + "/scale"), List.of("get", "update", "patch")))
                .labelled(AGGREGATE + "edit");
    }

    /** Returns the cluster-wide permissions. The library lists nodes to find an address for NodePort Services, and reads a PersistentVolume to learn whether it is bound to a lost node. */
    static Rule[] cluster() {
        return new Rule[] {
            rule("", List.of("nodes"), List.of("list")),
            rule(METRICS, List.of("nodes"), List.of("list")),
            rule("", List.of("persistentvolumes"), List.of("get"))
        };
    }

    /**
     * Returns the permission to read kubelet statistics, {@code nodes/proxy}. This permission also allows running
     * commands in every pod of the cluster. So it has a separate role, which users bind only if they accept that risk
     * in order to measure CPU and memory without metrics-server.
     */
    static Rule[] usage() {
        return new Rule[] {rule("", List.of("nodes/proxy"), List.of("get"))};
    }

    /** The permissions to create PostgreSQL clusters in a namespace with tenants. */
    static Rule[] databases() {
        String group = "postgresql.cnpg.io";
        return new Rule[] {
            rule(group, List.of("clusters"), List.of("get", "create", "patch", "deletecollection")),
            rule(group, List.of("scheduledbackups"), List.of("get", "create", "patch")),
            rule(group, List.of("backups"), List.of("get", "create")),
            rule("barmancloud.cnpg.io", List.of("objectstores"), List.of("get", "create", "patch"))
        };
    }

    static Rule[] namespace() {
        return new Rule[] {
            rule(TenantCrd.GROUP, List.of(TENANTS), List.of("get", "list", "watch", "create", "update", "delete")),
            rule(TenantCrd.GROUP, List.of(STORES), List.of("get", "list", "watch", "create", "update", "delete")),
            rule(TenantCrd.GROUP, statuses(), List.of("update")),
            // Users create TenantSnapshots and TenantOperations, and the library executes them. The library also
            // creates TenantSnapshots itself, and deletes the oldest scheduled ones.
            rule(TenantCrd.GROUP, RequestCrds.PLURALS, List.of("get", "list", "watch", "update")),
            rule(TenantCrd.GROUP, List.of("tenantsnapshots"), List.of("create", "delete")),
            // An upgrade in waves creates a TenantOperation for each tenant.
            rule(TenantCrd.GROUP, List.of("tenantoperations"), List.of("create")),
            rule(METRICS, List.of("pods"), List.of("list")),
            rule(TenantCrd.GROUP, List.of(RequestCrds.SCHEDULES), List.of("list", "watch")),
            rule(TenantCrd.GROUP, CredentialCrds.PLURALS, List.of("get", "list", "watch", "update", "delete")),
            // ConfigMaps hold the manifests that the library applies in tenant clusters.
            rule("", List.of("configmaps"), List.of("get")),
            // Secrets with CAs and keys are created, never applied. Annotating them needs the verb update.
            rule("", List.of("secrets"), with(APPLIED, "update", "delete", "deletecollection")),
            rule("", List.of("services"), with(APPLIED, "delete", "deletecollection")),
            rule("", List.of("serviceaccounts"), with(APPLIED, "deletecollection")),
            // The verb create is not needed, because the StatefulSet controller creates the PersistentVolumeClaims.
            // The verb patch expands them.
            rule(
                    "",
                    List.of("persistentvolumeclaims"),
                    List.of("list", "watch", "patch", "delete", "deletecollection")),
            // etcd members are replaced one at a time: serving members are evicted, and the others are deleted.
            rule("", List.of("pods"), List.of("get", "list", "watch", "delete")),
            rule("", List.of("pods/eviction"), List.of("create")),
            // A failover marks the replicas on a silent node as not ready.
            rule("", List.of("pods/status"), List.of("update")),
            // Port forwarding reaches a tenant's API servers from outside the cluster network. Newer API servers
            // require both verbs.
            rule("", List.of("pods/portforward"), List.of("get", "create")),
            // The Konnectivity server reports only in its log why it refuses agents.
            rule("", List.of("pods/log"), List.of("get")),
            // The verb delete is needed only by processes that still run an earlier library version.
            rule("apps", List.of("deployments", "statefulsets"), with(APPLIED, "delete", "deletecollection")),
            // When a tenant is deleted, its ReplicaSets are deleted first, so that they do not replace the killed pods.
            rule("apps", List.of("replicasets"), List.of("deletecollection")),
            rule("policy", List.of("poddisruptionbudgets"), with(APPLIED, "deletecollection")),
            rule("networking.k8s.io", List.of("networkpolicies"), with(APPLIED, "deletecollection")),
            rule("gateway.networking.k8s.io", List.of("tlsroutes"), with(APPLIED, "delete", "deletecollection")),
            // The events of a StatefulSet explain why it has no pods.
            rule("", List.of("events"), List.of("get", "list", "create", "update")),
            // The library reads the namespace annotation that pauses all tenants. A RoleBinding grants this permission
            // only for its own namespace.
            rule("", List.of("namespaces"), List.of("get")),
            rule(
                    "coordination.k8s.io",
                    List.of("leases"),
                    List.of("get", "list", "watch", "create", "update", "delete"))
        };
    }

    private static List<String> kinds() {
        return with(List.of(TENANTS, STORES, RequestCrds.SCHEDULES), with(RequestCrds.PLURALS, CredentialCrds.PLURALS));
    }

    private static List<String> statuses() {
        return kinds().stream().map(kind -> kind + "/status").toList();
    }

    static InstalledObject role(String name, Rule... rules) {
        return InstalledObject.of(
                RBAC + "/v1",
                "ClusterRole",
                name,
                Map.of("rules", List.of(rules).stream().map(Rule::tree).toList()));
    }

    static Rule rule(String group, List<String> resources, List<String> verbs) {
        return new Rule(group, resources, List.of(), verbs);
    }

    private static List<String> with(List<String> some, String... more) {
        return with(some, List.of(more));
    }

    private static List<String> with(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    record Rule(String group, List<String> resources, List<String> names, List<String> verbs) {
        Map<String, Object> tree() {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("apiGroups", List.of(group));
            tree.put("resources", resources);
            if (!names.isEmpty()) {
                tree.put("resourceNames", names);
            }
            tree.put("verbs", verbs);
            return tree;
        }
    }
}
