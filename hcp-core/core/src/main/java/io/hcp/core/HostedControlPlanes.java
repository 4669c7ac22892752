package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Backend;
import io.hcp.api.ControlPlane;
import io.hcp.api.Installation;
import io.hcp.api.Operation;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.spi.ControlPlaneBackend;
import io.hcp.api.usage.FleetUsage;
import io.hcp.api.usage.UsageMeter;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.engine.EngineBackend;
import io.hcp.core.internal.progress.ListenerDispatch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives tenants control planes of their own, and takes them back. Thread-safe.
 *
 * <p>Methods that begin work check what they were given, work out what to do, and return a handle; the work goes on in
 * the background. It can be interrupted at any point, even by the end of the process: the same call made again goes on
 * where it stopped.
 */
public final class HostedControlPlanes implements AutoCloseable {
    private final Engine engine;
    private final Maintenance maintenance;

    private HostedControlPlanes(Engine engine) {
        this.engine = engine;
        this.maintenance = new Maintenance(engine);
    }

    /**
     * Runs control planes as processes of this machine, without privileges. Linux only.
     *
     * @return with the defaults of {@link LocalOptions}
     */
    public static HostedControlPlanes local() {
        return local(options -> {});
    }

    /**
     * Runs control planes as processes of this machine, without privileges. Linux only.
     *
     * <p>They listen on the loopback address alone. After {@link #apply} this process restarts components of the tenant that end or
     * stop answering. After {@link #close()}, or when the process was killed, tenants run on, and nobody restarts what ends. Call
     * {@link #maintain} after a start to take care of all tenants again: it also finishes what was interrupted, and renews
     * certificates once two thirds of their life are over. Without it, only {@link #apply} and {@link #reconcile} do so.
     *
     * <p>Authorities that a description names are read from {@code secrets/NAME/tls.crt} and {@code tls.key} in the data
     * directory, as PEM, when the tenant is created.
     *
     * @param options changes the defaults
     * @return close it to let go of the tenants
     * @throws InvalidSpecException if an option breaks a rule
     */
    public static HostedControlPlanes local(Consumer<LocalOptions> options) {
        Map<String, String> environment = System.getenv();
        Path home = LocalOptions.home(System.getProperty("user.home", ""), environment);
        LocalOptions chosen = new LocalOptions(environment, home);
        options.accept(chosen);
        return new HostedControlPlanes(LocalEngine.open(chosen));
    }

    /**
     * Runs control planes on a backend, and tells nobody what happens.
     *
     * @param backend where; closed with what is returned
     * @return close it to let go of the tenants
     */
    public static HostedControlPlanes on(Backend backend) {
        return on(backend, HcpListener.NONE);
    }

    /**
     * Runs control planes on a backend.
     *
     * @param backend where; closed with what is returned
     * @param listener hears of everything
     * @return close it to let go of the tenants
     */
    public static HostedControlPlanes on(Backend backend, HcpListener listener) {
        if (backend instanceof KubernetesBackend pods) {
            return new HostedControlPlanes(new Engine(pods.open(), new ListenerDispatch(listener)));
        }
        if (!(backend instanceof ControlPlaneBackend known)) {
            throw new IllegalArgumentException(
                    backend.getClass() + " is no backend: let it implement " + ControlPlaneBackend.class.getName());
        }
        return new HostedControlPlanes(new Engine(EngineBackend.of(known), new ListenerDispatch(listener)));
    }

    /**
     * Works out what {@link #install} would do. Changes nothing.
     *
     * @return what it would do about each object
     * @throws HcpException as {@link #install} does
     */
    public Installation planInstall() {
        return engine.backend().install(false);
    }

