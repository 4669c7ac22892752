package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the status of a tenant's own object outside of operations, and tells events of what has changed. */
record ObservedStatus(TenantCache cache, UnderCluster cluster, Time time) {
    private static final Logger LOG = LoggerFactory.getLogger(ObservedStatus.class);

    /** Sets a condition, unless the status has it. Failing to do so is no reason not to go on with the tenant. */
    void set(Lease lease, Condition condition) {
        try {
            cache.resource()
                    .known()
                    .ifPresent(own -> edit(lease, own.object(), object -> {
                        StatusConditions conditions = StatusConditions.observed(object, time.instant());
                        return conditions.says(condition)
                                ? object
                                : object.with(conditions.with(condition), "status", "conditions");
                    }));
        } catch (HcpException e) {
            LOG.warn("the status of {} does not say {}: {}", cache.names().tenant(), condition, e.getMessage());
        }
    }

    /** Removes a condition if the status has it. */
    void remove(Lease lease, String type) {
        cache.resource()
                .known()
                .map(OwnObject::object)
                .filter(own -> StatusConditions.told(own, type).isPresent())
                .ifPresent(own -> edit(
                        lease,
                        own,
                        object -> object.with(
                                object.objects("status", "conditions").stream()
                                        .filter(condition -> !type.equals(condition.get("type")))
                                        .toList(),
                                "status",
                                "conditions")));
    }

    void edit(Lease lease, ClusterObject before, UnaryOperator<ClusterObject> change) {
        cache.resource().editStatus(lease, change);
        ClusterObject after = cache.resource().known().map(OwnObject::object).orElse(before);
        new Events(cluster.objects()).tell(lease, after, StatusEvents.between(before, after), time.instant());
    }
}
