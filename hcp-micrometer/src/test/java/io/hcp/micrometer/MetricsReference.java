package io.hcp.micrometer;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders {@code docs/reference/metrics.md} from a Prometheus scrape. */
final class MetricsReference {

    private static final String HEADER = "| Name | Type | Labels | Meaning |\n|---|---|---|---|\n";

    /** Matches the name, the description, the type and the first sample of a metric. */
    private static final Pattern METRIC = Pattern.compile("# HELP (\\w+) (.*)\n# TYPE \\w+ (\\w+)\n(.*)");

    private static final Pattern LABEL = Pattern.compile("(\\w+)=");

    private MetricsReference() {}

    static String page(String status, String usage) {
        return """
            # Metrics

            The operator exports these metrics with the chart's defaults, and adds label `tenant_namespace` to each. It also has [metrics of its own](../operations/operator.md#metrics).
            In a Java application, `hcp-micrometer` exports them. [Monitoring](../operations/monitoring.md) has the set-up, alerts and dashboards.

            These are the Prometheus names. In other systems, the names have dots and no unit suffix. `TenantMetricsTest` generates this page with `-Dhcp.goldens=write`.

            ## Status

            `StatusMetrics` updates these every five seconds. Each instance of the operator reports all tenants and datastores, but only its own reconciles.

            %s
            ## Usage

            `TenantMetrics` measures these once a minute. A value that could not be measured is absent.

            %s""".formatted(table(status), table(usage));
    }

    private static String table(String scrape) {
        return METRIC.matcher(scrape).results().map(MetricsReference::row).collect(Collectors.joining("", HEADER, ""));
    }

    private static String row(MatchResult metric) {
        String labels = LABEL.matcher(metric.group(4))
                .results()
                .map(label -> label.group(1))
                .collect(Collectors.joining(", "));
        return "| `" + String.join(" | ", metric.group(1) + "`", metric.group(3), labels, metric.group(2)) + " |\n";
    }
}