    /**
     * Makes what the library needs in the under cluster once for all tenants: the definition of its custom resource, and
     * roles. Blocks until the resource is served. It can be called again and again: what is as it should be is not written,
     * and what a newer version of the library made is left alone.
     *
     * <p>Needs the right to write definitions and roles, with all rights that are in these roles. What comes later does
     * not: bind the roles {@code hcp} and {@code hcp-tenants} to whom the library runs as. {@code view}, {@code edit} and
     * {@code admin} of namespaces get rights on tenants by themselves.
     *
     * @return what was done about each object; print it
     * @throws HcpException with kind {@code UNSUPPORTED} on the local backend, {@code BLOCKED} if an object of that name
     *     is somebody else's or the right to write it is missing, {@code TIMEOUT} if the resource is not served, or
     *     {@code IO}
     */
    public Installation install() {
        return engine.backend().install(true);
    }

    /**
     * Works out what {@link #apply(TenantControlPlane)} would do. Changes nothing.
     *
     * @param wanted the description
     * @return the plan; empty if the tenant is as described; with its obstacles if it could not be applied
     * @throws InvalidSpecException if the description breaks a rule
     * @throws HcpException with kind {@code IO}, {@code RECORD_DAMAGED} or {@code PKI_DAMAGED} if what is there cannot be read
     */
    public Plan plan(TenantControlPlane wanted) {
        return engine.plan(wanted);
    }

    /**
     * Begins to bring a tenant to its description, making it if there is none, and watches over it from then on. A new tenant
     * exists when this returns, also for other processes: {@link #get} finds it, and {@link #delete} removes it, whatever
     * becomes of the work.
     *
     * @param wanted the description
     * @return a handle; {@link ControlPlane#awaitReady} waits for the work
     * @throws InvalidSpecException if the description breaks a rule
     * @throws HcpException with the kind of the plan's obstacle, if there is one: {@code DELETING}, {@code PKI_DAMAGED},
     *     {@code BLOCKED}, {@code DISK_FULL}; with kind {@code LOCKED} if another process holds the tenant or an operation
     *     on it is under way that somebody asked for; or {@code IO}. What {@link #maintain} does, in whatever process, is
     *     cancelled instead, for which this waits for some seconds, 20 at most in another process; if that one maintains tenants
     *     and does what somebody asked for, {@code LOCKED} comes after these 20 seconds
     */
    public ControlPlane apply(TenantControlPlane wanted) {
        return engine.apply(wanted);
    }

    /**
     * Begins to make a tenant, as {@link #apply(TenantControlPlane)} does, but leaves a tenant alone that has this name already. Of
     * several callers, in whatever processes, one makes the tenant.
     *
     * <p>If this process ends before the tenant is ready, {@link #reconcile} or {@link #apply(TenantControlPlane)} finishes its creation.
     *
     * @param wanted the description
     * @return a handle; {@link ControlPlane#awaitReady} waits for the work
     * @throws HcpException with kind {@code BLOCKED} if there is a tenant of this name, {@code DELETING} if it is being deleted,
     *     or as {@link #apply(TenantControlPlane)} does; then nothing was written
     */
    public ControlPlane create(TenantControlPlane wanted) {
        return engine.create(wanted);
    }

    /**
     * Begins to carry out exactly this plan.
     *
     * @param plan as {@link #plan(TenantControlPlane)} or {@link #plan(String)} returned it
     * @return a handle
     * @throws HcpException as {@link #apply(TenantControlPlane)} does, and with kind {@code PLAN_STALE} if another plan
     *     would be made now; then nothing was done
     * @throws IllegalArgumentException if it is the plan of a deletion, which {@link #delete(Plan)} takes
     */
    public ControlPlane apply(Plan plan) {
        return engine.apply(plan);
    }

    /**
     * Works out what {@link #reconcile} would do: how what runs differs from what the stored description says, or what is
     * left of an interrupted operation. Changes nothing.
     *
     * @param name the tenant's name
     * @return the plan; empty if nothing has drifted
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant, or {@code IO}
     */
    public Plan plan(String name) {
        return engine.planReconcile(name);
    }

