package io.hcp.testbed.operator;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** Reads the queries of the chart's Grafana dashboards. */
public final class Dashboards {
    static final Path FILES = Terminal.TOP.resolve("hcp-operator/chart/files");

    private Dashboards() {}

    static List<Map<String, Object>> all() {
        return Stream.of("hcp-fleet.json", "hcp-tenant.json")
                .map(name -> Models.read(Assertions.contentOf(
                        FILES.resolve("dashboards").resolve(name).toFile())))
                .toList();
    }

    static Stream<Map<String, Object>> panels() {
        return all().stream().flatMap(dashboard -> objects(dashboard, "panels").stream());
    }

    /** Returns the PromQL of all panels and variables, with values in place of Grafana's variables. */
    public static List<String> queries(String namespace, String tenant) {
        Stream<String> ofPanels = panels().flatMap(panel -> objects(panel, "targets").stream())
                .map(target -> Models.text(target, "expr"));
        Stream<String> ofVariables = all().stream()
                .flatMap(dashboard -> objects(dashboard, "templating", "list").stream())
                .filter(variable -> "query".equals(variable.get("type")))
                .map(variable -> Models.text(variable, "query")
                        .replaceFirst("label_values\\((.*), (\\w+)\\)", "count by ($2) ($1)"));
        return Stream.concat(ofPanels, ofVariables)
                .map(query -> query.replace("=~\"$namespace\"", "=~\".+\"") // the fleet's default, "All"
                        .replace("$namespace", namespace)
                        .replace("$tenant", tenant)
                        .replace("$__rate_interval", "5m"))
                .toList();
    }

    private static List<Map<String, Object>> objects(Map<String, Object> tree, String... path) {
        return new ClusterObject(Kind.POD, tree).objects(path);
    }
}
