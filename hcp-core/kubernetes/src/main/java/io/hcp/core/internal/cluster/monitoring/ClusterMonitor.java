package io.hcp.core.internal.cluster.monitoring;

import io.hcp.api.TenantSummary;
import io.hcp.api.monitoring.DataStoreState;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.FleetState;
import io.hcp.api.monitoring.TenantState;
import io.hcp.api.monitoring.TenantState.PodCount;
import io.hcp.core.internal.cluster.client.ClusterDirectory;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.snapshot.Schedules;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.time.Time;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the state of a namespace's tenants and datastores from watch events. Counts of pods come from the workloads,
 * so they are right even while no process writes a tenant's status. Thread-safe.
 */
public final class ClusterMonitor implements FleetMonitor, Watcher {
    private static final Set<Kind> KINDS = Set.of(
            Kind.TENANT, Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.SNAPSHOT, Kind.SNAPSHOT_SCHEDULE, Kind.DATA_STORE);

    private final UnderCluster cluster;
    private final Time time;
    private final Schedules schedules;
    private final Map<String, Tenant> tenants = new ConcurrentSkipListMap<>();
    private final Map<String, PodCount> replicas = new ConcurrentHashMap<>();
    private final Map<String, PodCount> members = new ConcurrentHashMap<>();
    private final Map<String, Snapshot> snapshots = new ConcurrentHashMap<>();
    private final Map<String, DataStoreState> stores = new ConcurrentSkipListMap<>();
    private volatile UnderCluster.Following following = () -> {};

    private record Tenant(String id, TenantSummary summary, boolean hasOwnEtcd) {}

    /** A tenant is identified by name and id, because a later tenant may get the same name. */
    private record Snapshot(List<String> tenant, Instant takenAt) {}

    private ClusterMonitor(UnderCluster cluster, Time time) {
        this.cluster = cluster;
        this.time = time;
        this.schedules = new Schedules(cluster.serverTime(time.instant()));
    }

    public static ClusterMonitor start(UnderCluster cluster, Time time) {
        ClusterMonitor monitor = new ClusterMonitor(cluster, time);
        monitor.following = cluster.follow(KINDS, monitor);
        return monitor;
    }

    @Override
    public void seen(ClusterObject object) {
        Kind kind = object.kind();
        if (kind.equals(Kind.DEPLOYMENT) || kind.equals(Kind.STATEFUL_SET)) {
            PodCount count = new PodCount(
                    (int) object.number("spec", "replicas"), (int) object.number("status", "readyReplicas"));
            tenantOf(object).ifPresent(tenant -> counts(kind).put(tenant, count));
            return;
        }
        if (kind.equals(Kind.DATA_STORE)) {
            stores.put(
                    object.name(),
                    new DataStoreState(
                            object.name(),
                            (int) object.number("status", "tenants"),
                            new StatusView(object).conditions()));
            return;
        }
        schedules.seen(object);
        if (kind.equals(Kind.TENANT)) {
            tenants.put(
                    object.name(),
                    new Tenant(
                            AssignedFields.tenantId(object).orElse(""),
                            ClusterDirectory.summary(object),
                            DataLocation.hasOwnEtcd(object)));
        } else if (kind.equals(Kind.SNAPSHOT)) {
            List<String> tenant = List.of(
                    new Request(object).tenant(),
                    object.text("status", "tenantId").orElse(""));
            object.instant("status", "takenAt")
                    .ifPresent(takenAt -> snapshots.put(object.name(), new Snapshot(tenant, takenAt)));
        }
    }

    /** Returns the tenant whose control plane or etcd this workload runs. Its other Deployments have other names. */
    private static Optional<String> tenantOf(ClusterObject workload) {
        return workload.label(ObjectMetadata.TENANT_LABEL)
                .filter(tenant -> workload.kind().equals(Kind.STATEFUL_SET) || tenant.equals(workload.name()));
    }

    private Map<String, PodCount> counts(Kind workload) {
        return workload.equals(Kind.DEPLOYMENT) ? replicas : members;
    }

    @Override
    public void gone(ClusterObject object) {
        Kind kind = object.kind();
        schedules.gone(object);
        if (kind.equals(Kind.TENANT)) {
            Stream.of(tenants, replicas, members).forEach(known -> known.remove(object.name()));
        } else if (kind.equals(Kind.SNAPSHOT)) {
            snapshots.remove(object.name());
        } else if (kind.equals(Kind.DATA_STORE)) {
            stores.remove(object.name());
        } else if (!kind.equals(Kind.SNAPSHOT_SCHEDULE)) {
            tenantOf(object)
                    .ifPresent(tenant -> counts(kind)
                            .computeIfPresent(
                                    tenant,
                                    (name, last) ->
                                            tenants.containsKey(name) ? new PodCount(last.desired(), 0) : null));
        }
    }

    @Override
    public FleetState state() {
        Map<String, Boolean> overdue = schedules.overdueByTenant(cluster.serverTime(time.instant()));
        Map<List<String>, Instant> newest = snapshots.values().stream()
                .collect(Collectors.toMap(
                        Snapshot::tenant, Snapshot::takenAt, BinaryOperator.maxBy(Comparator.naturalOrder())));
        return new FleetState(
                tenants.values().stream()
                        .map(tenant -> {
                            String name = tenant.summary().name();
                            boolean isAsleep = tenant.summary().hibernated();
                            return new TenantState(
                                    tenant.summary(),
                                    isAsleep
                                            ? new PodCount(0, 0)
                                            : replicas.getOrDefault(
                                                    name,
                                                    TenantState.of(tenant.summary())
                                                            .replicas()),
                                    Optional.ofNullable(members.get(name))
                                            .filter(any -> tenant.hasOwnEtcd() && !isAsleep),
                                    Optional.ofNullable(newest.get(List.of(name, tenant.id()))),
                                    Optional.ofNullable(overdue.get(name)));
                        })
                        .toList(),
                List.copyOf(stores.values()));
    }

    @Override
    public void close() {
        following.close();
    }
}
