package io.hcp.core.internal.sharing;

import io.hcp.api.Condition;
import io.hcp.api.DataStoreShare;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.DataStoreStatus;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.datastore.EtcdShares;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.snapshot.DatabaseCopy;
import io.hcp.core.internal.spec.TenantRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The implementation of {@link SharedDataStore}, through which users of the library access one shared datastore. */
record StoreHandle(DataStores stores, StoreUsers tenants, DataStore spec, Clock clock) implements SharedDataStore {
    @Override
    public DataStoreStatus status() {
        return new DataStoreStatus(
                new StoreCheck(stores, spec).ready(),
                users().stream().map(TenantControlPlane::name).toList());
    }

    @Override
    public List<Condition> conditions() {
        return new StoreCheck(stores, spec).conditions(clock.instant());
    }

    private List<TenantControlPlane> users() {
        return tenants.of(spec.name()).stream().map(TenantRecord::spec).toList();
    }

    @Override
    public List<DataStoreShare> usage() {
        if (StoreServer.isSql(spec)) {
            return databases();
        }
        Map<String, String> names = users().stream()
                .filter(tenant -> tenant.tenantId().isPresent())
                .collect(Collectors.toMap(
                        tenant -> tenant.tenantId().orElseThrow(),
                        TenantControlPlane::name,
                        // If two tenants have the same id, list both names. One of the two is denied access.
                        (one, other) -> one + ", " + other));
        try (EtcdClient etcd = stores.connect(spec)) {
            return EtcdShares.measure(etcd.keys()).stream()
                    .map(share -> new DataStoreShare(
                            share.tenantId(),
                            Optional.ofNullable(names.get(share.tenantId())),
                            share.keys(),
                            share.bytes()))
                    .toList();
        }
    }

    private List<DataStoreShare> databases() {
        List<TenantControlPlane> users = users();
        try (PostgresqlClient server = stores.database(spec)) {
            return server.sizes().entrySet().stream()
                    .map(size -> new DataStoreShare(
                            size.getKey(),
                            users.stream()
                                    .filter(tenant -> tenant.tenantId().equals(Optional.of(size.getKey())))
                                    .map(TenantControlPlane::name)
                                    .findFirst(),
                            0,
                            size.getValue()))
                    .toList();
        }
    }

    /** Throws if the datastore is PostgreSQL, which has its own tools for backups and for reclaiming space. */
    private void requireEtcd(String remedy) {
        if (StoreServer.isSql(spec)) {
            throw new HcpException(
                    ErrorKind.UNSUPPORTED, "datastore \"" + spec.name() + "\" is not an etcd datastore", remedy);
        }
    }

    @Override
    public long defragment() {
        requireEtcd("rely on PostgreSQL's autovacuum instead");
        try (EtcdClient etcd = stores.connect(spec)) {
            return EtcdSpace.reclaim(etcd, endpoints());
        }
    }

    @Override
    public DataStoreSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        requireEtcd("use PostgreSQL's backup tools, for example pg_basebackup with WAL archiving");
        try (EtcdClient etcd = stores.connect(spec)) {
            return spec.managedEtcd().isPresent()
                    ? DatabaseCopy.writeKeys(
                            etcd, endpoints(), spec.name(), this::completeTenants, clock.instant(), recipient, target)
                    : DatabaseCopy.write(etcd, endpoints(), spec.name(), clock.instant(), recipient, target);
        }
    }

    /** Omits a tenant that is being restored. One that is moving in does not use this datastore yet. */
    private Set<String> completeTenants() {
        return tenants.of(spec.name()).stream()
                .filter(tenant -> tenant.restoring().isEmpty())
                .flatMap(tenant -> tenant.spec().tenantId().stream())
                .collect(Collectors.toSet());
    }

    private List<URI> endpoints() {
        return stores.endpoints(spec);
    }

    @Override
    public String toString() {
        return "SharedDataStore[" + spec.name() + "]";
    }
}
