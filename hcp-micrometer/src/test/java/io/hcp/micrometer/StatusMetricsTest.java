package io.hcp.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.TenantSummary;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.monitoring.DataStoreState;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.FleetState;
import io.hcp.api.monitoring.ReconcileCounts;
import io.hcp.api.monitoring.TenantState;
import io.hcp.api.monitoring.TenantState.PodCount;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusMetricsTest {
    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");
    private static final Condition READY = new Condition(Condition.READY, Condition.Status.TRUE, "Serving", "");
    private static final Condition ROTATING =
            new Condition(Condition.KEYS_ROTATED, Condition.Status.FALSE, "Issued", "");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private FleetState state = fleet(TenantSummary.Phase.READY, 2);
    private final StatusMetrics metrics = new StatusMetrics(
            new FleetMonitor() {
                @Override
                public FleetState state() {
                    return state;
                }

                @Override
                public void close() {}
            },
            () -> new ReconcileCounts(4, 1, 20, 3),
            InstantSource.fixed(NOW),
            registry);

    private static FleetState fleet(TenantSummary.Phase phase, int readyReplicas) {
        TenantSummary summary = new TenantSummary(
                Optional.of("tenants"),
                "acme",
                Map.of(),
                Map.of(),
                phase,
                true,
                true,
                Optional.empty(),
                Optional.of(KubernetesVersion.parse("1.36.3")),
                2,
                2,
                Optional.empty(),
                List.of(READY, ROTATING));
        return new FleetState(
                List.of(new TenantState(
                        summary,
                        new PodCount(2, readyReplicas),
                        Optional.of(new PodCount(3, 2)),
                        Optional.of(NOW.minusSeconds(90)),
                        Optional.of(false))),
                List.of(new DataStoreState("shared", 7, List.of(READY))));
    }

    /** Returns a scrape that has every meter. */
    String scrape() {
        metrics.update();
        return registry.scrape();
    }

    @Test
    void scrape_healthyTenant_hasItsStateAndTheCounts() {
        assertThat(scrape().lines())
                .contains(
                        "hcp_tenant_ready{tenant=\"acme\"} 1.0",
                        "hcp_tenant_phase{phase=\"Ready\",tenant=\"acme\"} 1.0",
                        "hcp_tenant_condition{reason=\"Serving\",status=\"True\",tenant=\"acme\",type=\"Ready\"} 1.0",
                        "hcp_tenant_version{tenant=\"acme\",version=\"1.36.3\"} 1.0",
                        "hcp_tenant_rotation_stage{stage=\"Issued\",tenant=\"acme\"} 1.0",
                        "hcp_tenant_etcd_members_ready{tenant=\"acme\"} 2.0",
                        "hcp_tenant_snapshot_age_seconds{tenant=\"acme\"} 90.0",
                        "hcp_datastore_tenants{datastore=\"shared\"} 7.0",
                        "hcp_reconcile_queue_depth 4.0",
                        "hcp_reconcile_errors_total 3.0");
    }

    @Test
    void update_stateChanges_keepsTheGaugesThatStayAndDropsTheOldPhase() {
        metrics.update();
        List<String> removed = new ArrayList<>();
        registry.config().onMeterRemoved(meter -> removed.add(meter.getId().getName()));

        state = fleet(TenantSummary.Phase.BLOCKED, 0);

        assertThat(scrape())
                .contains("hcp_tenant_ready{tenant=\"acme\"} 0.0", "phase=\"Blocked\"")
                .doesNotContain("phase=\"Ready\"");
        assertThat(removed).containsExactly("hcp.tenant.phase");
    }

    @Test
    void close_thenUpdate_leavesNoMeter() {
        metrics.update();

        metrics.close();

        assertThat(scrape()).isEmpty();
    }
}
