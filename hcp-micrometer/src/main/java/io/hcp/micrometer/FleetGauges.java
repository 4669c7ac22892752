package io.hcp.micrometer;

import io.hcp.api.model.Component;
import io.hcp.api.usage.Activity;
import io.hcp.api.usage.ApiUsage;
import io.hcp.api.usage.FleetUsage;
import io.hcp.api.usage.Latency;
import io.hcp.api.usage.NodeUsage;
import io.hcp.api.usage.ProgramUsage;
import io.hcp.api.usage.TenantShare;
import io.hcp.api.usage.TenantUsage;
import io.hcp.api.usage.TunnelUsage;
import io.hcp.micrometer.GaugeFamily.Row;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Publishes the resource usage of all tenants as Micrometer gauges. Each measurement replaces the previous values. Not
 * thread-safe.
 */
final class FleetGauges {
    private static final String TENANT = "tenant";
    private static final double NANOS = 1e9;

    private final MeterRegistry registry;
    private final Map<UsageGauge, GaugeFamily> gauges = new EnumMap<>(UsageGauge.class);

    FleetGauges(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Publishes, for each tenant, the time until its first certificate expires. The value is computed whenever the
     * gauge is read, so it keeps counting down even if the expiry dates cannot be refreshed.
     */
    void showExpiries(Map<String, Instant> expiries, InstantSource clock) {
        put(
                UsageGauge.TENANT_CERTIFICATE_EXPIRY,
                List.copyOf(expiries.entrySet()),
                tenant -> List.of(new Row(
                        Tags.of(TENANT, tenant.getKey()),
                        () -> seconds(Duration.between(clock.instant(), tenant.getValue())))));
    }

    void show(FleetUsage fleet) {
        List<TenantUsage> tenants =
                fleet.tenants().stream().map(TenantShare::usage).toList();
        components(UsageGauge.TENANT_CPU, tenants, program -> program.cpu().isPresent(), TenantUsage::cpu);
        components(
                UsageGauge.TENANT_MEMORY,
                tenants,
                program -> program.memoryBytes().isPresent(),
                (usage, component) -> usage.memoryBytes(component));
        tenants(UsageGauge.TENANT_CPU_REQUESTED, tenants, TenantUsage::requestedCpu);
        tenants(UsageGauge.TENANT_MEMORY_REQUESTED, tenants, TenantUsage::requestedMemoryBytes);
        api(tenants);
        tunnels(UsageGauge.TENANT_TUNNEL_SERVERS, tenants, TunnelUsage::servers);
        tunnels(UsageGauge.TENANT_TUNNEL_AGENTS, tenants, TunnelUsage::agents);
        tunnels(UsageGauge.TENANT_TUNNEL_DIALS_PENDING, tenants, TunnelUsage::pendingDials);
        put(UsageGauge.TENANT_NOISE, fleet.tenants(), share -> List.of(row(share.usage(), share.noise())));
        put(
                UsageGauge.TENANT_IDLE,
                fleet.tenants(),
                share -> List.of(row(share.usage(), share.activity() == Activity.IDLE ? 1 : 0)));
        put(
                UsageGauge.FLEET_TENANTS,
                List.of(Activity.values()),
                activity -> List.of(Row.of(
                        Tags.of("activity", activity.name().toLowerCase(Locale.ROOT)),
                        fleet.tenants(activity).size())));
        nodes(fleet.nodes());
    }

    /** Extracts the value for one component from a tenant's usage. */
    private interface OfComponent {
        double value(TenantUsage usage, Component component);
    }

    private void components(
            UsageGauge gauge, List<TenantUsage> tenants, Predicate<ProgramUsage> measured, OfComponent value) {
        put(
                gauge,
                tenants,
                usage -> usage.programs().stream()
                        .filter(measured)
                        .map(ProgramUsage::component)
                        .distinct()
                        .map(component -> Row.of(
                                Tags.of(TENANT, usage.tenant(), "component", component.binaryName()),
                                value.value(usage, component)))
                        .toList());
    }

    private void api(List<TenantUsage> tenants) {
        apis(UsageGauge.TENANT_API_REQUEST_RATE, tenants, ApiUsage::requestsPerSecond);
        apis(UsageGauge.TENANT_API_CLIENT_REQUEST_RATE, tenants, ApiUsage::clientRequestsPerSecond);
        apis(UsageGauge.TENANT_API_ERROR_RATE, tenants, ApiUsage::errorsPerSecond);
        apis(UsageGauge.TENANT_API_REJECTION_RATE, tenants, ApiUsage::rejectedPerSecond);
        apis(UsageGauge.TENANT_API_INFLIGHT, tenants, ApiUsage::inFlight);
        apis(UsageGauge.TENANT_API_WATCHES, tenants, ApiUsage::watches);
        put(UsageGauge.TENANT_API_LATENCY, tenants, usage -> {
            List<Row> rows = new ArrayList<>();
            usage.api()
                    .ifPresent(api -> api.latencies()
                            .forEach((verb, latency) ->
                                    rows.addAll(quantiles(Tags.of(TENANT, usage.tenant(), "verb", verb), latency))));
            return rows;
        });
        put(
                UsageGauge.TENANT_DATASTORE_LATENCY,
                tenants,
                usage -> usage.api()
                        .flatMap(ApiUsage::datastore)
                        .map(latency -> quantiles(Tags.of(TENANT, usage.tenant()), latency))
                        .orElse(List.of()));
        put(
                UsageGauge.TENANT_DATASTORE_SIZE,
                tenants,
                usage -> usage.api().stream()
                        .flatMapToLong(api -> api.datastoreBytes().stream())
                        .mapToObj(bytes -> row(usage, (double) bytes))
                        .toList());
    }

    private static List<Row> quantiles(Tags tags, Latency latency) {
        return List.of(
                Row.of(tags.and("quantile", "0.5"), seconds(latency.p50())),
                Row.of(tags.and("quantile", "0.9"), seconds(latency.p90())),
                Row.of(tags.and("quantile", "0.99"), seconds(latency.p99())));
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / NANOS;
    }

    private void nodes(List<NodeUsage> nodes) {
        put(
                UsageGauge.NODE_CPU,
                nodes,
                node -> node.cpu().stream().mapToObj(cpu -> row(node, cpu)).toList());
        put(
                UsageGauge.NODE_MEMORY,
                nodes,
                node -> node.memoryBytes().stream()
                        .mapToObj(bytes -> row(node, (double) bytes))
                        .toList());
        node(UsageGauge.NODE_CPU_ALLOCATABLE, nodes, NodeUsage::allocatableCpu);
        node(UsageGauge.NODE_MEMORY_ALLOCATABLE, nodes, NodeUsage::allocatableMemoryBytes);
        node(UsageGauge.NODE_CPU_REQUESTED, nodes, NodeUsage::requestedCpu);
        node(UsageGauge.NODE_MEMORY_REQUESTED, nodes, NodeUsage::requestedMemoryBytes);
        node(UsageGauge.NODE_TENANTS, nodes, NodeUsage::tenants);
        node(UsageGauge.NODE_PODS, nodes, NodeUsage::tenantPods);
    }

    private void tenants(UsageGauge gauge, List<TenantUsage> tenants, ToDoubleFunction<TenantUsage> value) {
        put(gauge, tenants, usage -> List.of(row(usage, value.applyAsDouble(usage))));
    }

    private void apis(UsageGauge gauge, List<TenantUsage> tenants, ToDoubleFunction<ApiUsage> value) {
        put(
                gauge,
                tenants,
                usage -> usage.api().stream()
                        .map(api -> row(usage, value.applyAsDouble(api)))
                        .toList());
    }

    private void tunnels(UsageGauge gauge, List<TenantUsage> tenants, ToDoubleFunction<TunnelUsage> value) {
        put(
                gauge,
                tenants,
                usage -> usage.tunnel().stream()
                        .map(tunnel -> row(usage, value.applyAsDouble(tunnel)))
                        .toList());
    }

    private void node(UsageGauge gauge, List<NodeUsage> nodes, ToDoubleFunction<NodeUsage> value) {
        put(gauge, nodes, node -> List.of(row(node, value.applyAsDouble(node))));
    }

    private static Row row(TenantUsage usage, double value) {
        return Row.of(Tags.of(TENANT, usage.tenant()), value);
    }

    private static Row row(NodeUsage node, double value) {
        return Row.of(Tags.of("node", node.name()), value);
    }

    private <T> void put(UsageGauge gauge, List<T> all, Function<T, List<Row>> rows) {
        gauges.computeIfAbsent(gauge, key -> new GaugeFamily(key.register(registry)))
                .show(all.stream().flatMap(one -> rows.apply(one).stream()));
    }

    void clear() {
        gauges.values().forEach(gauge -> gauge.show(Stream.empty()));
    }
}
