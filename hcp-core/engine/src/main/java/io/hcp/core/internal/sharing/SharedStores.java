package io.hcp.core.internal.sharing;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.engine.DataStoreBackend;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the shared datastores of a backend. The spec of an externally operated datastore is stored only after a
 * connection test shows that tenants can use the datastore.
 *
 * @param users finds the tenants that use a datastore
 * @param clock supplies the time for snapshots and conditions
 */
public record SharedStores(DataStores stores, StoreUsers users, Clock clock) implements DataStoreBackend {
    /** The reason in the {@code Ready} condition if the datastore is healthy and has enough space. */
    public static final String SERVING = "Serving";

    /**
     * The reason in the {@code Ready} condition if the desired image cannot be pulled, so that the datastore still runs
     * its previous image.
     */
    public static final String IMAGE_MISSING = "ImageMissing";

    /** The reason in the {@code Ready} condition if etcd has used up its storage quota. */
    public static final String NO_SPACE = "NoSpace";

    private static final Logger LOG = LoggerFactory.getLogger(SharedStores.class);

    @Override
    public SharedDataStore apply(DataStore desired) {
        SpecValidator.check(desired);
        if (!StoreServer.isManaged(desired)) {
            new StoreCheck(stores, desired).require();
        }
        SharedDataStore handle = stores.changing(desired.name(), change -> {
            requireAllowedChange(desired);
            requireSameData(desired);
            change.write(desired);
            return handle(desired);
        });
        if (StoreServer.isManaged(desired)) {
            stores.make(desired); // Provision the datastore only now, because provisioning needs the stored spec.
            new StoreCheck(stores, desired).require();
        }
        prepareUpgrade(desired);
        conditions(desired).stream()
                .filter(condition -> condition.status() == Status.FALSE)
                .forEach(condition -> LOG.warn("datastore {}: {}", desired.name(), condition.message()));
        return handle;
    }

