package io.hcp.core.internal.machine;

import io.hcp.api.TenantCertificate;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.core.internal.engine.EngineTenant;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.maintain.MaintenancePace;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.maintain.TenantListener;
import io.hcp.core.internal.spec.value.SleepTimes;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the local tenants that need a reconcile. There are no watch events, so it polls the data directory. Components
 * that exit are restarted by the holder of the tenant's lease, not by this class. Thread-safe.
 */
final class MachineMaintenance implements MaintainedBackend, AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    /**
     * The concurrency and timing of reconciles. Concurrency is low, because after a reboot each tenant starts four
     * processes.
     */
    private static final MaintenancePace PACE =
            new MaintenancePace(4, 10, Duration.ofHours(8), Duration.ofMinutes(1), Duration.ofMillis(500));

    private static final Logger LOG = LoggerFactory.getLogger(MachineMaintenance.class);

    private final MachineBackend backend;
    private final ScheduledExecutorService scheduler;

    MachineMaintenance(MachineBackend backend) {
        this.backend = backend;
        this.scheduler = backend.time().scheduler(DaemonThreads.named("hcp-machine-"));
    }

    @Override
    public Time time() {
        return backend.time();
    }

    @Override
    public RandomGenerator random() {
        return backend.random();
    }

    @Override
    public MaintenancePace pace() {
        return PACE;
    }

    @Override
    public void later(Duration delay, Runnable work) {
        try {
            var _ = scheduler.schedule(work, Time.nanos(delay), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) { // The scheduler has been shut down.
            LOG.debug("task not scheduled: the backend is closed");
        }
    }

    @Override
    public Membership join(TenantListener listener) {
        MaintainedMachine joined = new MaintainedMachine(listener);
        joined.observeAll();
        return joined;
    }

    @Override
    public boolean hasRequests() {
        return false;
    }

    @Override
    public RequestSubscription answer(RequestHandler requestHandler, Executor workers) {
        throw new UnsupportedOperationException(
                "the local backend does not support request objects such as TenantSnapshot and TenantOperation");
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }

    /**
     * The last observed state of a tenant.
     *
     * @param isElsewhere whether another process holds its lease
     * @param unfinished the id of its last operation, if that is unfinished and no longer running
     */
    private record ObservedState(boolean isElsewhere, Optional<String> unfinished) {}

    private final class MaintainedMachine implements Membership {
        private final TenantListener listener;
        private final Map<String, ObservedState> known = new ConcurrentHashMap<>();

        /** The tenants that are known to need a reconcile. */
        private final Set<String> changed = ConcurrentHashMap.newKeySet();

        private volatile boolean left;

        MaintainedMachine(TenantListener listener) {
            this.listener = listener;
        }

        private void observeAll() {
            if (left) {
                return;
            }
            later(POLL_INTERVAL, this::observeAll);
            try {
                List<String> present = backend.tenants();
                present.forEach(this::observeTenant);
                Set<String> gone = new HashSet<>(known.keySet());
                present.forEach(gone::remove);
                gone.forEach(this::forget);
            } catch (HcpException e) {
                LOG.warn("could not list the tenants in {}; will retry: {}", backend, e.getMessage());
            }
        }

        private void observeTenant(String tenant) {
            ObservedState now = observe(tenant);
            @Nullable ObservedState before = known.put(tenant, now);
            if (before == null) {
                listener.seen(tenant, !now.isElsewhere() && !backend.isHeld(tenant));
            } else if (before.isElsewhere() && !now.isElsewhere()) {
                listener.seen(tenant, true);
            } else if (now.unfinished().isPresent() && !now.equals(before)) {
                markChanged(tenant);
            }
        }

        private ObservedState observe(String tenant) {
            boolean isHeld = backend.isHeld(tenant);
            if (!isHeld && backend.holder(tenant).isPresent()) {
                return new ObservedState(true, Optional.empty());
            }
            return new ObservedState(
                    false,
                    backend.tenant(tenant)
                            .lastOperation()
                            .filter(last -> last.state() != OperationState.DONE)
                            .filter(last -> last.state() != OperationState.RUNNING || !isHeld)
                            .map(OperationReport::id));
        }

        private void markChanged(String tenant) {
            changed.add(tenant);
            listener.changed(tenant);
        }

        private void forget(String tenant) {
            known.remove(tenant);
            changed.remove(tenant);
            listener.gone(tenant);
        }

        @Override
        public boolean isMine(String tenant) {
            return Optional.ofNullable(known.get(tenant))
                    .filter(state -> !state.isElsewhere())
                    .isPresent();
        }

        @Override
        public boolean isSettled(String tenant) {
            return !changed.remove(tenant) && backend.isHeld(tenant);
        }

        /**
         * Always returns false. On this backend, a spec cannot change during an operation, because only the lease
         * holder can change it.
         */
        @Override
        public boolean isOutdated(String tenant) {
            return false;
        }

        @Override
        public boolean isHeldUp(String tenant) {
            return false;
        }

        @Override
        public boolean isWaiting(String tenant) {
            return false;
        }

        @Override
        public Optional<Instant> due(String tenant) {
            try {
                EngineTenant engineTenant = backend.tenant(tenant);
                // The awake hours may have started or ended during the reconcile that has just finished.
                Instant planned = time().instant().minus(Duration.ofMinutes(5));
                Optional<Instant> hibernation =
                        engineTenant.description().flatMap(spec -> new SleepTimes(spec).nextChange(planned));
                return Stream.concat(
                                engineTenant.certificates().stream().map(TenantCertificate::renewal),
                                Stream.of(hibernation))
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder());
            } catch (HcpException e) {
                LOG.debug("could not read the certificates of tenant {}: {}", tenant, e.getMessage());
                return Optional.empty();
            }
        }

        @Override
        public Optional<Instant> pausedUntil(String tenant) {
            return Optional.empty();
        }

        @Override
        public boolean probe(String tenant) {
            if (backend.isHeld(tenant)) {
                EngineTenant engineTenant = backend.tenant(tenant);
                Plan drift = engineTenant.plan(new ChangeRequest.Reconcile()).plan();
                if (!drift.isEmpty() || !drift.obstacles().isEmpty()) {
                    markChanged(tenant);
                }
            }
            return true;
        }

        @Override
        public void close() {
            left = true;
        }
    }
}