    /**
     * Works out what {@link #maintain} would do: {@link #plan(String)}, after checking the roles, add-ons and configuration inside a
     * tenant in pods. Changes nothing.
     *
     * @param name the tenant's name
     * @return the plan
     * @throws HcpException as {@link #plan(String)} does, and with kind {@code TENANT_API} if the tenant does not answer at its address
     */
    public Plan planMaintenance(String name) {
        return engine.planMaintenance(name);
    }

    /**
     * Works out what {@link #delete} would do. Changes nothing.
     *
     * @param name the tenant's name
     * @return the plan
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant, or {@code IO}
     */
    public Plan planDelete(String name) {
        return engine.planDelete(name);
    }

    /**
     * Begins to bring a tenant back to its stored description, to go on with an interrupted operation, or to finish an
     * interrupted deletion, and watches over it from then on. For whoever maintains tenants: it can be called again and
     * again, and does nothing where nothing has to be done.
     *
     * @param name the tenant's name
     * @return the work; {@link Operation#await} waits for it
     * @throws HcpException as {@link #apply(TenantControlPlane)} does, and with kind {@code NOT_FOUND} if there is no such
     *     tenant
     */
    public Operation reconcile(String name) {
        return engine.reconcile(name);
    }

    /**
     * Begins to restore a tenant from a snapshot that {@link ControlPlane#snapshot} wrote: all of it is read and checked
     * first, then the control plane is stopped, its data replaced, and the control plane started. Description, authorities
     * and keys stay as they are. If there is no tenant of this name, it is made as the snapshot has it, with the same
     * authorities; under another name than the snapshot's it gets an id of its own, and is a copy.
     *
     * <p>Clients see no older {@code resourceVersion} than before; watches end, and what they follow is listed anew. Until all
     * data is there, no other call starts the tenant. The same call made again goes on where this one stopped.
     *
     * @param name the tenant's name
     * @param snapshot which; to be kept until the operation is done
     * @return a handle; {@link ControlPlane#awaitReady} waits for the end of the work
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if its beginning cannot be read, {@code BLOCKED} if it is of
     *     another tenant than the one that has this name, or as {@link #apply(TenantControlPlane)} does
     */
    public ControlPlane restore(String name, SnapshotFile snapshot) {
        return engine.restore(name, snapshot.source());
    }

    /**
     * Brings back what a tenant had stored at a moment; its neighbours in the same datastore keep theirs. Blocks for minutes,
     * until that is {@link ControlPlane#snapshot(Instant, OutputStream, String) read}, then begins to {@link #restore(String,
     * SnapshotFile) restore} it.
     *
     * @param name the tenant's name
     * @param moment after the first backup of its datastore, and not longer ago than backups are kept
     * @return a handle; {@link ControlPlane#awaitReady} waits for the end of the work
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant, or as the two calls do that this one makes
     */
    public ControlPlane restore(String name, Instant moment) {
        return new PointInTime(this).restore(name, moment, () -> {});
    }

    /**
     * Begins to look after all tenants of the backend, until this is closed: what {@code kubectl} or GitOps wrote is carried
     * out, what was changed or deleted by others is mended, interrupted work is finished, and certificates are renewed. Each
     * tenant is reconciled within a second or two of a change, and all of them in passes that are spread over half a day;
     * one that something went wrong with is tried again after pauses of up to five minutes. What is called on this object
     * or by another process goes first: it cancels what is being done with the tenant unasked, which is begun again later.
     * Tenants at rest are looked into every 10 to 15 minutes, at their own addresses, where these can be reached from here.
     *
     * <p>Any number of processes may do so at the same time. They share the tenants, each being looked after by one, and
     * within 16 seconds of the end of a process the others have taken over its share. Does nothing if it has begun already.
     *
     * <p>It also executes each {@code TenantOperation} that needs no snapshot storage: rotations, upgrades, and restores to a moment.
     * Objects that need storage wait for a process that has some, and say so in their status.
     *
     * <p>On the local backend, a process takes all tenants that no other process holds, and keeps them until it ends or closes this.
     * Another one that maintains the same data directory then takes them within seconds.
     *
     * @throws HcpException with kind {@code UNSUPPORTED} on a backend that is not part of this library
     */
    public void maintain() {
        maintenance.start(new LibraryRequestHandler(this, Optional.empty()));
    }