    @Override
    public DataStorePlan plan(DataStore desired) {
        SpecValidator.check(desired);
        requireAllowedChange(desired);
        List<FieldChange> changes = Changes.between(intact(desired.name()), desired);
        try {
            if (StoreServer.isManaged(desired)) {
                DataStorePlan plan = stores.plan(desired, changes);
                if (plan.steps().isEmpty() && plan.obstacles().isEmpty()) {
                    new StoreCheck(stores, desired).require();
                }
                return plan;
            }
            new StoreCheck(stores, desired).require();
            requireSameData(desired);
            return new DataStorePlan(desired.name(), changes, List.of(), List.of(), false);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.INVALID_SPEC || e.kind() == ErrorKind.CANCELLED) {
                throw e;
            }
            Obstacle blocker = new Obstacle(e.kind(), e.problem(), e.remedy());
            return new DataStorePlan(desired.name(), changes, List.of(), List.of(blocker), false);
        }
    }

    private void prepareUpgrade(DataStore spec) {
        if (StoreServer.isSql(spec)) {
            try (PostgresqlClient administrator = stores.database(spec)) {
                administrator.prepareUpgrade();
            }
        }
    }

    /** Returns the datastore's conditions other than {@code Ready}. */
    public List<Condition> conditions(DataStore spec) {
        return new StoreCheck(stores, spec).conditions(clock.instant());
    }

    /**
     * Checks whether tenants can use a datastore, even if its spec was not stored through {@link #apply}. If the spec
     * has changed and this library manages the datastore, the datastore is provisioned first.
     *
     * @param spec the stored spec
     * @param changed whether the spec may have changed, and so may point to a server that lacks the tenants' data
     * @return the {@link Condition#READY} condition; if it is false, its message has the problem and the remedy
     * @throws HcpException with kind {@code LOCKED} while another process changes the datastore
     */
    public Condition check(DataStore spec, boolean changed) {
        try {
            // A managed etcd is repaired even if its spec is refused, so it validates the spec itself.
            boolean validatesItself = spec.managedEtcd().isPresent();
            SpecValidator.check(
                    validatesItself ? spec.withManagedEtcd(ManagedEtcd.builder().build()) : spec);
            Optional<Condition> late = changed || validatesItself ? make(spec) : Optional.empty();
            Condition ready = new StoreCheck(stores, spec).ready();
            if (changed && ready.status() == Status.TRUE) {
                requireData(spec);
            }
            return late.filter(problem -> problem.status() == ready.status()).orElse(ready);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.LOCKED) {
                throw e; // Another process holds the datastore's lock, and that process reports the status.
            }
            return unusable(e);
        }
    }

    /**
     * Upgrades what earlier library versions created in the datastore. Marks each tenant as the owner of its data, and
     * grants the datastore's administrator the missing permissions on the tenants' roles.
     *
     * @param spec the stored spec
     * @param noted the ids of the tenants whose data is known to have an owner marker; this method adds to the set
     */
    public void claim(DataStore spec, Set<String> noted) {
        prepareUpgrade(spec);
        users.of(spec.name()).stream()
                .map(TenantRecord::spec)
                .filter(tenant -> tenant.tenantId().filter(noted::contains).isEmpty())
                .filter(tenant -> StorePart.of(stores, spec, tenant).claim())
                .forEach(tenant -> noted.add(tenant.tenantId().orElseThrow()));
    }

    /**
     * Compacts and defragments a full etcd. The etcd then accepts writes again, provided that its tenants have deleted
     * enough data. Only one process at a time may call this method.
     *
     * @param reported the current condition, with reason {@link #NO_SPACE}
     * @return the resulting {@code Ready} condition; if the attempt failed, its message has the cause
     */
    public Condition relieve(DataStore spec, Condition reported, Time time) {
        return new StoreCheck(stores, spec).relieve(reported, time);
    }

    /**
     * Provisions the datastore, and returns empty on success. If provisioning is incomplete, returns a condition
     * instead of throwing, because the datastore may already serve tenants.
     */
    private Optional<Condition> make(DataStore spec) {
        try {
            stores.make(spec);
            return Optional.empty();
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.COMPONENT_UNAVAILABLE) {
                return Optional.of(
                        new Condition(Condition.READY, Status.TRUE, IMAGE_MISSING, String.valueOf(e.getMessage())));
            }
            if (!e.retryable() || e.kind() == ErrorKind.LOCKED) {
                throw e;
            }
            return Optional.of(unusable(e));
        }
    }

    /** Returns a {@code Ready} condition with status false that describes the exception. */
    public static Condition unusable(HcpException problem) {
        String reason = problem.retryable() ? "NotReachable" : "NotUsable";
        return new Condition(
                Condition.READY,
                Status.FALSE,
                problem.kind() == ErrorKind.DISK_FULL ? NO_SPACE : reason,
                String.valueOf(problem.getMessage()));
    }

    private void requireAllowedChange(DataStore desired) {
        intact(desired.name()).ifPresent(stored -> SpecValidator.checkChange(stored, desired));
    }

    /**
     * If the endpoints have changed, checks that the tenants' data exists at the new endpoints. They could belong to a
     * different datastore.
     */
    private void requireSameData(DataStore desired) {
        Optional<List<String>> known =
                intact(desired.name()).map(found -> StoreServer.of(found).endpoints());
        boolean isMade = desired.managedEtcd().isPresent() || (known.isEmpty() && StoreServer.isManaged(desired));
        if (!isMade && !known.equals(Optional.of(StoreServer.of(desired).endpoints()))) {
            requireData(desired);
        }
    }

    /**
     * Returns the datastore's stored spec, or empty if the spec is missing or damaged. A damaged spec must not cause an
     * error here, because users repair it by applying the spec again.
     */
    private Optional<DataStore> intact(String name) {
        try {
            return stores.find(name);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.RECORD_DAMAGED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void requireData(DataStore desired) {
        List<String> without = users.of(desired.name()).stream()
                .filter(TenantRecord::bootstrapped)
                .map(TenantRecord::spec)
                .filter(tenant -> !StorePart.of(
                                stores, desired, tenant.tenantId().orElseThrow())
                        .observe()
                        .filled())
                .map(TenantControlPlane::name)
                .toList();
        if (!without.isEmpty()) {
            throw new InvalidSpecException(Problem.of(
                    "DataStoreInUse",
                    StoreServer.of(desired).field(),
                    StoreServer.of(desired).endpoints(),
                    "use the endpoints of the datastore that has the data of " + without
                            + ", or first restore that data to the new endpoints"));
        }
    }

    @Override
    public List<SharedDataStore> all() {
        return stores.names().stream()
                .flatMap(name -> stores.find(name).stream())
                .map(this::handle)
                .toList();
    }

    @Override
    public Optional<SharedDataStore> find(String name) {
        return Optional.of(name)
                // Look the name up in the list first, because the caller may pass an invalid name.
                .filter(stores.names()::contains)
                .flatMap(stores::find)
                .map(this::handle);
    }

    @Override
    public DataStoreSnapshot restore(String name, SnapshotSource snapshot, String id) {
        DataStore store = find(name)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND, "datastore \"" + name + "\" does not exist", "create it, then restore it"))
                .spec();
        return new StoreRestore(stores, users, snapshot).into(store, id);
    }

    @Override
    public void delete(String name) {
        List<String> names = stores.names();
        if (!names.contains(name)) {
            // This also covers invalid names, which the caller may pass.
            throw new HcpException(
                    ErrorKind.NOT_FOUND, "datastore \"" + name + "\" does not exist", "use one of " + names);
        }
        var _ = stores.changing(name, change -> {
            List<String> sharing =
                    users.of(name).stream().map(tenant -> tenant.spec().name()).toList();
            if (!sharing.isEmpty()) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "datastore \"%s\" is used by %s".formatted(name, sharing),
                        "take snapshots of these tenants if their data is needed, delete the tenants, then retry. On the Kubernetes backend, hcp drain moves them to another datastore instead");
            }
            change.remove();
            return true;
        });
    }

    private SharedDataStore handle(DataStore spec) {
        return new StoreHandle(stores, users, spec, clock);
    }
}
