package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.yaml.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the chart's alerts and dashboards with {@code promtool} and {@code helm}. Needs no cluster. */
class ChartMonitoringIT {
    private static final String TEMPLATE =
            "helm template hcp-operator hcp-operator/chart --namespace hcp-system --set image=hcp ";

    private final Terminal terminal;
    private final String rules = read("hcp-operator/chart/files/alerts.yaml");
    private final String tests = read("hcp-testbed/src/test/resources/io/hcp/testbed/operator/alert-tests.yaml");

    ChartMonitoringIT(@TempDir Path directory) throws IOException {
        terminal = new Terminal(directory, "");
    }

    private static String read(String file) throws IOException {
        return Files.readString(Terminal.TOP.resolve(file));
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    private String promtool(String arguments) {
        return terminal.run(PrometheusPrograms.provide().resolve("promtool") + " " + arguments);
    }

    @Test
    void alerts_eachFault_firesAfterItsDelayAndNotBefore() throws IOException {
        Files.writeString(terminal.file("alerts.yaml"), rules);
        Files.writeString(terminal.file("tests.yaml"), tests);

        assertThat(promtool("test rules tests.yaml")).contains("SUCCESS");
    }

    @Test
    void alerts_each_hasATestAndARunbook() throws IOException {
        Set<String> alerts = find("- alert: (\\w+)", rules);

        assertThat(alerts)
                .contains("TenantDown")
                .isEqualTo(find("alertname: (\\w+)\n", tests))
                .isEqualTo(find("\n## (\\w+)", read("docs/troubleshooting/alerts.md")));
        assertThat(find("alerts.md#(\\w+)", rules))
                .isEqualTo(alerts.stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet()));
    }

    @Test
    void queries_ofAlertsAndDashboards_areValidAndUseExportedMetrics() throws IOException {
        List<String> queries = Dashboards.queries("tenants", "acme");
        List<Map<String, String>> recorded = IntStream.range(0, queries.size())
                .mapToObj(index -> Map.of("record", "query:" + index, "expr", queries.get(index)))
                .toList();
        Files.writeString(
                terminal.file("queries.yaml"),
                JsonText.write(Map.of("groups", List.of(Map.of("name", "all", "rules", recorded)))));

        assertThat(promtool("check rules queries.yaml")).contains(queries.size() + " rules found");
        assertThat(find("(hcp_\\w+)", rules + queries))
                .isSubsetOf(
                        find("`(hcp_\\w+)`", read("docs/reference/metrics.md") + read("docs/operations/operator.md")));
        assertThat(Dashboards.panels().map(panel -> panel.get("type"))).containsOnly("stat", "table", "timeseries");
    }

    @Test
    void chart_monitoringValues_addOneObjectEach() {
        assertThat(terminal.withHelm().run(TEMPLATE))
                .contains("- --usage")
                .doesNotContain(
                        "monitoring.coreos.com",
                        "--component-metrics",
                        "name: hcp-operator-usage-",
                        "kamaji.clastix.io");

        assertThat(
                        terminal.run(
                                TEMPLATE
                                        + "--set monitoring.serviceMonitor=true,monitoring.scrapeTenants=true,monitoring.alerts=true,monitoring.dashboards=true"
                                        + ",monitoring.labels.release=main,monitoring.runbookUrl=https://wiki.example.com/alerts,monitoring.measureTenants=false,kamajiAdoption=true"))
                .contains(
                        "kind: ServiceMonitor",
                        "kind: PodMonitor",
                        "kind: PrometheusRule",
                        "hcp-tenant.json:",
                        "\"release\":\"main\"")
                .contains(
                        "--component-metrics",
                        "https://wiki.example.com/alerts#tenantdown",
                        "{{ $labels.tenant }}",
                        "kamaji.clastix.io")
                .doesNotContain("- --usage");
    }

    /** These are the values that {@code helm upgrade --reuse-values} takes over from an earlier release. */
    @Test
    void chart_withoutTheNewValues_hasTheirDefaults() {
        assertThat(terminal.withHelm().run(TEMPLATE + "--set monitoring=null,spool=null,kamajiAdoption=null"))
                .contains("- --usage");
    }
}
