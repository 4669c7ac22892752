package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plans and executes the changes of a DataStore's etcd, while the DataStore's Lease is held. */
record StoreEtcdRun(StoreEtcdSteps steps, boolean hasTenants) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreEtcdRun.class);

    /** Executes each step at most once, and plans again after it, because a member may have failed or recovered meanwhile. */
    void converge() {
        Set<String> done = new HashSet<>();
        StoreEtcdPlan plan = plan();
        for (Optional<StoreStep> next = plan.firstExcept(done); next.isPresent(); next = plan.firstExcept(done)) {
            String result = next.get().action().apply(steps);
            LOG.info("datastore {}: {}", steps.context().status().store(), result);
            done.add(next.get().id());
            plan = plan();
        }
        plan.requireUnblocked();
        steps.finish();
    }

    private StoreEtcdPlan plan() {
        StoreMembers context = steps.context();
        ObservedStoreEtcd observed =
                ObservedStoreEtcd.read(steps.growth(), context.status().read(), context.state(), context.statefulSet());
        return new StoreEtcdPlanner(
                        context.workloads().names(), context.rendered().spec(), hasTenants, observed)
                .plan(context.supporting().outdated().stream()
                        .map(ClusterObject::id)
                        .toList());
    }

    /** Replaces etcd with a new one, and lets {@code fill} write to it before tenants can connect. */
    void restore(String id, Consumer<EtcdClient> fill) {
        StoreMembers context = steps.context();
        steps.applyObjects();
        EmptyStore.requireRemovable(context.workloads(), context.lease());
        context.record(state -> state.with(EtcdState.Phase.RESTORING));
        steps.empty().start(fill, state -> state.restoredBy(id));
        steps.openToTenants(context.members());
        if (context.workloads().readyMembers().size() == context.members()) {
            convergeOrWarn();
        }
    }

    /** A restore that was reported as failed would be repeated, which discards the writes since then. */
    private void convergeOrWarn() {
        try {
            converge();
        } catch (HcpException e) {
            LOG.warn(
                    "datastore {} is restored, but needs a repair: {}",
                    steps.context().status().store(),
                    e.getMessage());
        }
    }
}
