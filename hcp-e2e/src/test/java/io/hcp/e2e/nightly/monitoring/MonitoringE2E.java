package io.hcp.e2e.nightly.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.SnapshotKey;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.Checkout;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.testbed.Programs;
import io.hcp.testbed.operator.Dashboards;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Namespace {@code tenants} stays healthy, while namespace {@code faulty} gets real faults. */
@EndToEnd(
        name = "monitoring",
        method =
                "A real Prometheus scrapes the operator, with the chart's rules and metrics-server. One namespace stays healthy; in another, pods are lost, the snapshot directory is read-only, and a datastore is unreachable. Runs every query of the dashboards")
class MonitoringE2E {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String UPGRADE =
            "helm upgrade hcp-operator hcp-operator/chart --namespace hcp-system --reset-then-reuse-values --wait --set ";
    private static final String RECIPIENT = SnapshotKey.generate().recipient();

    @Test
    void alerts_healthyAndFaultyNamespaces_fireOnlyForTheFaults(@TempDir Path directory, TestReporter reporter)
            throws IOException {
        try (InstalledOperator operator =
                new InstalledOperator(directory, 3, Image.ofAddons(Programs.KUBERNETES_VERSION))) {
            operator.step("create the tenants", () -> create(operator));
            operator.step("enable the chart's monitoring", () -> enableMonitoring(operator));
            try (Prometheus prometheus = new Prometheus(operator)) {
                operator.step("measure a healthy fleet", () -> assertHealthy(prometheus));
                operator.step("break things", () -> Figure.publish(reporter, breakThings(operator, prometheus)));
                operator.step(
                        "run the dashboards' queries", () -> Figure.publish(reporter, queryDashboards(prometheus)));
                operator.step(
                        "scrape the components",
                        () -> Figure.publish(reporter, scrapeComponents(operator, prometheus)));
                operator.step(
                        "wait for the overdue snapshot",
                        () -> prometheus.awaitSeries(
                                firing("TenantSnapshotOverdue", "tenant='members'"), LIMIT.multipliedBy(2)));
                operator.step("repair the faults", () -> repair(operator, prometheus));

                assertThat(prometheus.query(
                                "max_over_time(ALERTS{alertstate='firing', tenant_namespace!='faulty'}[2h])"))
                        .isEmpty();
                assertThat(prometheus.query("ALERTS{tenant_namespace!='faulty'}"))
                        .as("pending alerts")
                        .isEmpty();
                Figure.publish(
                        reporter,
                        "TenantSnapshotOverdue fired too, and the alerts of the tenants ended after the repairs; no alert fired or is pending for the healthy namespace");
            }
        }
    }

    private static String firing(String alert, String subject) {
        return "ALERTS{alertstate='firing', alertname='%s', tenant_namespace='faulty', %s}".formatted(alert, subject);
    }

    private static void inOperator(InstalledOperator operator, String command) {
        operator.run("kubectl -n hcp-system exec deployment/hcp-operator -- " + command);
    }

    /** The schedule comes first, because a snapshot is overdue only after 15 minutes. */
    private static void create(InstalledOperator operator) {
        inOperator(operator, "mkdir -m 500 /snapshots/faulty");
        operator.terminal().manage("faulty");
        operator.write("faulty.yaml", faultyTenant(Programs.KUBERNETES_VERSION, RECIPIENT));
        operator.run("kubectl -n faulty apply -f faulty.yaml");
        operator.apply(
                "TenantControlPlane",
                "acme",
                "kubernetes: {version: " + Programs.KUBERNETES_VERSION + "}\naddons: {konnectivity: {enabled: true}}");
        operator.apply("TenantSnapshotSchedule", "often", "recipient: " + RECIPIENT + "\ninterval: 10m");
        operator.run("kubectl wait tcp --all --all-namespaces --for=condition=Ready --timeout=10m");
        operator.apply("TenantOperation", "rotate", "tenant: acme\nrotate: {pauseAt: Requested}");
    }

    private static String faultyTenant(String version, String recipient) {
        return """
            apiVersion: hcp.io/v1alpha1
            kind: TenantControlPlane
            metadata: {name: down}
            spec: {kubernetes: {version: %1$s}, controlPlane: {replicas: 1}}
            ---
            apiVersion: hcp.io/v1alpha1
            kind: TenantControlPlane
            metadata: {name: members}
            spec: {kubernetes: {version: %1$s}, controlPlane: {replicas: 1}, dataStore: {etcd: {members: 3}}}
            ---
            apiVersion: hcp.io/v1alpha1
            kind: TenantSnapshotSchedule
            metadata: {name: often}
            spec: {recipient: %2$s, interval: 10m, tenants: [members]}
            """.formatted(version, recipient);
    }

