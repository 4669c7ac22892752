package io.hcp.core.internal.cluster.members;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;

/** Deletes an etcd StatefulSet that has to be created again, because an apply cannot make the change. */
public final class StatefulSetRemoval {
    private StatefulSetRemoval() {}

    /** Deletes the StatefulSet and waits until it is gone. Its pods keep running. */
    public static void keepingPods(TenantWorkloads workloads, Lease lease, StatefulSetView set) {
        workloads
                .objects()
                .orphanAll(lease, Kind.STATEFUL_SET, workloads.names().labels());
        if (!workloads.objects().awaitEnd(set.object(), WorkloadWatch.LIMIT)) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    set.object() + " still exists after " + WorkloadWatch.LIMIT,
                    "check its finalizers");
        }
    }
}
