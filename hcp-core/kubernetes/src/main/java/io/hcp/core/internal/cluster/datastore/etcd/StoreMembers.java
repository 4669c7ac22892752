package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.members.MemberContext;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.render.SharedEtcdObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.AppliedObjects;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.MemberCertificates;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.Credential;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Writes the objects of a DataStore's etcd, while the DataStore's Lease is held. */
record StoreMembers(TenantWorkloads workloads, StoreStatus status, SharedEtcdObjects rendered, Applied applied)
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
        return rendered.spec().etcd().members();
    }

    @Override
    public EtcdObjects etcd(int members) {
        return rendered.open(members);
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

    /** Applies all objects except the StatefulSet, and renews the members' certificates that are due. */
    void applySupporting(MemberCertificates certificates) {
        rendered.supporting().forEach(this::apply);
        TenantNames names = workloads.names();
        String authority = certificates.authority().credential().certificatePem();
        for (int member = 0; member < members(); member++) {
            String name = names.member(member);
            Credential certificate = workloads
                    .objects()
                    .get(Kind.SECRET, name)
                    .flatMap(secret ->
                            certificates.current(SharedEtcdObjects.certificate(secret), SharedEtcdObjects.key(secret)))
                    .orElseGet(() -> certificates.issue(PodTopology.host(names.etcd(), name)));
            apply(rendered.memberFiles(member, authority, certificate));
        }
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

    void record(UnaryOperator<EtcdState> change) {
        ClusterObjects objects = workloads.objects();
        ConflictRetry.run(() -> {
            EtcdState found = new EtcdState(objects.get(Kind.SECRET, StoreServer.membersAuthority(status.store()))
                    .orElseThrow());
            EtcdState changed = change.apply(found);
            return changed.equals(found) ? found.secret() : objects.replace(lease(), changed.secret());
        });
    }
}
