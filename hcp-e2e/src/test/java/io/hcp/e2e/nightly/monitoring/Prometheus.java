package io.hcp.e2e.nightly.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.yaml.JsonText;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.operator.PrometheusPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Prometheus on the host. This class takes the rules and targets from the chart's objects, in place of the Prometheus
 * Operator. It also lists the targets, because Debian builds Prometheus without service discovery for Kubernetes.
 */
final class Prometheus implements AutoCloseable {

    private final InstalledOperator operator;
    private final int port = FreePorts.next();
    private final HttpClient http = HttpClient.newHttpClient();

    private final Process process;

    static void installCrds(InstalledOperator operator) {
        operator.write(
                "crds.yaml",
                Stream.of("ServiceMonitor", "PodMonitor", "PrometheusRule")
                        .map(kind -> definition(kind, kind.toLowerCase(Locale.ROOT)))
                        .collect(Collectors.joining()));
        operator.run("kubectl apply -f crds.yaml; kubectl wait -f crds.yaml --for=condition=Established");
    }

    /** Stand-ins for the CRDs of the Prometheus Operator, which accept any spec. */
    private static String definition(String kind, String singular) {
        return """
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$ss.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              scope: Namespaced
              names: {kind: %1$s, plural: %2$ss}
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """.formatted(kind, singular);
    }

    Prometheus(InstalledOperator operator) throws IOException {
        this.operator = operator;
        operator.write("rules.json", JsonText.write(spec("prometheusrule/hcp-operator")));
        writeConfiguration(List.of(operatorJob()));
        Path programs = PrometheusPrograms.provide();
        var _ = operator.run(programs.resolve("promtool") + " check config prometheus.json");
        process = new ProcessBuilder(
                        programs.resolve("prometheus").toString(),
                        "--config.file=" + operator.terminal().file("prometheus.json"),
                        "--storage.tsdb.path=" + operator.terminal().file("tsdb"),
                        "--web.listen-address=127.0.0.1:" + port,
                        "--web.enable-lifecycle")
                .redirectErrorStream(true)
                .redirectOutput(operator.terminal().file("prometheus.log").toFile())
                .start();
    }

    /** Adds the targets of the PodMonitor, and finds the operator's pod again. */
    void addPodMonitor() {
        writeConfiguration(List.of(operatorJob(), tenantsJob()));
        var _ = send(HttpRequest.newBuilder(url("/-/reload")).POST(HttpRequest.BodyPublishers.noBody()));
    }

    private Map<String, Object> operatorJob() {
        Map<String, Object> monitor = spec("servicemonitor/hcp-operator");
        String service = Models.text(monitor, "selector", "matchLabels", "app.kubernetes.io/name");
        String portName = Models.text(objects(monitor, "endpoints").get(0), "port");
        String target = operator.run(
                "kubectl -n hcp-system get endpointslices -l app.kubernetes.io/name=%s -o jsonpath='{.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]}:{.items[*].ports[?(@.name==\"%s\")].port}'"
                        .formatted(service, portName));
        return Map.of(
                "job_name", "hcp-operator", "static_configs", List.of(Map.of("targets", List.of(target.strip()))));
    }

    /** The host has no cluster DNS, so the Service's name becomes its address. */
    private Map<String, Object> tenantsJob() {
        Map<String, Object> monitor = spec("podmonitor/hcp-tenants");
        Map<String, Object> endpoint = objects(monitor, "podMetricsEndpoints").get(0);
        String address = operator.run("kubectl -n hcp-system get service hcp-operator -o jsonpath='{.spec.clusterIP}'")
                .strip();
        List<Map<String, Object>> relabelings = objects(endpoint, "relabelings").stream()
                .map(step -> Models.read(JsonText.write(step)
                        .replace("sourceLabels", "source_labels")
                        .replace("targetLabel", "target_label")
                        .replace("hcp-operator.hcp-system.svc", address)))
                .toList();
        String selector = objects(monitor, "selector", "matchExpressions").stream()
                .map(term -> Models.text(term, "key")
                        + (term.get("values") instanceof List<?> values
                                ? values.stream().map(String::valueOf).collect(Collectors.joining(",", " in (", ")"))
                                : ""))
                .collect(Collectors.joining(","));
        List<Map<String, Object>> pods = objects(
                Models.read(operator.run("kubectl get pods --all-namespaces -o json -l '" + selector + "'")), "items");
        return Map.of(
                "job_name", "hcp-tenants",
                "scrape_interval", Models.text(endpoint, "interval"),
                "scrape_timeout", Models.text(endpoint, "scrapeTimeout"),
                "static_configs", pods.stream().flatMap(Prometheus::targets).toList(),
                "relabel_configs", relabelings);
    }

    /** Returns a target for each container of a pod, with the labels that service discovery would add. */
    private static Stream<Map<String, Object>> targets(Map<String, Object> pod) {
        return Stream.of("initContainers", "containers")
                .flatMap(kind -> objects(pod, "spec", kind).stream())
                .map(container -> Map.of(
                        "targets", List.of("unused"),
                        "labels",
                                Map.of(
                                        "__meta_kubernetes_namespace", Models.text(pod, "metadata", "namespace"),
                                        "__meta_kubernetes_pod_name", Models.text(pod, "metadata", "name"),
                                        "__meta_kubernetes_pod_label_hcp_io_tenant",
                                                Models.text(pod, "metadata", "labels", "hcp.io/tenant"),
                                        "__meta_kubernetes_pod_container_name", Models.text(container, "name"))));
    }

    private Map<String, Object> spec(String object) {
        return Models.read(operator.run("kubectl -n hcp-system get " + object + " -o jsonpath='{.spec}'"));
    }

    private void writeConfiguration(List<Map<String, Object>> jobs) {
        operator.write(
                "prometheus.json",
                JsonText.write(Map.of(
                        "global", Map.of("scrape_interval", "15s", "evaluation_interval", "15s"),
                        "rule_files", List.of("rules.json"),
                        "scrape_configs", jobs)));
    }

    /** Returns the labels of each series that an instant query finds. */
    List<Map<String, Object>> query(String promql) {
        String answer = send(HttpRequest.newBuilder(
                url("/api/v1/query?query=" + URLEncoder.encode(promql, StandardCharsets.UTF_8))));
        return new ClusterObject(Kind.POD, Models.read(answer))
                .parts("data", "result").stream()
                        .map(series -> series.object("metric"))
                        .toList();
    }

    /** Waits until a query finds a series. */
    void awaitSeries(String promql, Duration limit) {
        await(promql)
                .atMost(limit)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreException(UncheckedIOException.class) // Prometheus may be starting.
                .until(() -> !query(promql).isEmpty());
    }

    private URI url(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    private String send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
                throw new IOException(response.body());
            }
            assertThat(response.statusCode()).as(response.body()).isEqualTo(HttpURLConnection.HTTP_OK);
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        var _ = process.destroyForcibly().onExit().join();
    }

    private static List<Map<String, Object>> objects(Map<String, Object> tree, String... path) {
        return new ClusterObject(Kind.POD, tree).objects(path);
    }
}
