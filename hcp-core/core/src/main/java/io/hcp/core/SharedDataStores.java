package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.core.internal.engine.DataStoreBackend;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.engine.Updates;
import io.hcp.core.internal.snapshot.SnapshotSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Registers, finds and unregisters the datastores that tenants share. Thread-safe.
 *
 * <pre>{@code
 * hcp.sharedDataStores().apply(Manifests.readDataStore(yaml));
 * hcp.create(spec.withDataStore(d -> d.name("shared")));
 * }</pre>
 */
public final class SharedDataStores {
    /** Only a safety limit, because the steps of a move have their own timeouts. */
    private static final Duration LONGEST_MOVE = Duration.ofHours(12);

    private final Engine engine;
    private final DataStoreBackend backend;

    SharedDataStores(Engine engine) {
        this.engine = engine;
        this.backend = engine.backend().dataStores();
    }

    /**
     * Registers a datastore for tenants to share; a tenant selects it with {@link DataStoreProfile#name()}. Blocking
     * and idempotent. The spec is stored only after a connection test. The datastore must be available, accept the
     * credentials in the {@code administrator} and {@code signer} secrets, isolate tenants from each other, and hold
     * the data of the tenants that already use it.
     *
     * <p>A managed etcd or a CloudNativePG cluster is created or changed after its spec is stored, and the call waits for it.
     *
     * <p>On the local backend, a secret is a directory below {@code secrets} in the data directory, with one file per
     * entry, and {@link LocalOptions#etcd} sets the etcd connector. On the Kubernetes backend, the Secrets and the
     * stored spec are in the tenants' namespace, and {@link KubernetesBackend#etcd} sets the connector.
     *
     * @throws InvalidSpecException if the spec is invalid, or would disconnect tenants from their data
     * @throws HcpException with kind {@code BLOCKED} and a remedy if the datastore is not fit for sharing,
     *     {@code UNSUPPORTED} if no connector is configured, {@code LOCKED} if another caller is changing the
     *     datastore, {@code PKI_DAMAGED}, {@code TIMEOUT} or {@code IO}
     */
    @CanIgnoreReturnValue
    public SharedDataStore apply(DataStore spec) {
        return backend.apply(spec);
    }

    /**
     * Returns what {@link #apply} would do, and changes nothing. A datastore that the user runs gets its connection test.
     *
     * @throws InvalidSpecException as {@link #apply} does; other failures are blockers of the plan
     */
    public DataStorePlan plan(DataStore spec) {
        return backend.plan(spec);
    }

    /**
     * Returns handles for all shared datastores, sorted by name.
     *
     * @throws HcpException with kind {@code RECORD_DAMAGED} or {@code IO}
     */
    public List<SharedDataStore> list() {
        return backend.all();
    }

    /**
     * Returns a handle for a shared datastore, or empty if {@link #apply} has not registered one with this
     * name.
     *
     * @throws HcpException as {@link #list} does
     */
    public Optional<SharedDataStore> get(String name) {
        return backend.find(name);
    }

    /**
     * Moves all tenants of a shared datastore to another datastore, one at a time and in the order of their names.
     * Blocking. The API of each tenant is unavailable while its data is copied. The first failure ends the call, and
     * calling it again continues. The drained datastore keeps its copies until {@link #confirmDrain}.
     *
     * @param target the name of another datastore, or {@link DataStoreProfile#DEDICATED_ETCD}
     * @return the names of the tenants that have left the datastore, including those of an earlier call
     * @throws HcpException with kind {@code NOT_FOUND} if the datastore does not exist, or the error of the first tenant
     *     that cannot move. The local backend moves no tenants
     * @see DataStoreProfile#moveFrom()
     */
    @CanIgnoreReturnValue
    public List<String> drain(String name, String target) {
        if (name.equals(target)) {
            throw new InvalidSpecException(Problem.of("MoveToItself", "target", target, "name another datastore"));
        }
        List<String> tenants = tenants(name, store -> store.name().equals(Optional.of(name)) || isLeaving(store, name));
        for (String tenant : tenants) {
            boolean isUnfinished = engine.get(tenant).stream()
                    .flatMap(found -> found.status().condition(Condition.DATA_MOVED).stream())
                    .anyMatch(condition -> condition.status() == Condition.Status.FALSE);
            update(
                            tenant,
                            store -> isUnfinished
                                    ? store.redirectedTo(target)
                                    : isLeaving(store, name) ? store : store.movedTo(target))
                    .awaitReady(LONGEST_MOVE);
        }
        return tenants;
    }

    /**
     * Confirms the moves of all tenants that have left a shared datastore, which deletes their copies in it. Blocking.
     *
     * @return the names of these tenants
     * @throws InvalidSpecException if the move of a tenant has not finished
     * @throws HcpException with kind {@code NOT_FOUND} if the datastore does not exist
     */
    @CanIgnoreReturnValue
    public List<String> confirmDrain(String name) {
        List<String> tenants = tenants(name, store -> isLeaving(store, name));
        for (String tenant : tenants) {
            // The operation waits for the API before it deletes the copy. The tenant may hibernate right after it.
            update(tenant, store -> isLeaving(store, name) ? store.confirmed() : store)
                    .operation()
                    .ifPresent(operation -> operation.await(LONGEST_MOVE));
        }
        return tenants;
    }

    private static boolean isLeaving(DataStoreProfile store, String name) {
        return store.moveFrom().equals(Optional.of(name));
    }

    private List<String> tenants(String name, Predicate<DataStoreProfile> selected) {
        if (get(name).isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "datastore \"" + name + "\" does not exist",
                    "use one of "
                            + list().stream().map(store -> store.spec().name()).toList());
        }
        return engine.list("").stream()
                .map(ControlPlane::spec)
                .filter(tenant -> selected.test(tenant.dataStore()))
                .map(TenantControlPlane::name)
                .sorted()
                .toList();
    }

    private ControlPlane update(String tenant, UnaryOperator<DataStoreProfile> change) {
        return new Updates(engine).update(tenant, spec -> spec.withDataStore(change.apply(spec.dataStore())));
    }

    /**
     * Replaces all data of a managed etcd with that of a snapshot of it. Blocking. The writes of all its tenants since the
     * snapshot are lost, and their APIs fail until the call has finished. After an interruption, call it again.
     *
     * @return the snapshot's metadata
     * @throws HcpException before anything is changed: with kind {@code NOT_FOUND} if the datastore does not exist,
     *     {@code UNSUPPORTED} if it is not a managed etcd, {@code SNAPSHOT_UNREADABLE}, or {@code LOCKED} while another
     *     process changes the datastore
     */
    @CanIgnoreReturnValue
    public DataStoreSnapshot restore(String name, DataStoreFile snapshot) {
        return restore(name, snapshot.source(), UUID.randomUUID().toString());
    }

    DataStoreSnapshot restore(String name, SnapshotSource snapshot, String id) {
        return backend.restore(name, snapshot, id);
    }

    /**
     * Unregisters a shared datastore. The datastore itself is not changed, except that a PostgreSQL cluster or etcd created by
     * {@link #apply} is deleted with its volumes.
     *
     * @throws HcpException with kind {@code BLOCKED} if tenants use the datastore or data kept from deleted tenants
     *     would be lost, {@code NOT_FOUND} if the datastore does not exist, or as {@link #list} does
     */
    public void delete(String name) {
        backend.delete(name);
    }
}
