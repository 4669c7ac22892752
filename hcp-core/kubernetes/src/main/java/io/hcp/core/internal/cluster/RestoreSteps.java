package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Brings the data of one tenant back. A restore that was interrupted begins with another one, which clears what is half done. */
final class RestoreSteps {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final TenantCache cache;
    private final UnderCluster cluster;
    private final Time time;
    private final Lease lease;
    private final ApprovedSpec approved;
    private final PlannedWork planned;
    private final Restoration restoration;

    RestoreSteps(
            TenantCache cache,
            UnderCluster cluster,
            Time time,
            Lease lease,
            ApprovedSpec approved,
            PlannedWork planned) {
        this.cache = cache;
        this.cluster = cluster;
        this.time = time;
        this.lease = lease;
        this.approved = approved;
        this.planned = planned;
        this.restoration = Restoration.of(planned.snapshot().orElseThrow());
    }

    String verify() {
        return restoration.verify();
    }

    /** From the first record on, one that is restored says so. */
    String record(Credentials credentials) {
        TenantControlPlane wanted = approved.wanted();
        boolean isNew = planned.from().isEmpty();
        TenantRecord fresh = TenantRecord.planned(wanted, planned.from());
        if (cache.secrets().isRotated()) {
            credentials.takeOverKeys(
                    encryption().storedKeys(), restoration.head().secrets());
        }
        if (cache.resource().present().isEmpty()) {
            cache.create(lease, begun(fresh, isNew));
        } else {
            cache.resource().edit(lease, object -> {
                OwnObject found = new OwnObject(object);
                if (!found.spec().equals(planned.from().map(TenantRecord::spec).orElse(wanted))) {
                    throw approved.changed();
                }
                return OwnObject.with(
                        object,
                        begun(
                                isNew
                                        ? fresh
                                        : found.record(cache.clusterAuthority()).withSpec(wanted),
                                isNew));
            });
        }
        cache.stores().tenants().enter(lease, wanted);
        return "restoring " + restoration.head().id();
    }

    /** Keys that were withdrawn since the snapshot read its objects, until the next rotation. */
    private TenantRecord begun(TenantRecord next, boolean isNew) {
        TenantRecord begun = restoration.begun(next, isNew);
        return begun.withEncryption(begun.encryption().reading(encryption()));
    }

    private EncryptionState encryption() {
        return restoration.head().tenant().encryption();
    }

    String takeOver(Credentials credentials) {
        return credentials.takeOver(approved.spec(), restoration.secrets(approved.spec(), time.clock()));
    }

    /** Members that begin anew begin above all revisions that clients know, whatever became of those before. */
    String clear(Removal removal) {
        String unused = removal.stopDatastore(false, true);
        List<ClusterObject> claims = cache.claims();
        if (cache.resource().require().record().restoring().isEmpty()) {
            throw approved.changed(); // they may be those of another tenant by now
        }
        claims.forEach(claim -> cache.delete(lease, claim));
        for (ClusterObject claim : claims) {
            if (!cluster.objects().awaitEnd(claim, LIMIT)) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        claim + " is still there after " + LIMIT,
                        "see what keeps it, then restore again");
            }
        }
        cache.resource().found(List.of());
        cache.resource().editStatus(lease, OwnObject::withoutVolumes);
        return "no volume is left";
    }

    /**
     * Starts members whose revisions begin higher up, and exchanges them for such as can be started again. All have to begin
     * at the same revision, so that the StatefulSet is not changed once it is there.
     */
    String seed(TenantObjects objects, DesiredObjects desired, ServerSideApply applying) {
        ClusterObject normal = desired.statefulSet().orElseThrow();
        ClusterObject seed = ObjectRenderer.drawn(objects.etcd().seed());
        if (cluster.objects().get(normal.kind(), normal.name()).isEmpty()) {
            long first = restoration.unseenRevision(cluster.serverTime(time.instant()));
            applying.apply(seed);
            desired.datastore().stream()
                    .filter(object -> !object.equals(normal))
                    .forEach(applying::apply);
            applying.apply(ObjectRenderer.drawn(objects.etcd().seeded(first)));
        }
        new Rollout(cache, cluster, time)
                .awaitWorkload(
                        normal, Optional.of(normal), Rollout::areMembersReady, time.nanoTime() + LIMIT.toNanos());
        applying.apply(normal);
        String members = new DatastoreRoll(cache, cluster, time, lease).run("started", desired);
        cache.live(seed.id()).ifPresent(found -> cache.delete(lease, found));
        return members;
    }

    String restore() {
        TenantControlPlane tenant = approved.spec();
        String evidence = new TenantEtcd(cache, cluster, time, lease)
                .keys(
                        tenant,
                        keys -> restoration
                                .source()
                                .read(snapshot -> keys.replace(snapshot, cluster.serverTime(time.instant()))));
        cache.resource()
                .edit(
                        lease,
                        object -> new OwnObject(object)
                                .restored(cluster.serverTime(time.instant()))
                                .with("true", "metadata", "annotations", OwnObject.UNCHECKED_CREDENTIALS));
        return evidence;
    }
}
