package io.hcp.testbed.simulation;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Changes objects in the under cluster as an administrator or a tool would. */
record Administrator(UnderWorld world) {
    List<ClusterObject> all(Kind kind) {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(kind))
                .toList();
    }

    /** Returns the claims of the tenant's own etcd. */
    List<ClusterObject> etcdClaims() {
        return all(Kind.VOLUME_CLAIM).stream()
                .filter(claim -> claim.name().contains(Platform.NAME))
                .toList();
    }

    /** Applies a spec, unless the CRD's rule for the datastore refuses it. */
    void apply(TenantControlPlane tenant) {
        if (!acceptsDataStore(tenant)) {
            return;
        }
        // An object from a backup has no field managers, so that applying would not remove the invalid fields.
        Optional.ofNullable(world.objects().get(Kind.TENANT + " " + tenant.name()))
                .ifPresent(found -> update(withDataStore(found, tenant)
                        .with(tenant.lifecycle().hibernated().orElse(null), "spec", "lifecycle", "hibernated")
                        .with(
                                tenant.lifecycle()
                                        .awakeHours()
                                        .map(any -> found.object("spec", "lifecycle")
                                                .get("awakeHours"))
                                        .orElse(null),
                                "spec",
                                "lifecycle",
                                "awakeHours")
                        .with(null, "spec", "kubernetes", "featureGates")
                        .with(null, "spec", "networkProfile", "namedCertificates")));
        world.applyAsOther(new ClusterObject(Kind.TENANT, TenantSchema.TENANT.write(tenant))
                .with("tenants", "metadata", "namespace"));
    }

    /** Evaluates that rule, which the simulated API server lacks. {@code MoveRuleIT} tests the real one. */
    boolean acceptsDataStore(TenantControlPlane tenant) {
        ClusterObject old = world.objects().get(Kind.TENANT + " " + tenant.name());
        if (old == null) {
            return true;
        }
        Optional<String> source = tenant.dataStore().moveFrom();
        Optional<String> reported = old.text("status", DataLocation.STATUS_FIELD);
        String location = reported.or(() -> DataLocation.source(old)).orElse(DataLocation.desired(old));
        boolean neverStarted = old.text("status", "phase").equals(Optional.of("Blocked"))
                && old.text("status", "record").isEmpty()
                && old.text("status", "endpoint").isEmpty();
        return neverStarted
                || (Stores.of(tenant).equals(DataLocation.desired(old)) && source.equals(DataLocation.source(old)))
                || source.equals(Optional.of(location))
                || (Stores.of(tenant).equals(location) && (source.isEmpty() || reported.isPresent()));
    }

    private static ClusterObject withDataStore(ClusterObject found, TenantControlPlane tenant) {
        DataStoreProfile store = tenant.dataStore();
        ClusterObject named = found.with(store.name().orElse(null), "spec", "dataStore", "name")
                .with(store.moveFrom().orElse(null), "spec", "dataStore", "moveFrom");
        return Stores.hasOwnEtcd(store) ? named : named.with(null, "spec", "dataStore", "etcd");
    }

    void apply(DataStore store) {
        world.applyAsOther(new ClusterObject(Kind.DATA_STORE, DataStoreSchema.DATA_STORE.write(store))
                .with("tenants", "metadata", "namespace"));
    }

    void deleteWithPod(String claim) {
        world.destroy(Kind.VOLUME_CLAIM + " " + claim);
        world.destroy(Kind.POD + " " + claim.substring("data-".length()));
    }

    /** Moves the PersistentVolumes of deleted claims to new claims. The StatefulSet would create empty ones first. */
    void rebindVolumes(List<ClusterObject> claims) {
        world.destroy(Kind.STATEFUL_SET + " " + Platform.NAME + "-etcd");
        for (ClusterObject claim : claims) {
            deleteWithPod(claim.name());
            restore(claim.with(null, "metadata", "deletionTimestamp"), true);
            ClusterObject bound = Objects.requireNonNull(world.objects().get(claim.id()));
            world.restoreVolume(claim.uid().orElseThrow(), bound.uid().orElseThrow());
        }
    }

    void adoptVolumes(ClusterObject tenant) {
        write((objects, lease) -> objects.replaceStatus(lease, TenantResource.withoutVolumes(tenant)));
    }

    void create(Kind kind, String name, Map<String, Object> spec) {
        world.applyAsOther(ClusterObject.named(kind, "tenants", name).with(spec, "spec"));
    }

    void update(ClusterObject object) {
        write((objects, lease) -> objects.replace(lease, object));
    }

    /** Creates an object from a backup of it. */
    void restore(ClusterObject backup, boolean withStatus) {
        ClusterObject object = backup.with(null, "metadata", "uid").with(null, "metadata", "resourceVersion");
        write((objects, lease) -> objects.create(lease, withStatus ? object : object.with(null, "status")));
    }

    /** Updates an object to the spec, labels and annotations of a backup, and to its status if it has one. */
    void overwrite(ClusterObject present, ClusterObject backup) {
        ClusterObject changed = present.with(backup.object("metadata", "labels"), "metadata", "labels")
                .with(backup.object("metadata", "annotations"), "metadata", "annotations");
        if (!backup.object("spec").isEmpty()) {
            changed = changed.with(backup.object("spec"), "spec");
        }
        if (present.kind().equals(Kind.SERVICE)) { // The address is immutable.
            changed = changed.with(present.text("spec", "clusterIP").orElse(null), "spec", "clusterIP");
        }
        update(changed);
        if (!backup.object("status").isEmpty()) {
            ClusterObject updated = Objects.requireNonNull(world.objects().get(present.id()));
            write((objects, lease) -> objects.replaceStatus(lease, updated.with(backup.object("status"), "status")));
        }
    }

    /** Removes an object despite its finalizers, and restores it from a backup of that moment. */
    void replaceFromBackup(ClusterObject object, boolean withStatus) {
        // The garbage collector has deleted the object if its owner was replaced first.
        Optional.ofNullable(world.objects().get(object.id()))
                .ifPresent(present -> update(present.with(null, "metadata", "finalizers")));
        world.destroy(object.id());
        restore(object, withStatus);
    }

    private void write(BiConsumer<ClusterObjects, Lease> request) {
        try (FakeUnderCluster cluster = world.open();
                Lease lease = cluster.acquire("kubectl")) {
            request.accept(cluster.objects(), lease);
        }
    }
}
