package io.hcp.core.internal.cluster.datastore;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.cluster.datastore.cnpg.DatabaseClusters;
import io.hcp.core.internal.cluster.datastore.cnpg.DatabaseLifecycle;
import io.hcp.core.internal.cluster.datastore.cnpg.MajorUpgrade;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.DatabaseObjects;
import io.hcp.core.internal.cluster.datastore.etcd.ManagedEtcds;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.datastore.StoreAccess;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Manages the PostgreSQL and etcd clusters that the library creates for DataStores. */
record ProvisionedDatabases(StoreObjects objects, UnderCluster cluster, Time time, StoreAccess access) {
    DataStorePlan plan(DataStore spec, List<FieldChange> changes) {
        Optional<DataStoreResource> stored = objects.find(spec.name());
        stored.ifPresent(StoreObjects::requireStaying);
        boolean hasTenants = stored.filter(found -> !found.tenants().isEmpty()).isPresent();
        if (spec.managedEtcd().isPresent()) {
            ClusterObject resource = stored.orElseGet(() -> DataStoreResource.fresh(cluster.namespace(), spec))
                    .object();
            return etcds().plan(spec, resource, hasTenants).preview(spec.name(), changes);
        }
        boolean isApplied = changes.isEmpty()
                && cluster.objects().get(Kind.DATABASE_CLUSTER, spec.name()).isPresent();
        PlanStep apply = new PlanStep(
                "apply PostgreSQL cluster",
                "CloudNativePG creates or changes the instances, and may restart them",
                Set.of(),
                Optional.empty(),
                Duration.ofMinutes(1),
                Optional.empty());
        return new DataStorePlan(
                spec.name(), changes, isApplied ? List.of() : List.of(apply), List.of(), !isApplied && hasTenants);
    }

    void make(DataStore spec) {
        if (spec.managedEtcd().isPresent()) {
            withEtcd(
                    spec,
                    (lease, stored) ->
                            etcds().make(lease, stored.spec(), !stored.tenants().isEmpty()));
        }
        spec.cloudNativePg().ifPresent(desired -> {
            try (Lease lease = objects.acquire(spec.name())) {
                keepForCluster(lease, spec.name());
                clusters().make(lease, spec, render(spec, desired));
            }
        });
    }

    void replaceData(DataStore spec, String id, Consumer<EtcdClient> fill) {
        withEtcd(spec, (lease, stored) -> etcds().replaceData(lease, stored.spec(), id, fill));
    }

    /** Runs work with the spec as it is stored once the Lease is held, so that an older spec is never applied. */
    private void withEtcd(DataStore spec, BiConsumer<Lease, DataStoreResource> work) {
        try (Lease lease = objects.acquire(spec.name())) {
            keepForCluster(lease, spec.name());
            work.accept(lease, objects.find(spec.name()).orElseThrow());
        }
    }

    ManagedEtcds etcds() {
        return new ManagedEtcds(cluster, time, access);
    }

    /**
     * Adds the finalizer that keeps the DataStore until its cluster is deleted. Throws if the DataStore is
     * already being deleted.
     */
    private void keepForCluster(Lease lease, String name) {
        ConflictRetry.run(() -> {
            DataStoreResource found = objects.find(name).orElseThrow();
            if (!found.hasCluster()) {
                StoreObjects.requireStaying(found);
                objects.replace(lease, found.withCluster());
            }
            return true;
        });
    }

    /**
     * Migrates a PostgreSQL cluster that an earlier library version created. The cluster's owner reference is replaced
     * by a finalizer on the DataStore, so that the library deletes the cluster and the garbage collector does not. A
     * DataStore that is already being deleted accepts no finalizer, so in that case the cluster is left running.
     */
    void detach(Lease lease, DataStore spec) {
        spec.cloudNativePg()
                .filter(desired -> lifecycle().isDependent(spec.name()))
                .ifPresent(desired -> {
                    if (objects.find(spec.name())
                            .filter(found -> !found.object().isDeleting())
                            .isPresent()) {
                        keepForCluster(lease, spec.name());
                    }
                    // Render without an image name, so that the cluster keeps the image that it runs.
                    lifecycle().detach(lease, render(spec, desired.withImageName(Optional.empty())));
                });
    }

    /**
     * Deletes the PostgreSQL cluster or etcd of a DataStore that is being deleted, and then removes the finalizer from the
     * DataStore. Does nothing while a tenant still uses the datastore.
     *
     * @param leaving a tenant to ignore, because it no longer uses the datastore although its custom resource still
     *     exists
     */
    void finish(Lease lease, String name, Optional<String> leaving) {
        objects.find(name)
                .filter(DataStoreResource::isAbandoned)
                .filter(found -> cluster.objects().list(Kind.TENANT, Map.of()).stream()
                        .filter(tenant -> !leaving.equals(Optional.of(tenant.name())))
                        .noneMatch(tenant ->
                                tenant.text("spec", "dataStore", "name").equals(Optional.of(name))))
                .ifPresent(found -> {
                    if (found.hasManagedEtcd()) {
                        etcds().delete(lease, name);
                    } else {
                        lifecycle().delete(lease, found.object());
                    }
                    objects.replace(lease, found.withoutCluster());
                });
    }

    /**
     * Requests the first base backup after a major upgrade, if that backup does not exist. Normally {@link #make}
     * requests it, but that call may have timed out waiting for standbys, or its process may have died.
     */
    void ensureBaseBackup(Lease lease, DataStore spec) {
        spec.cloudNativePg()
                .filter(desired -> desired.backup().isPresent())
                .ifPresent(desired -> new MajorUpgrade(cluster)
                        .ensureBaseBackup(lease, render(spec, desired.withImageName(Optional.empty()))));
    }

    /**
     * Runs work on a tenant's database as it was at {@code moment}, in a temporary PostgreSQL cluster (point-in-time
     * recovery).
     */
    <T, E extends Exception> T past(DataStore spec, Instant moment, String tenantId, DatabaseClusters.Work<T, E> work)
            throws E {
        CloudNativePg desired = spec.cloudNativePg()
                .filter(database -> database.backup().isPresent())
                .orElseThrow(() -> new HcpException(
                        ErrorKind.UNSUPPORTED,
                        "datastore \"" + spec.name() + "\" does not support point-in-time recovery",
                        "take snapshots, or keep the tenant in a PostgreSQL cluster with a backup, see"
                                + " spec.cloudNativePg"));
        if (moment.isAfter(time.instant())) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the target time " + moment + " of the point-in-time recovery is in the future",
                    "specify a time in the past");
        }
        try (Lease lease = objects.acquire(spec.name())) {
            return clusters()
                    .past(lease, spec, render(spec, desired), moment, () -> access.tenantOf(spec, tenantId), work);
        }
    }

    private DatabaseObjects render(DataStore spec, CloudNativePg desired) {
        return lifecycle().objects(objects.find(spec.name()).orElseThrow().object(), desired);
    }

    private DatabaseLifecycle lifecycle() {
        return new DatabaseLifecycle(cluster, time);
    }

    DatabaseClusters clusters() {
        return new DatabaseClusters(cluster, time, access);
    }
}
