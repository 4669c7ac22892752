package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.Condition;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.CachedValue;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.ClusterStep.Downtime;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.value.EtcdQuota;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how full a tenant's dedicated etcd is, and reclaims space. The periodic health probe reads only the database
 * size, which the API server reports. etcd itself is queried during planning, and when that size is near the quota.
 */
public record EtcdSpaceMonitor(
        Time time,
        TenantResourceClient resource,
        TenantWorkloads workloads,
        ClusterJournal journal,
        EtcdConnections connections,
        CachedValue<EtcdSpaceReport> latest) {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdSpaceMonitor.class);

    /**
     * Returns whether etcd has enough space. etcd is queried only if {@code databaseBytes} is near the quota, or if the
     * tenant's status reports a shortage.
     */
    public boolean hasSpace(long databaseBytes) {
        return resource.known()
                .map(TenantResource::spec)
                .filter(spec -> reportedShortage().isPresent()
                        || (PodTopology.members(spec) > 0
                                && databaseBytes
                                        > EtcdSpace.NEARLY * quota(spec).bytes()))
                .flatMap(this::measure)
                .map(EtcdSpaceReport::hasEnoughSpace)
                .orElse(true);
    }

    private static Quantity quota(TenantControlPlane spec) {
        return EtcdQuota.of(spec.dataStore().etcd());
    }

    private Optional<String> reportedShortage() {
        return resource.condition(Condition.DATASTORE_HAS_SPACE)
                .filter(condition -> condition.status() == Condition.Status.FALSE)
                .map(Condition::reason);
    }
    /** Asks etcd how full it is. Returns the previous report if etcd does not answer. */
    public Optional<EtcdSpaceReport> measure(TenantControlPlane spec) {
        if (resource.known().filter(TenantResource::isBootstrapped).isPresent() && PodTopology.members(spec) > 0) {
            try {
                List<PodView> members = workloads.readyMembers();
                EtcdSpace space = connections
                        .members()
                        .query(members, (etcd, endpoints) -> EtcdSpace.of(etcd, endpoints, quota(spec)));
                latest.set(Optional.of(new EtcdSpaceReport(
                        space,
                        reportedShortage(),
                        members.size() == PodTopology.members(spec),
                        latest.get().map(EtcdSpaceReport::relievedAt).orElse(-1L))));
            } catch (HcpException e) {
                LOG.debug("the etcd of tenant {} does not report its size", spec.name(), e);
            }
        }
        return latest.get();
    }
    /**
     * Returns the step that compacts and defragments the etcd members if that can free space. The step also updates the
     * condition about etcd's space.
     */
    ClusterStep reclaim() {
        return ClusterStep.of(StepTitles.RECLAIM_SPACE, Duration.ofSeconds(5), context -> {
                    Quantity quota = quota(context.spec());
                    Optional<EtcdSpaceReport> due = latest.get().filter(EtcdSpaceReport::isDue);
                    if (due.isEmpty()) {
                        return "etcd has enough space now";
                    }
                    EtcdSpaceReport report = due.get().isToBeRelieved()
                            ? due.get()
                                    .relieved(connections
                                            .holding(context.lease())
                                            .members()
                                            .withAllMembers(
                                                    (etcd, members) -> EtcdSpace.relieve(etcd, members, quota, time)))
                            : due.get();
                    latest.set(Optional.of(report.asReported()));
                    journal.report(report.condition());
                    return report.condition().message();
                })
                .with(Downtime.MEMBERS_IN_TURN);
    }
}
