package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.cluster.crd.Roles.Rule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ClusterRoles of the operator's Helm chart. They equal the library's roles, minus the permissions that only the
 * Java API or earlier versions need. Their names differ from those of the library's roles, so that Helm and
 * {@code install()} never own the same object. No I/O.
 */
public final class OperatorRoles {
    /** The name of the operator's cluster-wide role, and of its RoleBinding in each namespace. */
    public static final String NAME = "hcp-operator";

    /** The operator's role in a namespace with tenants. */
    public static final String TENANTS = NAME + "-tenants";

    private static final Set<String> NOT_FOR_THE_OPERATOR = Set.of(
            "delete tenantcontrolplanes",
            "create datastores",
            "delete datastores",
            "get pods/log",
            "delete statefulsets",
            "deletecollection services",
            "deletecollection persistentvolumeclaims");

    private OperatorRoles() {}

    /** Returns the operator's roles, and the roles that are aggregated to {@code view} and {@code edit}. */
    public static List<InstalledObject> all() {
        return List.of(
                Roles.role(NAME, cluster()),
                Roles.role(TENANTS, namespace()),
                Roles.role(NAME + "-usage", Roles.usage()),
                Roles.role(NAME + "-client", Roles.client()),
                Roles.view(NAME + "-view"),
                Roles.edit(NAME + "-edit"));
    }

    /** Returns a role whose rules the chart adds to {@link #TENANTS} if the operator may adopt tenants from Kamaji. */
    public static InstalledObject adoption() {
        return Roles.role(
                TENANTS,
                Roles.rule("kamaji.clastix.io", List.of("tenantcontrolplanes"), List.of("get", "update", "delete")),
                Roles.rule(TenantCrd.GROUP, List.of(TenantCrd.PLURAL), List.of("delete")), // for a hand-back
                Roles.rule("", List.of("services"), List.of("update")),
                Roles.rule("networking.k8s.io", List.of("ingresses"), List.of("get", "update")),
                Roles.rule("gateway.networking.k8s.io", List.of("tlsroutes"), List.of("update")));
    }

    private static Rule[] cluster() {
        List<String> crds =
                InstalledObjects.crds().stream().map(InstalledObject::name).toList();
        return Stream.concat(
                        Stream.of(Roles.cluster()),
                        Stream.of(
                                Roles.rule("", List.of("namespaces"), List.of("list", "watch")),
                                new Rule(
                                        "apiextensions.k8s.io",
                                        List.of("customresourcedefinitions"),
                                        crds,
                                        List.of("get"))))
                .toArray(Rule[]::new);
    }

    private static Rule[] namespace() {
        // The operator puts a finalizer on its RoleBinding, to keep its permissions during namespace deletion.
        Rule binding =
                new Rule("rbac.authorization.k8s.io", List.of("rolebindings"), List.of(NAME), List.of("get", "update"));
        return Stream.of(Roles.namespace(), Roles.databases(), new Rule[] {binding})
                .flatMap(Stream::of)
                .flatMap(OperatorRoles::narrowed)
                .toArray(Rule[]::new);
    }

    private static Stream<Rule> narrowed(Rule rule) {
        Map<List<String>, List<String>> byVerbs = rule.resources().stream()
                .collect(Collectors.groupingBy(
                        resource -> rule.verbs().stream()
                                .filter(verb -> !NOT_FOR_THE_OPERATOR.contains(verb + " " + resource))
                                .toList(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        byVerbs.remove(List.of());
        return byVerbs.entrySet().stream()
                .map(same -> new Rule(rule.group(), same.getValue(), rule.names(), same.getKey()));
    }
}
