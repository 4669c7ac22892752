package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.AdmittedDrift;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import java.util.List;
import java.util.Optional;

/**
 * The state of a DataStore's etcd, compared with its spec.
 *
 * @param members the members' StatefulSet, if it exists
 * @param growth the volumes that are smaller than the spec says
 * @param drift the fields of the StatefulSet that applying it would change
 */
record ObservedStoreEtcd(
        EtcdState state,
        Optional<ObservedMembers> members,
        List<PodView> pods,
        VolumeClaims volumes,
        VolumeGrowth.Work growth,
        List<String> drift) {

    /**
     * Reads the workloads. Changes nothing, and sends dry runs only for what differs from the spec.
     *
     * @param store the DataStore
     * @param desired the rendered StatefulSet
     */
    static ObservedStoreEtcd read(VolumeGrowth growth, ClusterObject store, EtcdState state, ClusterObject desired) {
        TenantWorkloads workloads = growth.workloads();
        Optional<StatefulSetView> set = workloads.etcd();
        List<ClusterObject> claims = workloads.claims();
        return new ObservedStoreEtcd(
                state,
                set.map(ObservedMembers::new),
                workloads.members(),
                VolumeClaims.of(claims, store.texts("status", "volumes"))
                        .choosing(store.annotation(TenantResource.RECOVER_FROM)),
                growth.observe(new StatefulSetView(desired).volumeSize().orElseThrow(), set, claims),
                set.map(live -> new AdmittedDrift(workloads.objects()).between(desired, live.object()))
                        .orElse(List.of()));
    }

    /** Returns whether a pod or the StatefulSet has the temporary first-start template, which refuses tenants. */
    boolean isClosed() {
        return pods.stream().anyMatch(ObservedMembers::isSeeded)
                || members.filter(ObservedMembers::isSeeded).isPresent();
    }

    boolean hasQuorum() {
        return members.filter(found -> found.set().hasQuorum() && found.set().replicas() > 0)
                .isPresent();
    }

    /** Returns whether a member runs with other settings than the spec has. */
    boolean isOutdated() {
        return Drift.isRoll(drift)
                || members.filter(found -> !found.set().stale(pods).isEmpty()).isPresent();
    }

    /** Returns whether no volume can have data that tenants wrote. */
    boolean hasNoData() {
        return volumes.isEmpty()
                || volumes.areAllReplaced()
                || (volumes.recorded().isEmpty() && haveAllVolumesBeenSeeded());
    }

    /** The template alone proves nothing, since it may come from a backup. Its pods start only on empty volumes. */
    private boolean haveAllVolumesBeenSeeded() {
        return pods.stream()
                        .filter(pod -> ObservedMembers.isSeeded(pod) && pod.isReady())
                        .count()
                == volumes.uids().size();
    }
}
