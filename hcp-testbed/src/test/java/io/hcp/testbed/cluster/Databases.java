package io.hcp.testbed.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.postgresql.PostgresqlAccess;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlClient.Part;
import io.hcp.api.postgresql.PostgresqlClient.Server;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.api.postgresql.PostgresqlPassword;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.VirtualTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A PostgreSQL server in memory. As with kine, each database behaves like an etcd. */
public final class Databases implements PostgresqlConnector {
    /** Stands for the objects that an API server creates when it starts. */
    private static final KeyValue FIRST_OBJECT =
            new KeyValue(Octets.utf8("/registry/namespaces/default"), Octets.utf8("{}"), 0);

    /** The fake etcd needs a certificate even where PostgreSQL does not. */
    private static final EtcdIdentity WITH_PASSWORD = ContractEtcd.identity(ContractEtcd.newAuthority(), "tenant");

    private final VirtualTime time;
    private final Map<String, FakeEtcd> databases = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Set<String> admitted = new HashSet<>();
    /** The roles with passwords that may log in, by tenant id. */
    private final Map<String, Set<String>> logins = new HashMap<>();

    public Databases(VirtualTime time) {
        this.time = time;
    }

    /** Returns the database for a running API server, which creates its first object; empty if it cannot log in. */
    public Optional<FakeEtcd> serve(String tenantId) {
        Optional<FakeEtcd> database =
                Optional.ofNullable(databases.get(tenantId)).filter(any -> admitted.contains(tenantId));
        database.ifPresent(Databases::storeFirstObject);
        return database;
    }

    /** Does what an API server does at its start, before any client writes. */
    public static void storeFirstObject(FakeEtcd etcd) {
        if (etcd.entries(KeyRange.only(FIRST_OBJECT.key())).isEmpty()) {
            etcd.store(FIRST_OBJECT);
        }
    }

    /** Returns a tenant's database, even if the tenant cannot log in. */
    public Optional<FakeEtcd> find(String tenantId) {
        return Optional.ofNullable(databases.get(tenantId));
    }

    @Override
    public PostgresqlClient connect(PostgresqlAddress address) {
        return new Client(address);
    }

    @Override
    public PostgresqlClient connect(PostgresqlAddress address, PostgresqlPassword password) {
        if (logins.containsKey(address.database())
                && !logins.get(address.database()).contains(password.role())) {
            throw new HcpException(ErrorKind.IO, "password authentication failed for " + password.role(), "try again");
        }
        return new Client(address);
    }

    private final class Client implements PostgresqlClient {
        private final PostgresqlAddress address;

        Client(PostgresqlAddress address) {
            this.address = address;
        }

        private FakeEtcd entered() {
            FakeEtcd database = databases.get(address.database());
            if (database == null || !admitted.contains(address.database())) {
                throw new HcpException(
                        ErrorKind.BLOCKED, "role " + address.database() + " is not permitted to log in", "let it in");
            }
            return database;
        }

        @Override
        public Server server() {
            return new Server(18, true, List.of());
        }

        @Override
        public Part look(String tenantId) {
            FakeEtcd database = databases.get(tenantId);
            return new Part(
                    admitted.contains(tenantId),
                    database != null && !database.entries(KeyRange.all()).isEmpty());
        }

        @Override
        public void admit(String tenantId) {
            databases.computeIfAbsent(tenantId, id -> new FakeEtcd(time, 1, Optional.empty()));
            admitted.add(tenantId);
        }

        @Override
        public void admit(String tenantId, PostgresqlPassword login) {
            admit(tenantId);
            logins.computeIfAbsent(tenantId, id -> new TreeSet<>()).add(login.role());
        }

        @Override
        public PostgresqlAccess access(String tenantId) {
            Part part = look(tenantId);
            return new PostgresqlAccess(
                    part,
                    part.admitted() ? List.copyOf(logins.getOrDefault(tenantId, Set.of(tenantId))) : List.of(),
                    false);
        }

        @Override
        public void revokeOthers(String tenantId, String kept) {
            logins.getOrDefault(tenantId, new TreeSet<>()).retainAll(Set.of(kept));
        }

        @Override
        public boolean notesOwners() {
            return true;
        }

        @Override
        public Optional<String> owner(String tenantId) {
            return Optional.ofNullable(owners.get(tenantId));
        }

        @Override
        public void noteOwner(String tenantId, String owner) {
            if (databases.containsKey(tenantId)) {
                owners.put(tenantId, owner);
            }
        }

        @Override
        public void exclude(String tenantId) {
            admitted.remove(tenantId);
            logins.remove(tenantId);
        }

        @Override
        public void remove(String tenantId) {
            admitted.remove(tenantId);
            logins.remove(tenantId);
            databases.remove(tenantId);
            owners.remove(tenantId);
        }

        @Override
        public EtcdKeys keys() {
            FakeEtcd database = entered();
            EtcdIdentity identity = address.certificate().isEmpty()
                    ? WITH_PASSWORD
                    : new EtcdIdentity(address.certificate(), address.key());
            return database.connector()
                    .connect(EtcdAddress.of(database.endpoints(), address.trustBundle(), identity))
                    .keys();
        }

        @Override
        public void raise(long revision) {
            entered()
                    .laterBy(Math.max(
                            0,
                            revision
                                    - keys().read(KeyRange.all(), EtcdKeys.LATEST, 1)
                                            .revision()));
        }

        @Override
        public String endLogFile() {
            throw noArchive();
        }

        @Override
        public boolean isArchived(String logFile) {
            throw noArchive();
        }

        private HcpException noArchive() {
            return new HcpException(ErrorKind.UNSUPPORTED, "this server has no archive", "take snapshots");
        }

        @Override
        public SortedMap<String, Long> sizes() {
            SortedMap<String, Long> sizes = new TreeMap<>();
            databases.keySet().forEach(tenantId -> sizes.put(tenantId, 8_000_000L));
            return sizes;
        }

        @Override
        public void close() {}
    }
}
