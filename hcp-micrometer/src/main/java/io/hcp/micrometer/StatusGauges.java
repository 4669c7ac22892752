package io.hcp.micrometer;

import io.hcp.api.Condition;
import io.hcp.api.monitoring.DataStoreState;
import io.hcp.api.monitoring.FleetState;
import io.hcp.api.monitoring.TenantState;
import io.hcp.api.monitoring.TenantState.PodCount;
import io.hcp.micrometer.GaugeFamily.Row;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The gauges for the state of tenants and datastores. {@code docs/reference/metrics.md} is generated from them. */
final class StatusGauges {
    private final MeterRegistry registry;
    private final InstantSource clock;
    private final Map<GaugeFamily, Function<FleetState, Stream<Row>>> families = new LinkedHashMap<>();

    StatusGauges(MeterRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
        addStatus();
        addPods();
        addSnapshots();
        addDataStores();
    }

    private void addStatus() {
        perTenant("hcp.tenant.ready", "1 if the tenant serves requests, otherwise 0", tenant -> flag(tenant.ready()));
        perTenant(
                "hcp.tenant.hibernated",
                "1 if the tenant hibernates, otherwise 0",
                tenant -> flag(tenant.summary().hibernated()));
        perTenant(
                "hcp.tenant.phase",
                "1 for the phase of the tenant",
                tenant -> label("phase", capitalized(tenant.summary().phase())));
        perTenant(
                "hcp.tenant.condition",
                "1 for each condition of the tenant",
                tenant -> conditions(tenant.summary().conditions()));
        perTenant(
                "hcp.tenant.version",
                "1 for the Kubernetes version that all replicas run; absent until the first start",
                tenant -> tenant.summary().version().stream().flatMap(version -> label("version", version.toString())));
        perTenant(
                "hcp.tenant.rotation.stage",
                "1 for the stage of the last key rotation",
                tenant -> tenant.summary().condition(Condition.KEYS_ROTATED).stream()
                        .flatMap(rotated -> label("stage", rotated.reason())));
    }

    private void addPods() {
        perTenant(
                "hcp.tenant.replicas",
                "Desired replicas of the control plane",
                tenant -> number(tenant.replicas().desired()));
        perTenant(
                "hcp.tenant.replicas.ready",
                "Ready replicas of the control plane",
                tenant -> number(tenant.replicas().ready()));
        perTenant(
                "hcp.tenant.etcd.members",
                "Desired members of the tenant's own etcd",
                tenant -> tenant.etcdMembers().stream().map(PodCount::desired).flatMap(StatusGauges::number));
        perTenant(
                "hcp.tenant.etcd.members.ready",
                "Ready members of the tenant's own etcd",
                tenant -> tenant.etcdMembers().stream().map(PodCount::ready).flatMap(StatusGauges::number));
    }

    private void addSnapshots() {
        perTenant(
                MultiGauge.builder("hcp.tenant.snapshot.age")
                        .baseUnit("seconds")
                        .description("Time since the latest TenantSnapshot was taken"),
                tenant -> tenant.lastSnapshot().stream()
                        .map(takenAt -> new Row(Tags.empty(), () -> (double)
                                Duration.between(takenAt, clock.instant()).toSeconds())));
        perTenant(
                "hcp.tenant.snapshot.overdue",
                "1 if a schedule has had no snapshot for one and a half intervals; absent without a schedule",
                tenant -> tenant.snapshotOverdue().stream().flatMap(StatusGauges::flag));
    }

    private void addDataStores() {
        perStore(
                "hcp.datastore.ready", "1 if tenants can use the datastore, otherwise 0", store -> flag(store.ready()));
        perStore(
                "hcp.datastore.condition",
                "1 for each condition of the datastore",
                store -> conditions(store.conditions()));
        perStore("hcp.datastore.tenants", "Tenants that have data in the datastore", store -> number(store.tenants()));
    }

    private void perTenant(String name, String description, Function<TenantState, Stream<Row>> rows) {
        perTenant(MultiGauge.builder(name).description(description), rows);
    }

    private void perTenant(MultiGauge.Builder gauge, Function<TenantState, Stream<Row>> rows) {
        families.put(
                new GaugeFamily(gauge.register(registry)),
                fleet -> fleet.tenants().stream()
                        .flatMap(tenant -> tagged(
                                rows.apply(tenant),
                                Tags.of("tenant", tenant.summary().name()))));
    }

    private void perStore(String name, String description, Function<DataStoreState, Stream<Row>> rows) {
        families.put(
                new GaugeFamily(
                        MultiGauge.builder(name).description(description).register(registry)),
                fleet -> fleet.dataStores().stream()
                        .flatMap(store -> tagged(rows.apply(store), Tags.of("datastore", store.name()))));
    }

    private static Stream<Row> tagged(Stream<Row> rows, Tags owner) {
        return rows.map(row -> new Row(row.tags().and(owner), row.value()));
    }

    private static Stream<Row> number(int value) {
        return Stream.of(Row.of(Tags.empty(), value));
    }

    private static Stream<Row> flag(boolean value) {
        return number(value ? 1 : 0);
    }

    private static Stream<Row> label(String key, String value) {
        return Stream.of(Row.of(Tags.of(key, value), 1));
    }

    private static Stream<Row> conditions(List<Condition> conditions) {
        return conditions.stream()
                .map(condition -> Row.of(
                        Tags.of(
                                "type",
                                condition.type(),
                                "status",
                                capitalized(condition.status()),
                                "reason",
                                condition.reason()),
                        1));
    }

    /** Returns a constant as the custom resources spell it. */
    private static String capitalized(Enum<?> constant) {
        return constant.name().charAt(0) + constant.name().substring(1).toLowerCase(Locale.ROOT);
    }

    void show(FleetState fleet) {
        families.forEach((family, rows) -> family.show(rows.apply(fleet)));
    }
}
