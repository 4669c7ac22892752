package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Backend;
import io.hcp.api.ControlPlane;
import io.hcp.api.Installation;
import io.hcp.api.Operation;
import io.hcp.api.SharedDataStore;
import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantWatch;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.usage.FleetUsage;
import io.hcp.api.usage.UsageMeter;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.engine.TenantQueries;
import io.hcp.core.internal.engine.Updates;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Creates, updates and deletes hosted Kubernetes control planes, one for each tenant.
 *
 * <pre>{@code
 * try (HostedControlPlanes hcp = HostedControlPlanes.local()) {
 *     var acme = TenantControlPlane.builder().name("acme").kubernetesVersion("1.36.3").build();
 *     ControlPlane controlPlane = hcp.apply(acme).awaitReady(Duration.ofMinutes(30));
 *     // By default, a kubeconfig has the role cluster-admin.
 *     String kubeconfig = controlPlane.kubeconfig(k -> k.user("ops"));
 *     hcp.delete("acme").await(Duration.ofMinutes(2));
 * }
 * }</pre>
 *
 * <p>{@link #local()} runs control planes as local processes. To run them as pods, pass a {@link KubernetesBackend} to
 * {@link #on(Backend)}.
 *
 * <p>Methods that start an operation validate their arguments, compute a plan and return a handle, while the operation
 * continues in the background. An operation can be interrupted at any point, even by a crash: repeat the call to resume
 * it. Thread-safe.
 */
public final class HostedControlPlanes implements AutoCloseable {
    private final Engine engine;
    private final Maintenance maintenance;
    private final TenantQueries queries;

    private HostedControlPlanes(Engine engine) {
        this.engine = engine;
        this.maintenance = new Maintenance(engine);
        this.queries = new TenantQueries(
                List.of(engine.backend().directory()), engine.backend().time());
    }

    /** Opens the local backend with the defaults of {@link LocalOptions}. See {@link #local(Consumer)}. */
    public static HostedControlPlanes local() {
        return local(options -> {});
    }

    /**
     * Opens the local backend, which runs control planes as unprivileged processes on this machine. Linux only. Close
     * the result to release the tenants. {@link LocalOptions} describes how they are supervised.
     *
     * @param options overrides the defaults
     * @throws InvalidSpecException if an option is invalid
     */
    public static HostedControlPlanes local(Consumer<LocalOptions> options) {
        Map<String, String> environment = System.getenv();
        Path home = LocalOptions.home(System.getProperty("user.home", ""), environment);
        LocalOptions chosen = new LocalOptions(environment, home);
        options.accept(chosen);
        return new HostedControlPlanes(LocalEngine.open(chosen));
    }

    /** Opens a backend without a listener. Closing the result releases its tenant leases and closes the backend. */
    public static HostedControlPlanes on(Backend backend) {
        return on(backend, HcpListener.NONE);
    }

    /**
     * Opens a backend. Closing the result releases its tenant leases and closes the backend.
     *
     * @param listener receives all events, such as the progress of operations
     */
    public static HostedControlPlanes on(Backend backend, HcpListener listener) {
        return new HostedControlPlanes(BackendEngine.open(backend, listener));
    }

    /**
     * Returns the action that {@link #install} would take for each object. Changes nothing.
     *
     * @throws HcpException as {@link #install} does
     */
    public Installation planInstall() {
        return engine.backend().install(false);
    }

    /**
     * Installs the CRDs and ClusterRoles that all tenants need in the under cluster (management cluster). Blocks until
     * the API server serves the custom resources. Idempotent: objects that are up to date, or that a newer version of
     * the library installed, are not changed.
     *
     * <p>{@link KubernetesBackend} lists the permissions that this method and the others need.
     *
     * @return a printable report of the action taken for each object
     * @throws HcpException with kind {@code UNSUPPORTED} on the local backend, {@code BLOCKED} if an object with the
     *     same name does not belong to this library or a permission is missing, {@code TIMEOUT} if a resource is not
     *     served in time, or {@code IO}
     */
    public Installation install() {
        return engine.backend().install(true);
    }

    /**
     * Returns the plan that {@link #apply(TenantControlPlane)} would execute. Changes nothing.
     *
     * @return the plan, with any blockers in {@link Plan#obstacles()}; it has no steps if the tenant already matches
     *     the spec
     * @throws InvalidSpecException if the spec is invalid
     * @throws HcpException with kind {@code IO}, {@code RECORD_DAMAGED} or {@code PKI_DAMAGED} if the tenant's current
     *     state cannot be read
     */
    public Plan plan(TenantControlPlane wanted) {
        return engine.plan(wanted);
    }

    /**
     * Starts creating or updating a tenant to match a spec. The local backend also supervises the tenant's processes
     * from then on. The spec replaces the stored one, so use {@link #update} if others change the tenant too.
     *
     * <p>A new tenant is visible to all processes when this method returns: {@link #get} finds it and {@link #delete}
     * removes it, even if the operation fails.
     *
     * <p>This call cancels a background reconcile of the tenant that {@link #maintain} started in any process. It waits
     * some seconds for that reconcile to stop, and at most 20 seconds if it runs in another process. An operation that
     * a user requested is not cancelled: if another process that calls {@link #maintain} is running such an operation,
     * this call fails with {@code LOCKED} after the 20 seconds.
     *
     * @return a handle; call {@link ControlPlane#awaitReady} to wait for the operation
     * @throws InvalidSpecException if the spec is invalid
     * @throws HcpException with kind {@code DELETING}, {@code PKI_DAMAGED}, {@code BLOCKED} or {@code DISK_FULL} if a
     *     precondition of the plan fails, with kind {@code LOCKED} if another process holds the tenant's lease or an
     *     explicitly requested operation is running on the tenant, or with kind {@code IO}
     */
    public ControlPlane apply(TenantControlPlane wanted) {
        return engine.apply(wanted);
    }

    /**
     * Starts creating a tenant like {@link #apply(TenantControlPlane)}, but fails if a tenant with this name exists. Of
     * several concurrent callers, even in different processes, exactly one creates the tenant.
     *
     * <p>If this process exits before the tenant is ready, {@link #reconcile} or {@link #apply(TenantControlPlane)}
     * completes the creation.
     *
     * @return a handle; call {@link ControlPlane#awaitReady} to wait for the operation
     * @throws HcpException with kind {@code BLOCKED} if the tenant exists, {@code DELETING} if it is being deleted, or
     *     as {@link #apply(TenantControlPlane)} does; nothing has been written in these cases
     */
    public ControlPlane create(TenantControlPlane wanted) {
        return engine.create(wanted);
    }

    /**
     * Changes the stored spec of a tenant, without losing the changes of other clients. Never creates a tenant. Waits
     * up to 15 minutes for a running operation on the tenant, and returns once the new spec is stored.
     *
     * @param change gets the stored spec. It is called again after a conflict, so it must have no side effects
     * @return a handle; call {@link ControlPlane#awaitReady} to wait for the rollout
     * @throws HcpException with kind {@code NOT_FOUND}, or as {@link #apply(TenantControlPlane)} does
     */
    public ControlPlane update(String name, UnaryOperator<TenantControlPlane> change) {
        return new Updates(engine).update(name, change);
    }

    /** Hibernates a tenant, which stops all its components. An {@link #update} that sets {@code lifecycle.hibernated}. */
    public ControlPlane hibernate(String name) {
        return update(name, spec -> spec.withLifecycle(spec.lifecycle().withHibernated(true)));
    }

    /** Starts waking a tenant. It then ignores its awake hours until {@code lifecycle.hibernated} is removed. */
    public ControlPlane wake(String name) {
        return update(name, spec -> spec.withLifecycle(spec.lifecycle().awake()));
    }

    /**
     * Returns the plan for changing a spec that {@link #get} has returned. Changes nothing.
     *
     * @throws HcpException with kind {@code PLAN_STALE} if the stored spec has changed since, or {@code NOT_FOUND}
     */
    public Plan planUpdate(TenantControlPlane current, UnaryOperator<TenantControlPlane> change) {
        return new Updates(engine).plan(current, change);
    }

    /**
     * Starts executing exactly the given plan.
     *
     * @param plan a plan of a spec, an update or a reconcile; or one of a rotation, an upgrade or an adoption that this
     *     instance has made
     * @throws HcpException as {@link #apply(TenantControlPlane)} does, or with kind {@code PLAN_STALE}, before any
     *     change, if planning again gives a different plan
     * @throws IllegalArgumentException for a deletion plan; pass those to {@link #delete(Plan)}
     */
    public ControlPlane apply(Plan plan) {
        return engine.apply(plan);
    }

    /**
     * Returns the plan that {@link #reconcile} would execute: the steps that fix drift from the stored spec, or the
     * remaining steps of an interrupted operation. The plan is empty if there are none. Changes nothing.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant does not exist, or {@code IO}
     */
    public Plan plan(String name) {
        return engine.planReconcile(name);
    }

    /**
     * Returns the plan that {@link #maintain} would execute. This is {@link #plan(String)}, but on the Kubernetes
     * backend it first checks the RBAC objects, add-ons and configuration inside the tenant. Changes nothing.
     *
     * @throws HcpException as {@link #plan(String)} does, or with kind {@code TENANT_API} if the tenant's API server
     *     does not respond at its address
     */
    public Plan planMaintenance(String name) {
        return engine.planMaintenance(name);
    }

    /**
     * Returns the plan that {@link #delete} would execute. Changes nothing.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant does not exist, or {@code IO}
     */
    public Plan planDelete(String name) {
        return engine.planDelete(name);
    }

    /**
     * Starts reconciling a tenant with its stored spec, or resumes an interrupted operation or deletion. The local
     * backend also supervises the tenant's processes from then on. Idempotent, so a control loop can call it
     * repeatedly: it does nothing if the tenant is up to date.
     *
     * @return the operation; call {@link Operation#await} to wait for it
     * @throws HcpException as {@link #apply(TenantControlPlane)} does, or with kind {@code NOT_FOUND} if the tenant
     *     does not exist
     */
    public Operation reconcile(String name) {
        return engine.reconcile(name);
    }

    /**
     * Starts restoring a tenant from a snapshot that {@link ControlPlane#snapshot} wrote. The operation verifies the
     * whole snapshot, stops the control plane, replaces its data and starts it again. The tenant keeps its spec, CAs
     * and keys. A missing tenant is created; see {@link Snapshots#restore}.
     *
     * @param snapshot its file must be kept until the operation ends
     * @return a handle; call {@link ControlPlane#awaitReady} to wait for the operation
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the snapshot's header cannot be read,
     *     {@code BLOCKED} if the tenant exists and the snapshot belongs to a different tenant, or as
     *     {@link #apply(TenantControlPlane)} does
     */
    public ControlPlane restore(String name, SnapshotFile snapshot) {
        return engine.restore(name, snapshot.source());
    }

    /**
     * Restores a tenant's data to a point in time, without affecting other tenants in the same datastore. Blocks for
     * minutes while it {@link ControlPlane#snapshot(Instant, OutputStream, String) takes a snapshot} of that point in
     * time, then starts to {@link #restore(String, SnapshotFile) restore} it.
     *
     * @param moment must be after the datastore's first backup, and within the backup retention period
     * @return a handle; call {@link ControlPlane#awaitReady} to wait for the operation
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant does not exist, or as the two linked methods do
     */
    public ControlPlane restore(String name, Instant moment) {
        return new PointInTime(this).restore(name, moment, () -> {});
    }

    /**
     * Starts reconciling all tenants of the backend in the background, until this instance is closed. This applies
     * specs written with {@code kubectl} or GitOps, reverts drift, resumes interrupted operations and renews
     * certificates. Does nothing if background reconciliation is already running.
     *
     * <p>A tenant is reconciled within a second or two of a change, and all tenants every half day. A failed reconcile
     * is retried with a backoff of up to five minutes. The API of an idle tenant is probed every 10 to 15 minutes.
     *
     * <p>Any number of processes can call this method. They divide the tenants among themselves, one process per
     * tenant. When a process exits, the others take over its tenants within 16 seconds.
     *
     * <p>This method also executes each {@code TenantOperation} resource that needs no snapshot storage: rotations,
     * upgrades, adoptions and point-in-time restores. The others wait for a process with storage, and say so.
     *
     * <p>On the local backend, a process takes all tenants that no other process holds, and keeps them until it exits
     * or closes this instance. Another process that reconciles the same data directory then takes them over within
     * seconds.
     *
     * @throws HcpException with kind {@code UNSUPPORTED} on a custom backend
     */
    public void maintain() {
        maintenance.start(new LibraryRequestHandler(this, Optional.empty()));
    }

    /**
     * Like {@link #maintain()}, but also handles the custom resources that need snapshot storage:
     * {@code TenantSnapshot}, {@code TenantSnapshotSchedule}, and a {@code TenantOperation} that restores a snapshot.
     * Each such resource is handled by the first process that picks it up.
     *
     * @param snapshots the snapshot storage; must be the same for all processes that reconcile these tenants
     * @throws HcpException with kind {@code UNSUPPORTED} on the local backend, which has no custom resources
     */
    public void maintain(SnapshotDirectory snapshots) {
        maintenance.answer(new LibraryRequestHandler(this, Optional.of(snapshots)));
    }

    /**
     * Like {@link #maintain(SnapshotDirectory)}, but stores snapshots in a bucket.
     *
     * @param snapshots must be the same bucket for all processes that reconcile these tenants
     */
    public void maintain(SnapshotBucket snapshots) {
        maintenance.answer(new LibraryRequestHandler(this, Optional.of(snapshots)));
    }

    /** Returns the API for rotating the CAs and keys of tenants. */
    public Rotations rotations() {
        return new Rotations(engine);
    }

    /** Returns the API for staged Kubernetes upgrades, with preflight checks and rollback. */
    public Upgrades upgrades() {
        return new Upgrades(engine, tenant -> {});
    }

    /** Returns the API for the snapshots in a directory. */
    public Snapshots snapshots(SnapshotDirectory directory) {
        return new Snapshots(this, directory);
    }

    /** Returns the API for the snapshots in a bucket. */
    public Snapshots snapshots(SnapshotBucket bucket) {
        return new Snapshots(this, bucket);
    }

    /** Returns the API for the datastores that tenants share. */
    public SharedDataStores sharedDataStores() {
        return new SharedDataStores(engine);
    }

    /** Returns the API for monitoring systems. */
    public Monitoring monitoring() {
        return new Monitoring(engine, maintenance);
    }

    /** Returns the API for adopting running tenants from Kamaji. */
    public Adoptions adoptions() {
        return new Adoptions(engine);
    }

    /**
     * Returns a handle for the tenant, or empty if the tenant does not exist. This takes no lock, so it also works
     * while another process is changing the tenant.
     */
    public Optional<ControlPlane> get(String name) {
        return engine.get(name);
    }

    /**
     * Returns handles for all tenants, sorted by name. Takes no lock. A tenant whose stored spec is damaged is skipped
     * with a warning in the log; {@link #get} reports the damage, and {@link #delete} removes the tenant.
     */
    public List<ControlPlane> list() {
        return list("");
    }

    /** Like {@link #list()}, for the tenants that match a selector such as {@code customer=acme,tier in (a,b)}. */
    public List<ControlPlane> list(String selector) {
        return engine.list(selector);
    }

    /**
     * Returns the status of the tenants that match a label selector, sorted by name. The empty selector matches all.
     * The Kubernetes backend needs one request for every 500 tenants.
     */
    public List<TenantSummary> summaries(String selector) {
        return queries.summaries(selector);
    }

    /** Watches the tenants that match a label selector, until the watch or this instance is closed. */
    public TenantWatch watch(String selector, Consumer<TenantEvent> listener) {
        return queries.watch(selector, listener);
    }

    /** Same as {@link SharedDataStores#apply}. */
    @CanIgnoreReturnValue
    public SharedDataStore apply(DataStore wanted) {
        return sharedDataStores().apply(wanted);
    }

    /** Same as {@link SharedDataStores#list}. */
    public List<SharedDataStore> dataStores() {
        return sharedDataStores().list();
    }

    /** Same as {@link SharedDataStores#get}. */
    public Optional<SharedDataStore> dataStore(String name) {
        return sharedDataStores().get(name);
    }

    /** Same as {@link SharedDataStores#delete}. */
    public void deleteDataStore(String name) {
        sharedDataStores().delete(name);
    }

    /**
     * Measures the resource usage of all tenants, and the available capacity, over a time window that starts now.
     * Blocks for the window, plus the time for a reading at its start and end.
     *
     * <p>In pods, CPU and memory need metrics-server or role {@code hcp-usage}. The result says which values are missing.
     *
     * @param window see {@link ControlPlane#usage}
     * @return the usage, with the noisiest tenant first
     * @throws IllegalArgumentException if the window is zero or negative
     * @throws HcpException as {@link #list} does, or with kind {@code CANCELLED} if this thread is interrupted
     */
    public FleetUsage fleet(Duration window) {
        return engine.metering().fleet(window);
    }

    /** Returns a meter that measures like {@link #fleet}, repeatedly. It has already taken its first reading. */
    public UsageMeter meter() {
        return engine.metering().meter();
    }

    /**
     * Returns the earliest certificate expiry of each tenant, by tenant name. Omits tenants with damaged certificates,
     * or none yet. On the Kubernetes backend this takes one request for any number of tenants.
     *
     * @throws HcpException as {@link #list} does
     */
    public Map<String, Instant> certificateExpiries() {
        return engine.backend().certificateExpiries();
    }

    /**
     * Starts deleting a tenant: first its processes, then its data, certificates and logs. The stored
     * {@code spec.lifecycle.deletionPolicy} decides what happens to the data; see {@link DeletionPolicy}.
     *
     * <p>First cancels any other operation on the tenant, and waits for it to stop. This covers this process and, on
     * the Kubernetes backend, all processes that call {@link #maintain}.
     *
     * @return the operation; call {@link Operation#await} to wait for it
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant does not exist, or {@code LOCKED} if it is already
     *     being deleted or another process does not release its lease
     */
    public Operation delete(String name) {
        return engine.delete(name);
    }

    /**
     * Starts deleting a tenant with exactly the given plan.
     *
     * @param plan a result of {@link #planDelete}
     * @throws HcpException as {@link #delete(String)} does, or with kind {@code PLAN_STALE}, before any change, if
     *     planning again gives a different plan
     * @throws IllegalArgumentException if the plan is not a deletion plan
     */
    public Operation delete(Plan plan) {
        return engine.delete(plan);
    }

    /**
     * Cancels running operations, waits for their steps to stop, and releases all tenant leases. Afterwards
     * {@link #apply}, {@link #delete}, {@link #maintain} and the usage measurements throw
     * {@link IllegalStateException}. Tenants keep running, except with {@link LocalOptions#ephemeral}, which stops and
     * removes them.
     */
    @Override
    public void close() {
        queries.close();
        maintenance.close();
        engine.close();
    }

    /** Returns a text that identifies the backend. */
    @Override
    public String toString() {
        return engine.toString();
    }
}
