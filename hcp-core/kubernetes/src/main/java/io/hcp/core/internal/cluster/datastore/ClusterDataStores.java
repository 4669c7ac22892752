package io.hcp.core.internal.cluster.datastore;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.cluster.datastore.cnpg.DatabaseClusters;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.ArchiveConditions;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.cluster.state.StoreLookup;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.datastore.StoreAccess;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.DataStoreAuthority;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the DataStores of a namespace, and connects to them with the credentials in their Secrets.
 *
 * <p>Changes to a DataStore use optimistic locking. A tenant that starts using a datastore adds a finalizer to the
 * DataStore object, so a concurrent change of that object fails with a conflict.
 */
public record ClusterDataStores(UnderCluster cluster, Time time, Optional<Lease> lease)
        implements DataStores, StoreLookup {
    public ClusterDataStores(UnderCluster cluster, Time time) {
        this(cluster, time, Optional.empty());
    }

    /** Returns a copy for use in a step. Its connections reject every request once the lease is lost. */
    public ClusterDataStores holding(Lease held) {
        return new ClusterDataStores(cluster, time, Optional.of(held));
    }

    @Override
    public List<String> names() {
        return cluster.objects().list(Kind.DATA_STORE, Map.of()).stream()
                .map(ClusterObject::name)
                .toList();
    }

    @Override
    public Optional<DataStore> find(String name) {
        return objects().find(name).map(DataStoreResource::spec);
    }

    @Override
    public <T> T changing(String name, Function<Change, T> work) {
        StoreObjects objects = objects();
        try (Lease lease = objects.acquire(name)) {
            return ConflictRetry.run(
                    () -> work.apply(new StoreChange(objects, databases(), lease, objects.find(name))));
        }
    }

    @Override
    public String place() {
        String namespace = cluster.namespace();
        return cluster.objects()
                .get(Kind.NAMESPACE, namespace)
                .flatMap(ClusterObject::uid)
                .map(uid -> "namespace/" + namespace + "/" + uid)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.BLOCKED, "there is no namespace " + namespace, "create it, then retry"));
    }

    /**
     * Returns whether a tenant with this name and ID exists in this namespace and owns a Deployment. A Deployment that
     * was copied from elsewhere together with the custom resource does not count. Its owner reference has another UID,
     * so the garbage collector will delete it.
     */
    @Override
    public boolean serves(String tenant, String tenantId) {
        return cluster.objects()
                .get(Kind.TENANT, tenant)
                .filter(resource -> AssignedFields.tenantId(resource).equals(Optional.of(tenantId)))
                .filter(resource -> cluster.objects()
                        .get(Kind.DEPLOYMENT, tenant)
                        .filter(replicas -> replicas.isOwnedBy(resource))
                        .isPresent())
                .isPresent();
    }

    @Override
    public Optional<StoreAddress> address(TenantControlPlane tenant) {
        return tenant.dataStore()
                .name()
                .map(name ->
                        address(StorePart.require(this, name), tenant.tenantId().orElseThrow()));
    }

    @Override
    public Optional<DataStoreAuthority> authority(TenantControlPlane tenant) {
        return tenant.dataStore()
                .name()
                .map(name -> access().authority(
                                StorePart.require(this, name), tenant.tenantId().orElseThrow()));
    }

    @Override
    public StoreAddress address(DataStore spec, String tenantId) {
        return access().address(spec, tenantId, StoreServer.of(spec).endpoints());
    }

    @Override
    public DatabaseLogin login(DataStore spec, String tenantId) {
        return access().tenantOf(spec, tenantId);
    }

    @Override
    public EtcdClient connect(DataStore spec) {
        return connect(spec, endpoints -> access().asAdministrator(spec, endpoints));
    }

    @Override
    public EtcdClient connect(DataStore spec, String tenantId) {
        return connect(spec, endpoints -> access().asTenant(spec, tenantId, endpoints));
    }

    private EtcdClient connect(DataStore spec, Function<List<URI>, EtcdAddress> address) {
        return spec.managedEtcd().isPresent()
                ? databases().etcds().connections(spec, address).open()
                : connect(address.apply(endpoints(spec)));
    }

    @Override
    public PostgresqlClient database(DataStore spec) {
        return connect(spec, access().administratorOf(spec));
    }

    @Override
    public PostgresqlClient database(DataStore spec, String tenantId) {
        return connect(spec, login(spec, tenantId));
    }

    @Override
    public EtcdClient connect(EtcdAddress address) {
        return access().connect(address);
    }

    private PostgresqlClient connect(DataStore spec, DatabaseLogin who) {
        return spec.cloudNativePg().isPresent()
                ? databases().clusters().connect(who, spec.name())
                : access().connect(who);
    }

    @Override
    public List<Condition> operatorConditions(DataStore spec) {
        if (spec.managedEtcd().isPresent()) {
            return List.of(databases().etcds().membersReady(spec));
        }
        return spec.cloudNativePg()
                .flatMap(CloudNativePg::backup)
                .flatMap(any -> cluster.objects().get(Kind.DATABASE_CLUSTER, spec.name()))
                .map(ArchiveConditions::of)
                .orElse(List.of());
    }

    @Override
    public DataStorePlan plan(DataStore spec, List<FieldChange> changes) {
        return databases().plan(spec, changes);
    }

    @Override
    public void make(DataStore spec) {
        databases().make(spec);
    }

    @Override
    public void replaceData(DataStore spec, String id, Consumer<EtcdClient> fill) {
        databases().replaceData(spec, id, fill);
    }

    /** Returns the IDs of the latest restores of a managed etcd that have finished. */
    public List<String> restores(String name) {
        return databases().etcds().restores(name);
    }

    /** Returns an ID that changes whenever a managed etcd starts on new volumes, or else an empty string. */
    public String dataId(String name) {
        return databases().etcds().dataId(name);
    }

    private StoreObjects objects() {
        return new StoreObjects(cluster);
    }

    /** Runs work on a tenant's database as it was at {@code moment}. See {@link ProvisionedDatabases#past}. */
    public <T, E extends Exception> T past(
            String name, Instant moment, String tenantId, DatabaseClusters.Work<T, E> work) throws E {
        return databases().past(StorePart.require(this, name), moment, tenantId, work);
    }

    ProvisionedDatabases databases() {
        return new ProvisionedDatabases(objects(), cluster, time, access());
    }

    public StoreTenants tenants() {
        return new StoreTenants(this, objects(), databases());
    }

    public Connectors connectors() {
        return lease.map(cluster.connectors()::holding).orElseGet(cluster::connectors);
    }

    private StoreAccess access() {
        return new StoreAccess(new ProvidedSecrets(cluster, time), connectors(), time.clock());
    }

    @Override
    public List<URI> endpoints(DataStore spec) {
        return StoreServer.of(spec).urls();
    }
}
