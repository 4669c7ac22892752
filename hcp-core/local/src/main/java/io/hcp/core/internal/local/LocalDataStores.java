package io.hcp.core.internal.local;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.datastore.StoreAccess;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.pki.PrivateFiles;
import io.hcp.pki.ProvidedAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Stores the specs of shared datastores as YAML files in the data directory, which also holds their secrets.
 *
 * @param clock used for certificate validity
 */
record LocalDataStores(DataDirectory data, Connectors connectors, Clock clock, LocalManagedEtcds etcds)
        implements DataStores {
    @Override
    public List<String> names() {
        return data.dataStores();
    }

    @Override
    public Optional<DataStore> find(String name) {
        Path file = data.dataStore(name);
        try {
            return Optional.of(Documents.read(DataStoreSchema.DATA_STORE, Files.readString(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw PrivateFiles.failure("read", file, e);
        } catch (InvalidSpecException e) {
            throw new HcpException(
                    ErrorKind.RECORD_DAMAGED,
                    "the DataStore file " + file + " is damaged: " + e.problems(),
                    "apply the DataStore again, or correct the file by hand",
                    e);
        }
    }

    @Override
    public String place() {
        Path file = data.id();
        return "directory/"
                + LocalPortSpace.alone(data, () -> {
                    String known = readId(file);
                    if (!known.isEmpty()) {
                        return known;
                    }
                    String id = UUID.randomUUID().toString();
                    PrivateFiles.createDirectories(file.resolveSibling(""));
                    PrivateFiles.write(file, id);
                    return id;
                });
    }

    private static String readId(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw PrivateFiles.failure("read", file, e);
        }
    }

    @Override
    public boolean serves(String tenant, String tenantId) {
        return new LocalRecords(tenant, data.tenant(tenant))
                .readIfIntact()
                .filter(record -> record.wasServed() && record.spec().tenantId().equals(Optional.of(tenantId)))
                .isPresent();
    }

    /**
     * Runs {@code work} under the data directory's port allocation lock. New tenants are stored under the same lock, so
     * no tenant can start using the datastore meanwhile.
     */
    @Override
    public <T> T changing(String name, Function<Change, T> work) {
        Path file = data.dataStore(name);
        return LocalPortSpace.alone(
                data,
                () -> work.apply(new Change() {
                    @Override
                    public void write(DataStore spec) {
                        managed(spec).ifPresent(etcd -> etcd.prepare(etcds.ports()));
                        PrivateFiles.createDirectories(file.resolveSibling(""));
                        PrivateFiles.write(file, Documents.toYaml(DataStoreSchema.DATA_STORE, spec));
                    }

                    @Override
                    public void remove() {
                        if (Files.isDirectory(data.managedEtcd(name).root())) {
                            requireNoRetainedData(name);
                            find(name).flatMap(LocalDataStores.this::managed).ifPresent(LocalManagedEtcd::delete);
                        }
                        try {
                            Files.deleteIfExists(file);
                        } catch (IOException e) {
                            throw PrivateFiles.failure("remove", file, e);
                        }
                    }
                }));
    }

    private void requireNoRetainedData(String store) {
        data.retained().stream()
                .filter(aside -> new LocalRecords(DataDirectory.retainedName(aside), aside)
                        .readIfIntact()
                        .filter(record -> record.spec().dataStore().name().equals(Optional.of(store)))
                        .isPresent())
                .findFirst()
                .ifPresent(aside -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "deleting the datastore would delete its etcd, which holds the retained data of "
                                    + DataDirectory.retainedName(aside),
                            "apply that tenant again with its tenantId, and delete it with deletion policy Delete; or remove "
                                    + aside.root());
                });
    }

    private Optional<LocalManagedEtcd> managed(DataStore spec) {
        return etcds.of(spec, access());
    }

    @Override
    public List<URI> endpoints(DataStore spec) {
        return managed(spec)
                .map(etcd -> List.of(etcd.endpoint()))
                .orElseGet(() -> StoreServer.of(spec).urls());
    }

    /** Returns the endpoints, after it has started a managed etcd that was not running, for example after a reboot. */
    private List<URI> running(DataStore spec) {
        spec.managedEtcd()
                .flatMap(any -> find(spec.name()))
                .flatMap(this::managed)
                .ifPresent(etcd -> {
                    etcd.ensureRunning();
                    etcds.supervise(spec.name());
                });
        return endpoints(spec);
    }

    @Override
    public DataStorePlan plan(DataStore spec, List<FieldChange> changes) {
        return managed(spec).orElseThrow(LocalDataStores::noPostgresqlCluster).plan(changes);
    }

    @Override
    public void make(DataStore spec) {
        managed(spec).ifPresent(LocalManagedEtcd::make);
        if (spec.cloudNativePg().isPresent()) {
            throw noPostgresqlCluster();
        }
    }

    private static HcpException noPostgresqlCluster() {
        return new HcpException(
                ErrorKind.UNSUPPORTED,
                "the local backend cannot create a PostgreSQL cluster",
                "use the kubernetes backend, or point the DataStore at an existing PostgreSQL server");
    }

    @Override
    public void replaceData(DataStore spec, String id, Consumer<EtcdClient> fill) {
        managed(spec).orElseThrow().replaceData(fill);
    }

    @Override
    public StoreAddress address(DataStore spec, String tenantId) {
        List<String> endpoints = managed(spec)
                .map(etcd -> List.of(etcd.endpoint().toString()))
                .orElseGet(() -> StoreServer.of(spec).endpoints());
        return access().address(spec, tenantId, endpoints);
    }

    @Override
    public DatabaseLogin login(DataStore spec, String tenantId) {
        return access().tenantOf(spec, tenantId);
    }

    @Override
    public EtcdClient connect(DataStore spec) {
        return connect(access().asAdministrator(spec, running(spec)));
    }

    @Override
    public EtcdClient connect(DataStore spec, String tenantId) {
        return connect(access().asTenant(spec, tenantId, running(spec)));
    }

    @Override
    public PostgresqlClient database(DataStore spec) {
        return access().connect(access().administratorOf(spec));
    }

    @Override
    public PostgresqlClient database(DataStore spec, String tenantId) {
        return access().connect(login(spec, tenantId));
    }

    @Override
    public EtcdClient connect(EtcdAddress address) {
        return access().connect(address);
    }

    /** Returns a {@link StoreAccess} that reads each secret from a subdirectory of {@code secrets}. */
    StoreAccess access() {
        return new StoreAccess(new SecretDirectories(data.secrets(), clock), connectors, clock);
    }

    private record SecretDirectories(Path all, Clock clock) implements StoreAccess.Secrets {
        @Override
        public UnaryOperator<String> entries(String name) {
            return entry -> {
                Path file = all.resolve(name).resolve(entry);
                try {
                    return Files.readString(file);
                } catch (IOException e) {
                    throw PrivateFiles.failure("read", file, e);
                }
            };
        }

        @Override
        public ProvidedAuthority authority(String name) {
            Path secret = all.resolve(name);
            return ProvidedAuthority.read(secret.resolve("tls.crt"), secret.resolve("tls.key"), clock);
        }
    }
}