    private static void enableMonitoring(InstalledOperator operator) {
        operator.terminal()
                .export(
                        "METRICS_SERVER",
                        Image.ofAddons(Programs.KUBERNETES_VERSION).stream()
                                .map(Image::name)
                                .filter(name -> name.contains("metrics-server"))
                                .findFirst()
                                .orElseThrow());
        operator.terminal()
                .export(
                        "MANIFEST",
                        Checkout.TOP
                                .resolve(
                                        "hcp-core/engine/src/main/resources/io/hcp/core/internal/worker/metrics-server.yaml")
                                .toString());
        operator.run("""
                sed "s|\\${metrics-server}|$METRICS_SERVER|" "$MANIFEST" | kubectl apply -f -
                kubectl wait apiservice/v1beta1.metrics.k8s.io --for=condition=Available --timeout=5m
                """);
        Prometheus.installCrds(operator);
        operator.run(UPGRADE + "monitoring.serviceMonitor=true,monitoring.alerts=true,monitoring.dashboards=true");
        assertThat(operator.run(
                        "kubectl -n hcp-system get deployment hcp-operator -o jsonpath='{.metadata.generation}'"))
                .as("the operator runs with the defaults")
                .isEqualTo("1");
        assertThat(operator.terminal()
                        .attempt(
                                "kubectl auth can-i get nodes --subresource=proxy --as=system:serviceaccount:hcp-system:hcp-operator")
                        .output())
                .endsWith("no\n");
    }

    private static void assertHealthy(Prometheus prometheus) {
        prometheus.awaitSeries("count(hcp_tenant_ready == 1) == 3", LIMIT);
        assertThat(prometheus.query("ALERTS{alertstate='firing'}")).isEmpty();
    }

    private static String breakThings(InstalledOperator operator, Prometheus prometheus) {
        long start = System.nanoTime();
        operator.run("""
                kubectl -n faulty create quota none --hard=pods=0
                kubectl -n faulty wait quota/none --for=jsonpath='{.status.hard.pods}'=0
                kubectl -n faulty delete pods -l hcp.io/tenant=down,app.kubernetes.io/component=control-plane --wait=false
                kubectl -n faulty delete pod members-etcd-2 --wait=false
                echo 'apiVersion: hcp.io/v1alpha1
                kind: DataStore
                metadata: {name: lost}
                spec: {etcd: {endpoints: ["https://127.0.0.1:1"], administrator: {secretName: gone}, signer: {secretName: gone}}}' | kubectl -n faulty apply -f -
                kubectl -n faulty wait datastores.hcp.io/lost --for=condition=Ready=False --timeout=%ds
                """.formatted(Bounds.count("monitoring.max-datastore-status-seconds")));
        List<String> fired = new ArrayList<>();
        for (List<String> alert : List.of(
                List.of("TenantDown", "tenant='down'"),
                List.of("TenantEtcdMemberDown", "tenant='members'"),
                List.of("DataStoreDown", "datastore='lost'"))) {
            prometheus.awaitSeries(firing(alert.get(0), alert.get(1)), LIMIT);
            fired.add(alert.get(0) + " after "
                    + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
        }
        assertThat(prometheus.query(firing("TenantDown", "tenant='members'"))).isEmpty();
        return "on real faults fired " + String.join(", ", fired);
    }

    private static String queryDashboards(Prometheus prometheus) {
        List<String> queries = Dashboards.queries(InstalledOperator.NAMESPACE, "acme");
        assertThat(queries)
                .allSatisfy(
                        query -> assertThat(prometheus.query(query)).as(query).isNotEmpty());
        assertThat(prometheus.query("hcp_tenant_cpu_cores{tenant='acme'}"))
                .extracting(labels -> labels.get("component"))
                .containsExactlyInAnyOrder(
                        "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "konnectivity-server");
        return "all " + queries.size() + " queries of the dashboards returned data";
    }

    private static String scrapeComponents(InstalledOperator operator, Prometheus prometheus) {
        operator.run(UPGRADE + "monitoring.scrapeTenants=true");
        prometheus.addPodMonitor();
        int targets =
                2 * 4 + 1; // Each replica has three components and a Konnectivity server, and there is one etcd member.
        prometheus.awaitSeries("sum(up{job='hcp-tenants', tenant='acme'}) == " + targets, LIMIT);
        assertThat(prometheus.query("up{job='hcp-tenants', tenant='acme'}")).hasSize(targets);
        assertThat(List.of(
                        "apiserver_request_total",
                        "etcd_server_has_leader",
                        "leader_election_master_status",
                        "scheduler_pending_pods"))
                .allSatisfy(
                        metric -> assertThat(prometheus.query(metric + "{tenant_namespace='tenants', tenant='acme'}"))
                                .as(metric)
                                .isNotEmpty());
        return "the PodMonitor scraped all " + targets + " components of a tenant through the operator";
    }

    /** Follows the runbooks. */
    private static void repair(InstalledOperator operator, Prometheus prometheus) {
        inOperator(operator, "chmod 700 /snapshots/faulty");
        operator.run(
                "kubectl -n faulty delete quota/none datastores.hcp.io/lost; kubectl -n faulty delete tenantsnapshots --all");
        // Kubernetes retries the creation of refused pods with a backoff of up to 17 minutes, but at once after an
        // edit.
        operator.run("kubectl -n faulty annotate replicasets,statefulsets --all repaired=true");
        prometheus.awaitSeries(
                "absent(ALERTS{alertstate='firing'}) and on () count(hcp_tenant_ready == 1) == 3", LIMIT);
    }
}