    /**
     * Does what {@link #maintain()} does, and what needs snapshot storage: {@code TenantSnapshot}, {@code TenantSnapshotSchedule}, and
     * a {@code TenantOperation} that restores a snapshot. Whichever process comes first does it.
     *
     * @param snapshots where snapshots are written to and restored from; the same for all processes that look after these tenants
     * @throws HcpException with kind {@code UNSUPPORTED} on the local backend, which has no such objects
     */
    public void maintain(SnapshotDirectory snapshots) {
        maintenance.answer(new LibraryRequestHandler(this, Optional.of(snapshots)));
    }

    /**
     * Does what {@link #maintain(SnapshotDirectory)} does, with snapshots in a bucket.
     *
     * @param snapshots the same bucket in all processes that maintain these tenants
     */
    public void maintain(SnapshotBucket snapshots) {
        maintenance.answer(new LibraryRequestHandler(this, Optional.of(snapshots)));
    }

    /** {@return what replaces the authorities and keys of tenants} */
    public Rotations rotations() {
        return new Rotations(engine);
    }

    /** {@return what brings tenants to later versions of Kubernetes, with a preflight and a way back} */
    public Upgrades upgrades() {
        return new Upgrades(engine, tenant -> {});
    }

    /** {@return what takes running tenants over from Kamaji} */
    public Adoptions adoptions() {
        return new Adoptions(engine);
    }

    /**
     * Looks a tenant up. Needs no lock: the tenant may be held by another process.
     *
     * @param name the tenant's name
     * @return a handle, if there is such a tenant
     */
    public Optional<ControlPlane> get(String name) {
        return engine.get(name);
    }

    /**
     * Looks all tenants up. Needs no lock. A tenant whose stored description is damaged is left out, with a warning in
     * the log; {@link #get} tells what is wrong with it, {@link #delete} removes it.
     *
     * @return handles, sorted by name
     */
    public List<ControlPlane> list() {
        return engine.list();
    }

    /**
     * Connects to an etcd that tenants are to share, and stores how it is reached, so that tenants can name it in {@link
     * DataStoreProfile#name()}. Nothing is stored unless it serves, accepts both secrets, keeps tenants apart, and has the data
     * of the tenants that share it already. Blocks. It can be called again and again.
     *
     * <p>On the local backend, secrets are directories below {@code secrets} in the data directory, with a file for each entry,
     * and {@link LocalOptions#etcd} says what to connect with. On the kubernetes backend they are Secrets in the namespace of the
     * tenants, the description is an object there, and {@link KubernetesBackend#etcd} says what to connect with.
     *
     * @param wanted the description
     * @return a handle
     * @throws InvalidSpecException if the description breaks a rule, or leads tenants away from their data
     * @throws HcpException with kind {@code BLOCKED} if tenants must not share it as it is, saying what to change; {@code
     *     UNSUPPORTED} if there is nothing to connect with; {@code LOCKED} if somebody else changes it; {@code PKI_DAMAGED}, {@code
     *     TIMEOUT} or {@code IO}
     */
    @CanIgnoreReturnValue
    public SharedDataStore apply(DataStore wanted) {
        return engine.backend().dataStores().apply(wanted);
    }

    /**
     * Looks up the datastores that tenants share.
     *
     * @return handles, sorted by name
     * @throws HcpException with kind {@code RECORD_DAMAGED} or {@code IO}
     */
    public List<SharedDataStore> dataStores() {
        return engine.backend().dataStores().all();
    }

    /**
     * Looks up a datastore that tenants share.
     *
     * @param name its name
     * @return a handle, if {@link #apply(DataStore)} has stored one
     * @throws HcpException as {@link #dataStores} does
     */
    public Optional<SharedDataStore> dataStore(String name) {
        return engine.backend().dataStores().find(name);
    }

