package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the status of a tenant. No other class does so. {@link ClusterJournal} uses this class for the progress of
 * operations, and other classes call it directly for changes that must be stored at once.
 */
public record StatusWriter(TenantResourceClient resource, Events events, Time time) {
    private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);

    /**
     * Sets a condition in the status, unless an identical condition is already there. A failure is logged, not thrown.
     */
    public void setCondition(Lease lease, Condition condition) {
        try {
            editWithEvents(lease, object -> {
                StatusConditions conditions = StatusConditions.observed(object, time.instant());
                return conditions.contains(condition)
                        ? object
                        : object.with(conditions.with(condition), "status", "conditions");
            });
        } catch (HcpException e) {
            LOG.warn(
                    "cannot update the status of tenant {} with condition {}: {}",
                    lease.tenant(),
                    condition,
                    e.getMessage());
        }
    }

    /** Publishes a warning event for the tenant. */
    public void warn(Lease lease, String reason, String message) {
        resource.known()
                .ifPresent(tenant -> events.publish(
                        lease,
                        tenant.object(),
                        List.of(new StatusEvents.StatusEvent(true, reason, message)),
                        time.instant()));
    }

    public void removeCondition(Lease lease, String type) {
        if (resource.condition(type).isPresent()) {
            editWithEvents(
                    lease,
                    object -> object.with(
                            object.objects("status", "conditions").stream()
                                    .filter(condition -> !type.equals(condition.get("type")))
                                    .toList(),
                            "status",
                            "conditions"));
        }
    }

    public void setCertificates(Lease lease, StatusFacts.Certificates certificates) {
        editWithEvents(lease, object -> StatusText.withCertificates(object, certificates, time.instant()));
    }
    /** Adds these uids to the status's list of PersistentVolumeClaims that hold the tenant's data. */
    public void addVolumes(Lease lease, List<String> uids) {
        write(lease, object -> TenantResource.withVolumes(object, uids));
    }
    /** Adds the uids of these PersistentVolumeClaims to the list in the status. Their etcd members must be ready. */
    public void addProvenVolumes(Lease lease, List<ClusterObject> claims) {
        resource.setProvenClaims(claims);
        write(lease, resource::withProvenClaims);
    }
    /** Replaces the list of PersistentVolumeClaim uids in the status with the uids of {@code claims}. */
    public void replaceVolumes(Lease lease, List<ClusterObject> claims) {
        resource.setProvenClaims(claims);
        write(lease, object -> resource.withProvenClaims(TenantResource.withoutVolumes(object)));
    }

    /** Corrects the number of ready replicas that a rollout has written. A failed write is only logged. */
    public void setReadyReplicas(Lease lease, long ready) {
        try {
            if (resource.status()
                    .flatMap(StatusView::readyReplicas)
                    .filter(count -> count != ready)
                    .isPresent()) {
                write(lease, object -> object.with(ready, "status", "readyReplicas"));
            }
        } catch (HcpException e) {
            LOG.warn("cannot update the ready replicas of tenant {}: {}", lease.tenant(), e.getMessage());
        }
    }

    private void editWithEvents(Lease lease, UnaryOperator<ClusterObject> change) {
        resource.known().map(TenantResource::object).ifPresent(before -> {
            write(lease, change);
            publishEvents(
                    lease, before, resource.known().map(TenantResource::object).orElse(before));
        });
    }

    void write(Lease lease, UnaryOperator<ClusterObject> change) {
        resource.editStatus(lease, change);
    }
    /** Publishes an event for each condition that has changed. */
    void publishEvents(Lease lease, ClusterObject before, ClusterObject after) {
        events.publish(lease, after, StatusEvents.between(before, after), time.instant());
    }
}
