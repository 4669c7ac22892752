package io.hcp.core.internal.engine;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.StepState;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.core.internal.execute.Environment;
import io.hcp.core.internal.execute.Execution;
import io.hcp.core.internal.execute.RetryPolicy;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.maintain.TenantReconciler;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.LabelSelector;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.threads.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plans and executes operations on the tenants of one backend. Thread-safe.
 *
 * <p>During an operation the engine holds the tenant's lease, a lock that keeps other processes from changing the
 * tenant. If this process has to supervise the tenant's components, the engine keeps the lease until the tenant is
 * deleted or the engine is closed. Reading a tenant needs no lease.
 */
public final class Engine implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    /** How long to wait for a failed or cancelled operation to end. Far longer than that normally takes. */
    private static final Duration ENDING = Duration.ofMinutes(1);

    private final Logger operations;
    private final EngineBackend backend;
    private final ListenerDispatch listener;
    private final RetryPolicy retry;
    private final ExecutorService executor;
    private final ActiveTenants activeTenants = new ActiveTenants();
    private final Precedence precedence;
    private final PreviewedPlans previews = new PreviewedPlans();
    private volatile boolean closed;

    /**
     * Creates an engine without starting any work.
     *
     * @param backend closed together with this engine
     */
    public Engine(EngineBackend backend, ListenerDispatch listener) {
        this(backend, listener, LoggerFactory.getLogger(Operation.class));
    }

    /**
     * Creates an engine without starting any work.
     *
     * @param backend closed together with this engine
     * @param operations logs the start and end of each operation
     */
    public Engine(EngineBackend backend, ListenerDispatch listener, Logger operations) {
        this.operations = operations;
        this.backend = backend;
        this.listener = listener;
        this.executor = backend.time().executor(DaemonThreads.named("hcp-step-"));
        this.retry = new RetryPolicy(backend.random());
        this.precedence = new Precedence(backend, activeTenants);
    }

    public EngineBackend backend() {
        return backend;
    }

    /** Returns the service that measures the resource usage of tenants. */
    public Metering metering() {
        requireOpen();
        return new Metering(backend, executor);
    }

    /** Returns the plan that would apply a spec. Changes nothing. */
    public Plan plan(TenantControlPlane desired) {
        Request request = Request.apply(accept(desired));
        return request.planning().apply(backend.tenant(desired.name())).plan();
    }

    /** Checks a spec's name and namespace, and returns the spec without the namespace. */
    public TenantControlPlane accept(TenantControlPlane desired) {
        SpecValidator.checkNamed(desired, backend.rules());
        return SpecChanges.inNamespace(desired, backend.namespace());
    }

    public PreviewedPlans previews() {
        return previews;
    }

    /** Returns the plan that would reconcile a tenant with its stored spec. Changes nothing. */
    public Plan planReconcile(String name) {
        SpecValidator.checkName(name);
        return backend.tenant(name).plan(new ChangeRequest.Reconcile()).plan();
    }

    /**
     * Checks the Kubernetes objects in the tenant cluster for drift, then returns the plan that would reconcile the
     * tenant.
     */
    public Plan planMaintenance(String name) {
        SpecValidator.checkName(name);
        backend.tenant(name).inspect();
        return planReconcile(name);
    }

    /** Returns the plan that would delete a tenant. Changes nothing. */
    public Plan planDelete(String name) {
        SpecValidator.checkName(name);
        return backend.tenant(name).plan(new ChangeRequest.Delete()).plan();
    }

    /** Starts creating or updating a tenant to match a spec. */
    public ControlPlane apply(TenantControlPlane desired) {
        Execution execution = begin(Request.apply(accept(desired)));
        return new Handle(this, execution.plan().wanted(), Optional.of(execution));
    }

    /**
     * Starts creating a tenant.
     *
     * @return a handle; the tenant is already stored, so other processes can see it
     * @throws HcpException with kind {@code BLOCKED} if a tenant of this name exists
     */
    public ControlPlane create(TenantControlPlane desired) {
        Request request = Request.create(accept(desired));
        EngineTenant tenant = backend.tenant(desired.name());
        request.requireAbsent(tenant); // Check this before begin(), which may cancel a reconcile of an existing tenant.
        Execution execution;
        try {
            execution = begin(request);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.LOCKED) {
                // Another caller may have created the tenant concurrently. If so, report that instead.
                request.requireAbsent(tenant);
            }
            throw e;
        }
        if (execution.isEnded() && isUntouched(execution.report())) {
            execution.await(ENDING); // The operation ended before it stored the spec. await() throws the cause.
        }
        return new Handle(this, execution.plan().wanted(), Optional.of(execution));
    }

    /** Starts executing a plan that the caller has reviewed. Fails if the plan is stale or deletes the tenant. */
    public ControlPlane apply(Plan plan) {
        if (plan.kind() == PlanKind.DELETE) {
            throw new IllegalArgumentException("this plan deletes a tenant: pass it to delete(plan)");
        }
        Operation operation = previews.start(plan).orElseGet(() -> begin(Request.approved(plan)));
        return new Handle(this, operation.plan().wanted(), Optional.of(operation));
    }

    /**
     * Starts restoring a tenant from a snapshot.
     *
     * @param name the tenant whose data is replaced; created if it does not exist
     */
    public ControlPlane restore(String name, SnapshotSource snapshot) {
        Execution execution = begin(Request.restore(name, snapshot));
        return new Handle(this, execution.plan().wanted(), Optional.of(execution));
    }

    /** Starts executing a deletion plan that the caller has reviewed. Fails if the plan is stale. */
    public Operation delete(Plan plan) {
        if (plan.kind() != PlanKind.DELETE) {
            throw new IllegalArgumentException("this plan does not delete a tenant: pass it to apply(plan)");
        }
        return begin(Request.approved(plan));
    }

    /** Starts reconciling a tenant with its stored spec, or resumes its deletion. */
    public Operation reconcile(String name) {
        return begin(Request.reconcile(name));
    }

    /**
     * Like {@link #reconcile}, but with low priority: any operation that a caller requests for the tenant cancels this
     * reconcile.
     */
    public Operation reconcileInBackground(String name) {
        return begin(Request.reconcileInBackground(name));
    }

    /**
     * Cancels this process's running reconcile of the tenant, if any, and starts a new reconcile. Call this method
     * after storing a request, such as a key rotation, because a reconcile that is already running would miss the
     * request.
     */
    public Operation reconcileAnew(String name) {
        runningExecution(name)
                .filter(earlier -> earlier.plan().kind() == PlanKind.RECONCILE)
                .ifPresent(earlier -> {
                    earlier.cancel();
                    try {
                        earlier.await(ENDING);
                    } catch (HcpException e) {
                        LOG.debug("the earlier reconcile of tenant \"{}\" has ended: {}", name, e.getMessage());
                    }
                });
        return reconcile(name);
    }

    /** Returns the callbacks through which a {@code Maintainer} reconciles tenants. */
    public TenantReconciler reconciler() {
        return new TenantReconciler() {
            @Override
            public Operation reconcile(String tenant) {
                return reconcileInBackground(tenant);
            }

            @Override
            public void cancelForDeletion(String tenant) {
                activeTenants
                        .inspect(tenant, active -> active.runningExecution().filter(any -> !active.isBeingDeleted()))
                        .flatMap(Function.identity())
                        .ifPresent(Execution::cancel);
            }
        };
    }

    /** Starts deleting a tenant. */
    public Operation delete(String name) {
        return begin(Request.delete(name));
    }

    /** Returns a handle for the tenant, or empty if it does not exist. */
    public Optional<ControlPlane> get(String name) {
        SpecValidator.checkName(name);
        return backend.tenant(name).description().map(this::handle);
    }

    /** Returns handles for the tenants that match a label selector, sorted by name. Skips damaged specs. */
    public List<ControlPlane> list(String selector) {
        return backend.directory().specs(LabelSelector.parse(selector)).stream()
                .map(this::handle)
                .toList();
    }

    /** Returns whether this engine holds the tenant's lease. */
    boolean holds(String name) {
        return activeTenants.inspect(name, active -> active.lease().isPresent()).orElse(false);
    }

    private ControlPlane handle(TenantControlPlane spec) {
        return new Handle(this, spec, runningExecution(spec.name()).map(Operation.class::cast));
    }

    Optional<Execution> runningExecution(String name) {
        return activeTenants.inspect(name, ActiveTenant::runningExecution).flatMap(Function.identity());
    }

    /** Returns the report of the tenant's running or last operation. */
    Optional<OperationReport> lastOperation(String name) {
        LastOperation stored = new LastOperation(backend, name);
        // inspect() locks the tenant's entry, so no operation can start or end between checking for a running operation
        // and reading the stored report.
        return activeTenants
                .inspect(
                        name,
                        active -> active.runningExecution()
                                .map(Execution::report)
                                .or(() -> stored.read(active.lease().isPresent())))
                .orElseGet(() -> stored.read(false));
    }

    private Execution begin(Request request) {
        return begin(request, plans -> {});
    }

    /** Starts an operation. {@code prepared} gets the object that holds its plans, before the first step runs. */
    Execution begin(Request request, Consumer<Replanning> prepared) {
        SpecValidator.checkName(request.tenant());
        Supplier<Execution> begin =
                () -> activeTenants.with(request.tenant(), active -> prepare(request, active, prepared));
        Execution execution = request.unasked() ? begin.get() : precedence.begin(request, begin);
        // Start only after the tenant's monitor is released, because a listener may call the engine.
        return execution.start();
    }

    private Execution prepare(Request request, ActiveTenant active, Consumer<Replanning> prepared) {
        String name = request.tenant();
        requireOpen();
        if (active.runningExecution().isPresent()) {
            throw new HcpException(
                    ErrorKind.LOCKED,
                    "another operation on tenant \"" + name + "\" is in progress",
                    "wait for it or cancel it, then retry");
        }
        boolean known = active.lease().isPresent();
        try {
            return planned(request, active, prepared);
        } catch (RuntimeException | Error e) {
            if (!known || isGone(e)) {
                activeTenants.release(name);
            }
            throw e;
        }
    }

    /** Throws {@link IllegalStateException} if the engine is closed. */
    public void requireOpen() {
        if (closed) {
            throw new IllegalStateException("this HostedControlPlanes is closed");
        }
    }

    private static boolean isGone(Throwable failure) {
        return failure instanceof HcpException known && known.kind() == ErrorKind.NOT_FOUND;
    }

    private Execution planned(Request request, ActiveTenant active, Consumer<Replanning> prepared) {
        EngineTenant tenant = backend.tenant(request.tenant());
        Lease lease = active.lease().orElseGet(() -> {
            Lease fresh = backend.acquire(request.tenant());
            active.hold(fresh);
            return fresh;
        });
        PreparedPlan planned = request.begin(tenant, lease);
        tenant.begins(lease, planned);
        OperationJournal journal = new OperationJournal(tenant.journal(), lease);
        Replanning replanning = new Replanning(request, tenant, lease, planned);
        prepared.accept(replanning);
        String id = Ids.operation(backend.random());
        OperationLog log = new OperationLog(operations, request.tenant(), id, request.unasked());
        Execution execution = new Execution(
                id,
                planned,
                replanning,
                replanning,
                new Environment(
                        new RecordingFirst(planned.plan(), executor),
                        backend.time(),
                        retry,
                        listener,
                        journal,
                        () -> releaseIfGone(request.tenant(), replanning),
                        report -> {
                            log.ended(report);
                            releaseIfDone(request.tenant(), tenant, lease);
                            if (planned.plan().createsTenant() && isUntouched(report)) {
                                // The tenant was never created, so its lease is not needed.
                                activeTenants.release(request.tenant());
                            }
                        }));
        active.begun(execution, request.unasked());
        log.begins(planned.plan().kind(), planned.plan().steps().size());
        return execution;
    }

    private static boolean isUntouched(OperationReport report) {
        return report.steps().stream().noneMatch(step -> step.state() == StepState.DONE);
    }

    private void releaseIfGone(String name, Replanning done) {
        if (done.isDeletion()) {
            activeTenants.release(name);
        }
    }

    /**
     * Releases the tenant's lease after an operation. The lease is kept if this process supervises the tenant's
     * components. If the operation's report has not been stored yet, the release is deferred, because that write needs
     * the lease.
     */
    private void releaseIfDone(String name, EngineTenant tenant, Lease lease) {
        tenant.rest();
        if (!backend.watchesOver() && tenant.journal().isTold(() -> activeTenants.releaseIdle(name, lease))) {
            activeTenants.release(name);
        }
    }

    /** Cancels all running operations, waits for them to end, and releases all leases. */
    @Override
    public void close() {
        // Clear the interrupt flag for now, because it would abort the wait for the operations.
        boolean interrupted = Thread.interrupted();
        try {
            end();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return "HostedControlPlanes[" + backend + "]";
    }

    private void end() {
        closed = true;
        Shutdown.of(executor, activeTenants.runningExecutions());
        try {
            backend.release(activeTenants.retireAll());
            backend.close();
        } finally {
            listener.close();
        }
    }
}