    /**
     * Forgets how a datastore is reached. The datastore itself stays as it is, unless it is a PostgreSQL cluster that {@link
     * #apply(DataStore)} had made: that is deleted with its volumes.
     *
     * @param name its name
     * @throws HcpException with kind {@code BLOCKED} if tenants share it or would lose what was retained, {@code NOT_FOUND}
     *     if there is none of this name, or as {@link #dataStores} does
     */
    public void deleteDataStore(String name) {
        engine.backend().dataStores().delete(name);
    }

    /**
     * Measures what all tenants use, and what there is for them, over a span that begins now. Blocks for the span, and as
     * long as reading takes at its beginning and end. On the kubernetes backend, CPU and memory are asked of each node once,
     * which needs role {@code hcp-usage}; and each API server is asked for its metrics, eight at a time. What cannot be read is
     * missing in the result, with a reason.
     *
     * @param window the span, as {@link ControlPlane#usage} has it
     * @return what was used in the span, the noisiest tenant first
     * @throws IllegalArgumentException if the span is zero or negative
     * @throws HcpException as {@link #list} does, or with kind {@code CANCELLED} if this thread is interrupted
     */
    public FleetUsage fleet(Duration window) {
        return engine.metering().fleet(window);
    }

    /**
     * Begins to measure all tenants again and again, as {@link #fleet} does once.
     *
     * @return a meter that has taken its first reading
     * @throws HcpException as {@link #fleet} does
     */
    public UsageMeter meter() {
        return engine.metering().meter();
    }

    /**
     * Reads when the first certificate of each tenant expires. On the kubernetes backend this is one request, however many
     * tenants there are: it is as {@code status.certificateExpiry} of their custom resources says. {@link
     * ControlPlane#certificates} tells all of one tenant.
     *
     * @return by the tenants' names; without those that have no certificates yet, or damaged ones
     * @throws HcpException as {@link #list} does
     */
    public Map<String, Instant> certificateExpiries() {
        return engine.backend().certificateExpiries();
    }

    /**
     * Begins to remove a tenant: its processes, then its data, certificates and logs. What becomes of the data is told by
     * {@code spec.lifecycle.deletionPolicy} of the stored description: with {@code Delete} there is no way back, with
     * {@code Retain} it is put aside, and comes back when a tenant of the same name and {@code tenantId} is applied, with
     * {@code Snapshot} nothing is removed before a last snapshot is kept: by {@link LocalOptions#snapshots}, or in an under
     * cluster by a process that calls {@link #maintain(SnapshotDirectory)}.
     *
     * <p>Any other operation on the tenant is cancelled first, in this process and, in an under cluster, in those that call
     * {@link #maintain}; this waits until it has stopped.
     *
     * @param name the tenant's name
     * @return the work; {@link Operation#await} waits for it
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant, or {@code LOCKED} if it is being deleted
     *     already, or another process holds it that does not let go
     */
    public Operation delete(String name) {
        return engine.delete(name);
    }

    /**
     * Begins to remove a tenant by exactly this plan.
     *
     * @param plan as {@link #planDelete} returned it
     * @return the work
     * @throws HcpException as {@link #delete(String)} does, and with kind {@code PLAN_STALE} if another plan would be made
     *     now; then nothing was done
     * @throws IllegalArgumentException if it is not the plan of a deletion
     */
    public Operation delete(Plan plan) {
        return engine.delete(plan);
    }

    /**
     * Cancels work under way, waits for its steps to stop, and lets go of the tenants. {@link #apply}, {@link
     * #delete}, {@link #maintain} and what measures throw {@link IllegalStateException} from then on. Tenants run on, unless this was
     * made {@link LocalOptions#ephemeral}: then they end and nothing is left of them.
     */
    @Override
    public void close() {
        maintenance.close();
        engine.close();
    }

    /** Returns where the tenants are. */
    @Override
    public String toString() {
        return engine.toString();
    }
}
