package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Records;
import io.hcp.core.internal.gateway.Storage;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Simulates the operations on a tenant's whole directory, such as deleting it, keeping it after the tenant's deletion,
 * and restoring it.
 */
final class FakeStorage implements Storage {
    /** Writes fail if the disk has less free space than this. */
    static final long LEAST_BYTES = 4_096;

    /**
     * The steps that delete a tenant's files, in order. The certificates are deleted first on purpose: an interrupted
     * deletion then leaves the worst case, a datastore that no client can access.
     */
    private static final List<UnaryOperator<TenantState>> REMOVAL = List.of(
            state -> state.leaves().isEmpty() ? state : state.withCertificates(state.authorities(), Map.of()),
            state -> state.authorities().isEmpty() ? state : state.withCertificates(Optional.empty(), Map.of()),
            state -> state.encryptionKeys().isEmpty() ? state : state.withEncryptionKeys(Map.of()),
            state -> state.datastore() ? state.withDatastore(false) : state,
            state -> state.journal().isEmpty() ? state : state.withJournal(Optional.empty()),
            state -> state.record().isEmpty() ? state : state.withRecord(Optional.empty()),
            state -> state.directory() ? state.withoutDirectory() : state);

    private static final String RETAINED = "retained/";
    private static final String AUTHORITIES = "pki/ca.crt";

    /** The name of that file in snapshots of formats 1 and 2. */
    private static final String FORMER_AUTHORITIES = "pki/authorities";

    private static final String KEYS = "pki/encryption/";
    private static final String KEY_SUFFIX = ".key";

    private final TenantAccess access;

    FakeStorage(TenantAccess access) {
        this.access = access;
    }

    @Override
    public boolean exists() {
        return access.read("storage.exists", TenantState::directory);
    }

    @Override
    public boolean hasDatastore() {
        return access.read("storage.hasDatastore", TenantState::datastore);
    }

    @Override
    public long usableBytes() {
        return access.read(
                "storage.usableBytes", state -> access.world().usableBytes().get());
    }

    @Override
    public SortedMap<String, Octets> secrets() {
        return access.read("storage.secrets", state -> {
            SortedMap<String, Octets> secrets = new TreeMap<>();
            state.authorities().ifPresent(identity -> secrets.put(AUTHORITIES, Octets.utf8(identity)));
            state.encryptionKeys()
                    .forEach((name, identity) -> secrets.put(KEYS + name + KEY_SUFFIX, Octets.utf8(identity)));
            return secrets;
        });
    }

    @Override
    public void takeOver(Lease lease, SortedMap<String, Octets> secrets) {
        Map<String, String> keys = new TreeMap<>();
        secrets.forEach((file, identity) -> {
            if (file.startsWith(KEYS)) {
                keys.put(file.substring(KEYS.length(), file.length() - KEY_SUFFIX.length()), identity.text());
            }
        });
        Optional<String> authorities = Optional.ofNullable(
                        secrets.getOrDefault(AUTHORITIES, secrets.get(FORMER_AUTHORITIES)))
                .map(Octets::text);
        access.write("storage.takeOver", lease, () -> {
            access.requireSpace();
            access.change(
                    lease,
                    state -> state.authorities().isPresent()
                            ? state
                            : state.withCertificates(authorities, Map.of()).withEncryptionKeys(keys));
        });
    }

    @Override
    public void raiseRevisions(Lease lease, ComponentBlueprint etcd, long by) {
        access.write("storage.raiseRevisions", lease, () -> {
            if (!access.now().processes(Component.ETCD).isEmpty()) {
                throw new IllegalStateException("cannot raise the revision while etcd is running");
            }
            FakeEtcd own = access.world().etcdOf(access.tenant());
            var _ = access.machine().life().write(() -> {
                own.forgetAndGoOn(by);
                return true;
            });
        });
    }

    @Override
    public void remove(Lease lease, Optional<TenantRecord> decided) {
        access.write("storage.remove", lease, () -> {
            requireDecided(access.now(), decided);
            REMOVAL.forEach(removal -> access.change(lease, removal));
        });
    }

    private void requireDecided(TenantState state, Optional<TenantRecord> decided) {
        Storage.requireDecided(access.tenant(), state.record().map(Records.Stored::record), decided);
    }

    @Override
    public void retain(Lease lease, String tenantId, Optional<TenantRecord> decided) {
        access.write("storage.retain", lease, () -> {
            access.change(
                    lease,
                    state -> {
                        if (!state.directory()) {
                            return state;
                        }
                        requireDecided(state, decided);
                        requireNone(access.world().putAside().containsKey(aside(tenantId)), "retained as " + tenantId);
                        access.world().moveEtcd(access.tenant(), RETAINED + aside(tenantId));
                        return state.processesOnly();
                    },
                    before -> {
                        access.world().putAside().put(aside(tenantId), before.filesOnly());
                        access.world().ports().keepAside(access.tenant(), before);
                    });
        });
    }

    @Override
    public Optional<Retained> retained(String tenantId) {
        return access.read(
                "storage.retained",
                state -> Optional.ofNullable(access.world().putAside().get(aside(tenantId)))
                        .flatMap(FakeStorage::retained));
    }

    private static Optional<Retained> retained(TenantState aside) {
        return aside.record()
                .map(Records.Stored::record)
                .map(record -> new Retained(
                        record.asKept(),
                        aside.authorities().isPresent(),
                        aside.datastore(),
                        record.encryption().keys().stream()
                                .filter(key -> !aside.encryptionKeys().containsKey(key))
                                .toList()));
    }

    private String aside(String tenantId) {
        return access.tenant() + "-" + tenantId;
    }

    @Override
    public void bringBack(Lease lease, String tenantId) {
        access.write("storage.bringBack", lease, () -> {
            Map<String, TenantState> putAside = access.world().putAside();
            access.change(
                    lease,
                    state -> {
                        TenantState files = putAside.get(aside(tenantId));
                        if (files == null) {
                            return state;
                        }
                        requireNone(state.directory(), "stored under its name");
                        access.world().moveEtcd(RETAINED + aside(tenantId), access.tenant());
                        return kept(files).with(state.processes());
                    },
                    before -> putAside.remove(aside(tenantId)));
        });
    }

    /**
     * Returns the files with the {@code deleting} flag cleared in the stored tenant. This is needed when a deleted
     * tenant is restored from the files that were kept.
     */
    private TenantState kept(TenantState files) {
        Optional<Records.Stored> record = files.record()
                .map(stored -> stored.record().deleting()
                        ? new Records.Stored(
                                stored.record().asKept(),
                                Long.toString(access.world().nextNumber()))
                        : stored);
        return files.withRecord(record);
    }

    private void requireNone(boolean present, String where) {
        if (present) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "other data of tenant \"%s\" is already %s".formatted(access.tenant(), where),
                    "move that data elsewhere, and keep it if it may be needed");
        }
    }
}
