package io.hcp.core.internal.cluster.datastore.cnpg;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.CloudNativePg;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.ArchiveChecksums;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.ArchiveHistory;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.DatabaseDefaults;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.DatabaseObjects;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.TcpKeepalive;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes the objects that CloudNativePG reconciles. Each PostgreSQL cluster has a label with the UID of
 * the DataStore that it was created for. Earlier library versions used an owner reference instead. A recreated
 * DataStore reuses the existing PostgreSQL cluster of the same name.
 */
public record DatabaseLifecycle(UnderCluster cluster, Time time) {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseLifecycle.class);
    private static final String[] OWNERS = {"metadata", "ownerReferences"};

    /**
     * Returns the desired objects for a DataStore's cluster.
     *
     * @throws HcpException with kind {@code BLOCKED} if a cluster of that name exists and was not created for a
     *     DataStore
     */
    public DatabaseObjects objects(ClusterObject store, CloudNativePg desired) {
        Optional<ClusterObject> live = cluster.objects().get(Kind.DATABASE_CLUSTER, store.name());
        String uid = live.map(found -> madeFor(found).orElseThrow(() -> {
                    return new HcpException(
                            ErrorKind.BLOCKED,
                            found + " exists and does not belong to this datastore",
                            "give the datastore another name; or keep that cluster, and set its address in"
                                    + " spec.postgresql.server");
                }))
                .orElseGet(() -> store.uid().orElseThrow());
        return new DatabaseObjects(
                store.namespace(),
                store.name(),
                uid,
                DatabaseDefaults.complete(desired, live),
                ArchiveHistory.of(live),
                ArchiveChecksums.of(live));
    }

    private static Optional<String> madeFor(ClusterObject found) {
        return found.label(DatabaseObjects.STORE_UID)
                .or(() -> found.objects(OWNERS).stream()
                        .filter(owner -> Kind.DATA_STORE.name().equals(owner.get("kind"))
                                && found.name().equals(owner.get("name")))
                        .map(owner -> String.valueOf(owner.get("uid")))
                        .findFirst());
    }

    /** Creates or updates all objects, and removes the owner references that earlier library versions set. */
    void apply(Lease lease, DatabaseObjects objects) {
        apply(lease, objects, objects.cluster());
    }

    /**
     * Removes the owner reference from a PostgreSQL cluster that an earlier library version created. All objects are
     * applied again, but only the metadata of the Cluster object changes.
     */
    public void detach(Lease lease, DatabaseObjects objects) {
        cluster.objects()
                .get(Kind.DATABASE_CLUSTER, objects.store())
                .ifPresent(live -> apply(lease, objects, DatabaseDefaults.withSettingsOf(live, objects.cluster())));
    }

    private void apply(Lease lease, DatabaseObjects objects, ClusterObject desired) {
        ClusterObject authority = cluster.objects()
                .get(Kind.SECRET, objects.authorityName())
                .orElseGet(() ->
                        cluster.objects().create(lease, objects.authority(new IssuingClock(cluster, time).require())));
        if (!isIndependent(authority)) {
            cluster.objects()
                    .replace(
                            lease,
                            authority
                                    .with(null, OWNERS)
                                    .with(objects.storeUid(), "metadata", "labels", DatabaseObjects.STORE_UID));
        }
        Optional<ClusterObject> live = cluster.objects().get(Kind.DATABASE_CLUSTER, objects.store());
        // Apply the ObjectStore before the Cluster. If the Barman Cloud plugin is not installed, this call fails while
        // the running cluster still has its working archive settings.
        live.ifPresent(found -> applyObjectStore(lease, objects, found));
        ClusterObject stored = apply(lease, TcpKeepalive.configure(desired, live));
        applyObjectStore(lease, objects, stored);
        objects.schedule(stored).ifPresent(schedule -> apply(lease, schedule));
    }

    private void applyObjectStore(Lease lease, DatabaseObjects objects, ClusterObject owner) {
        try {
            objects.objectStore(owner).ifPresent(fields -> apply(lease, fields));
        } catch (HcpException e) {
            if (e.retryable()) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the Barman Cloud plugin cannot be configured: " + e.getMessage(),
                    "install the plugin and the RBAC roles of this hcp version, or unset spec.cloudNativePg.backup.plugin",
                    e);
        }
    }

    private static boolean isIndependent(ClusterObject made) {
        return made.objects(OWNERS).isEmpty()
                && made.label(DatabaseObjects.STORE_UID).isPresent();
    }

    @CanIgnoreReturnValue
    private ClusterObject apply(Lease lease, ClusterObject desired) {
        Optional<String> uid =
                cluster.objects().get(desired.kind(), desired.name()).flatMap(ClusterObject::uid);
        return cluster.objects()
                .apply(
                        lease,
                        uid.map(known -> desired.with(known, "metadata", "uid")).orElse(desired));
    }

    /**
     * Returns whether the garbage collector would delete the PostgreSQL cluster together with its DataStore. This is
     * the case for clusters that earlier library versions created.
     */
    public boolean isDependent(String store) {
        return cluster.objects()
                .get(Kind.DATABASE_CLUSTER, store)
                .filter(found -> madeFor(found).isPresent() && !isIndependent(found))
                .isPresent();
    }

    /**
     * Deletes everything that was created for a DataStore. A PostgreSQL cluster that was created for an earlier
     * DataStore of the same name is kept. It may hold data of deleted tenants that the current DataStore knows nothing
     * about.
     */
    public void delete(Lease lease, ClusterObject store) {
        String name = store.name();
        String uid = store.uid().orElseThrow();
        cluster.objects().deleteAll(lease, Kind.DATABASE_CLUSTER, Map.of(DatabaseObjects.PAST_OF, name));
        cluster.objects().deleteAll(lease, Kind.DATABASE_CLUSTER, Map.of(DatabaseObjects.STORE_UID, uid));
        boolean older = cluster.objects()
                .get(Kind.DATABASE_CLUSTER, name)
                .filter(found -> !found.isDeleting() && madeFor(found).isPresent())
                .isPresent();
        if (older) {
            LOG.warn(
                    "PostgreSQL cluster {} and its data are kept because it is older than the deleted {}."
                            + " Apply the datastore again to use it",
                    name,
                    store);
        } else {
            cluster.objects().deleteAll(lease, Kind.SECRET, Map.of(DatabaseObjects.STORE_UID, uid));
        }
    }
}
