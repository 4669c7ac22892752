package io.hcp.testbed.cluster;

import io.hcp.core.internal.cluster.crd.InstalledObject;
import io.hcp.core.internal.cluster.crd.OperatorRoles;
import io.hcp.core.internal.cluster.form.Models;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** RBAC permissions in the form {@code verb resource}. */
public final class Rights {
    /**
     * Permissions for requests of the operator that the simulated cluster lacks. Scenario {@code operator-guide} finds
     * each in the audit log.
     */
    public static final Set<String> NOT_SIMULATED = Set.of(
            "get customresourcedefinitions",
            "list namespaces",
            "watch namespaces",
            "get rolebindings",
            "update rolebindings",
            "get leases",
            "list leases",
            "watch leases",
            "create leases",
            "update leases",
            "delete leases",
            "get pods/portforward",
            "create pods/portforward");

    private Rights() {}

    /** Returns the permissions that the chart grants the operator by default. */
    public static SortedSet<String> ofOperator() {
        return granted(OperatorRoles.all(), Set.of(OperatorRoles.NAME, OperatorRoles.TENANTS));
    }

    /** Returns the permissions that a request to the simulated cluster needs. */
    public static List<String> needed(String request) {
        String[] words = request.split(" ", -1);
        String resource = (words[1].toLowerCase(Locale.ROOT) + "s")
                .replaceAll("ys$", "ies")
                .replaceAll("sss$", "sses");
        return switch (words[0]) {
            // The library applies only to PersistentVolumeClaims that exist.
            case "apply" ->
                resource.equals("persistentvolumeclaims")
                        ? List.of("patch " + resource)
                        : List.of("create " + resource, "patch " + resource);
            case "follow" -> List.of("list " + resource, "watch " + resource);
            case "dryRun" -> List.of("patch " + resource);
            case "replace" -> List.of("update " + resource);
            case "replaceStatus" -> List.of("update " + resource + "/status");
            case "summary" -> List.of("get " + resource + "/proxy");
            case "evict" -> List.of("create " + resource + "/eviction");
            default -> List.of(words[0] + " " + resource);
        };
    }

    public static SortedSet<String> granted(List<InstalledObject> objects, Set<String> roles) {
        SortedSet<String> granted = new TreeSet<>();
        objects.stream()
                .filter(role -> roles.contains(role.name()))
                .flatMap(role -> Models.maps(role.tree(), "rules").stream())
                .forEach(rule -> {
                    for (Object resource : (List<?>) Objects.requireNonNull(rule.get("resources"))) {
                        ((List<?>) Objects.requireNonNull(rule.get("verbs")))
                                .forEach(verb -> granted.add(verb + " " + resource));
                    }
                });
        return granted;
    }
}
