package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.model.Component;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.gateway.Records;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The shared datastores of a simulated machine. All of them are backed by {@link FakeWorld#etcd}. */
final class FakeDataStores implements DataStores {
    private static final CertificateAuthority AUTHORITY =
            CertificateAuthority.create("imagined", Duration.ofDays(1), Clock.systemUTC());

    /**
     * The etcd client certificates, by user name. They are cached because issuing them takes longer than the rest of
     * the simulation.
     */
    private static final Map<String, EtcdIdentity> IDENTITIES = new ConcurrentHashMap<>();

    private final FakeMachine machine;

    FakeDataStores(FakeMachine machine) {
        this.machine = machine;
    }

    @Override
    public List<String> names() {
        return machine.door()
                .pass(
                        "dataStores.names",
                        "",
                        CallInterceptor.FailureKind.READ,
                        () -> List.copyOf(described().keySet()));
    }

    @Override
    public Optional<DataStore> find(String name) {
        return machine.door()
                .pass(
                        "dataStores.find",
                        "",
                        CallInterceptor.FailureKind.READ,
                        () -> Optional.ofNullable(described().get(name)));
    }

    @Override
    public String place() {
        return "directory/imagined";
    }

    @Override
    public boolean serves(String tenant, String tenantId) {
        return machine.door()
                .pass(
                        "dataStores.serves",
                        "",
                        CallInterceptor.FailureKind.READ,
                        () -> machine.world().tenants().contains(tenant)
                                && machine.world()
                                        .state(tenant)
                                        .record()
                                        .map(Records.Stored::record)
                                        .filter(record -> record.wasServed()
                                                && record.spec().tenantId().equals(Optional.of(tenantId)))
                                        .isPresent());
    }

    private Map<String, DataStore> described() {
        return machine.world().dataStores();
    }

    @Override
    public <T> T changing(String name, Function<Change, T> work) {
        return machine.ports()
                .choosing(choice -> work.apply(new Change() {
                    @Override
                    public void write(DataStore store) {
                        change("dataStores.write", () -> described().put(name, store));
                    }

                    @Override
                    public void remove() {
                        change("dataStores.remove", () -> described().remove(name));
                    }
                }));
    }

    private void change(String call, Supplier<@Nullable DataStore> change) {
        machine.door()
                .pass(
                        call,
                        "",
                        CallInterceptor.FailureKind.WRITE,
                        () -> machine.life().write(() -> Optional.ofNullable(change.get())));
    }

    @Override
    public DataStorePlan plan(DataStore spec, List<FieldChange> changes) {
        throw unmanageable(spec);
    }

    @Override
    public void make(DataStore spec) {
        if (StoreServer.isManaged(spec)) {
            throw unmanageable(spec);
        }
    }

    private static HcpException unmanageable(DataStore spec) {
        return spec.managedEtcd().isPresent()
                ? noManagedEtcd()
                : new HcpException(
                        ErrorKind.UNSUPPORTED,
                        "the local backend cannot create a PostgreSQL cluster",
                        "use the kubernetes backend, or point the DataStore at an existing PostgreSQL server");
    }

    @Override
    public void replaceData(DataStore spec, String id, Consumer<EtcdClient> fill) {
        throw noManagedEtcd();
    }

    @Override
    public StoreAddress address(DataStore store, String tenantId) {
        return machine.door().pass("dataStores.address", "", CallInterceptor.FailureKind.READ, () -> {
            StoreServer.of(store).administrator().ifPresent(this::requireSecret);
            return new StoreAddress(
                    StoreServer.of(store).endpoints(),
                    "authorities of " + store.name(),
                    store.postgresql().isPresent());
        });
    }

    private static HcpException noManagedEtcd() {
        return new HcpException(
                ErrorKind.UNSUPPORTED,
                "a managed etcd is not simulated for the local backend",
                "use the simulated under cluster, or real processes");
    }

    private void requireSecret(String name) {
        if (!machine.world().secrets().contains(name)) {
            throw new HcpException(
                    ErrorKind.IO, "cannot read the secret \"" + name + "\": it does not exist", "create the secret");
        }
    }

    /**
     * Returns the error for any use of PostgreSQL. PostgreSQL is not simulated, because only tests against a real
     * server are meaningful.
     */
    private static HcpException noPostgresql() {
        return new HcpException(ErrorKind.UNSUPPORTED, "PostgreSQL is not simulated", "use a real PostgreSQL server");
    }

    @Override
    public DatabaseLogin login(DataStore store, String tenantId) {
        throw noPostgresql();
    }

    @Override
    public PostgresqlClient database(DataStore store) {
        throw noPostgresql();
    }

    @Override
    public PostgresqlClient database(DataStore store, String tenantId) {
        return database(store);
    }

    @Override
    public EtcdClient connect(DataStore store) {
        return connect(store, StoreServer.of(store).administrator().orElseThrow(), EtcdRights.ROOT);
    }

    @Override
    public EtcdClient connect(DataStore store, String tenantId) {
        return connect(store, StoreServer.of(store).signer(), tenantId);
    }

    private EtcdClient connect(DataStore store, String secret, String user) {
        return machine.door().pass("dataStores.connect", "", CallInterceptor.FailureKind.READ, () -> {
            requireSecret(secret);
            List<URI> endpoints =
                    StoreServer.of(store).endpoints().stream().map(URI::create).toList();
            return new FakeEtcdConnector(machine.world().etcd(), machine.life(), machine.door())
                    .connect(EtcdAddress.of(endpoints, "", IDENTITIES.computeIfAbsent(user, FakeDataStores::identity)));
        });
    }

    /**
     * Connects to a tenant's dedicated etcd, which is found by the port in {@code address}. Fails if no running etcd
     * listens on that port.
     */
    @Override
    public EtcdClient connect(EtcdAddress address) {
        return machine.door().pass("dataStores.connect", "", CallInterceptor.FailureKind.READ, () -> {
            int port = address.endpoints().get(0).getPort();
            String tenant = machine.world().tenants().stream()
                    .filter(name -> listens(machine.world().state(name), port))
                    .findFirst()
                    .orElseThrow(() -> new HcpException(
                            ErrorKind.IO, "connection to port " + port + " refused", "check that etcd is running"));
            FakeEtcd etcd = machine.world().etcdOf(tenant);
            etcd.listensAt(address.endpoints().get(0));
            return new FakeEtcdConnector(etcd, machine.life(), machine.door()).connect(address);
        });
    }

    private static boolean listens(TenantState tenant, int port) {
        return !tenant.processes(Component.ETCD).isEmpty()
                && tenant.record()
                        .filter(stored -> stored.record().ports().etcdClient() == port)
                        .isPresent();
    }

    private static EtcdIdentity identity(String user) {
        Credential issued = AUTHORITY.issue(CertificateTemplate.client(user, Duration.ofDays(1)), Clock.systemUTC());
        return new EtcdIdentity(issued.certificatePem(), issued.keyPem());
    }

    @Override
    public List<URI> endpoints(DataStore spec) {
        return StoreServer.of(spec).urls();
    }
}
