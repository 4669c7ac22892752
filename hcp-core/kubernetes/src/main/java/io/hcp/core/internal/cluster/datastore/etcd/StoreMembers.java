package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.members.MemberContext;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.render.SharedEtcdObjects;
import io.hcp.core.internal.cluster.state.AppliedObjects;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.Lease;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Writes the objects of a DataStore's etcd, while the DataStore's Lease is held. */
record StoreMembers(TenantWorkloads workloads, StoreStatus status, SupportingObjects supporting, Applied applied)
        implements MemberContext {
    /** The objects that one run has applied. Not thread-safe. */
    static final class Applied implements AppliedObjects {
        private final Map<String, ClusterObject> byId = new HashMap<>();

        @Override
        public Optional<ClusterObject> get(String id) {
            return lastApplied(id);
        }

        @Override
        public Optional<ClusterObject> lastApplied(String id) {
            return Optional.ofNullable(byId.get(id));
        }

        @Override
        public void forgetApplied() {
            byId.clear();
        }
    }

    @Override
    public Lease lease() {
        return status.lease();
    }

    @Override
    public int members() {
        return rendered().spec().etcd().members();
    }

    @Override
    public EtcdObjects etcd(int members) {
        return rendered().open(members);
    }

    @Override
    public ClusterObject statefulSet() {
        return Models.tree(etcd(members()).statefulSet());
    }

    @Override
    public void apply(ClusterObject fields) {
        ClusterObjects objects = workloads.objects();
        ClusterObject stored = ConflictRetry.run(() -> {
            Optional<ClusterObject> live = objects.get(fields.kind(), fields.name());
            return live.filter(
                            found -> Drift.between(fields.tree(), found.tree()).isEmpty())
                    .orElseGet(() -> objects.apply(
                            lease(),
                            live.map(found -> StatefulSetView.keepingVolumeSize(fields, found))
                                    .orElse(fields)
                                    .with(live.flatMap(ClusterObject::uid).orElse(null), "metadata", "uid")));
        });
        applied.byId.put(stored.id(), stored);
    }

    SharedEtcdObjects rendered() {
        return supporting.rendered();
    }

    @Override
    public List<String> recordedVolumes() {
        return status.volumes();
    }

    @Override
    public void replaceVolumes(List<ClusterObject> claims) {
        status.replaceVolumes(claims);
    }

    /**
     * Records the volumes of the ready members, and keeps the other recorded ones. If a backup has dropped the record,
     * this waits until all members are ready, because an unrecorded volume counts as empty.
     */
    void recordVolumes() {
        List<String> recorded = recordedVolumes();
        Set<String> ready = workloads.readyClaims();
        List<ClusterObject> claims = workloads.claims();
        List<ClusterObject> proven = claims.stream()
                .filter(claim -> ready.contains(claim.name())
                        || recorded.contains(claim.uid().orElse("")))
                .toList();
        if (!proven.isEmpty() && (proven.size() == claims.size() || !recorded.isEmpty())) {
            replaceVolumes(proven);
        }
    }

    EtcdState state() {
        return new EtcdState(workloads
                .objects()
                .get(Kind.SECRET, StoreServer.membersAuthority(status.store()))
                .orElseThrow());
    }

    void record(UnaryOperator<EtcdState> change) {
        ClusterObjects objects = workloads.objects();
        ConflictRetry.run(() -> {
            EtcdState found = state();
            EtcdState changed = change.apply(found);
            return changed.equals(found) ? found.secret() : objects.replace(lease(), changed.secret());
        });
    }
}
