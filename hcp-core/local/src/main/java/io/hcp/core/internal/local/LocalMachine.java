package io.hcp.core.internal.local;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.component.ComponentResolver;
import io.hcp.core.internal.component.ResolverSettings;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.files.MachineLoad;
import io.hcp.core.internal.files.ProcessLock;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.PortSpace;
import io.hcp.core.internal.gateway.Programs;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.tenant.TenantClient;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.NodeSample;
import java.io.File;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The machine on which this JVM runs. Tenants are subdirectories of a data directory, and their components are
 * processes. This instance supervises a tenant's components while it holds the tenant's lease. Thread-safe.
 */
public final class LocalMachine implements Machine {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMachine.class);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(20);

    private final DataDirectory data;
    private final @Nullable EphemeralGuard guard;
    private final LocalPrograms programs;
    private final LocalPortSpace ports;
    private final LocalDataStores dataStores;
    private final HcpListener listener;
    private final ExecutorService executor = Executors.newCachedThreadPool(DaemonThreads.named("hcp-local-"));
    private final ScheduledExecutorService ticker =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("hcp-local-supervisor-"));

    /**
     * Caches the {@link TenantGateways} of each tenant, because they hold open connections. The references are weak,
     * because many tenant names are looked up only once.
     */
    private final Map<String, WeakReference<TenantGateways>> known = new HashMap<>();

    private final Map<String, HeldTenant> held = new HashMap<>();
    private boolean closed;

    /**
     * Opens a data directory, without starting any tenant.
     *
     * @param dataDirectory an absolute path
     * @param ephemeral whether to kill the tenants and remove the data directory when this process exits
     * @param programs the settings for resolving binaries
     * @param listener notified of restarts, downloads and builds; must not throw or block
     */
    public LocalMachine(
            Path dataDirectory,
            boolean ephemeral,
            ResolverSettings programs,
            Connectors connectors,
            HcpListener listener,
            PortAllocator allocator) {
        this.data = new DataDirectory(dataDirectory);
        this.guard = ephemeral ? new EphemeralGuard(dataDirectory) : null;
        this.programs = new LocalPrograms(new ComponentResolver(programs.withListener(listener)));
        this.ports = new LocalPortSpace(data, allocator);
        this.dataStores = new LocalDataStores(
                data,
                connectors,
                Time.system().clock(),
                new LocalManagedEtcds(data, this.programs, ports, this::marks));
        this.listener = listener;
        repeat(Duration.ofSeconds(1), LocalProcesses::supervise);
        repeat(Duration.ofMinutes(1), LocalProcesses::rotateLogs);
        repeatForStores(Duration.ofSeconds(2), LocalManagedEtcd::ensureRunning);
        repeatForStores(Duration.ofMinutes(1), LocalManagedEtcd::maintain);
    }

    private Map<String, String> marks() {
        return guard == null ? Map.of() : guard.mark();
    }

    private void repeatForStores(Duration period, Consumer<LocalManagedEtcd> work) {
        var _ = ticker.scheduleWithFixedDelay(
                () -> dataStores.etcds().forEach(dataStores, executor, work),
                period.toMillis(),
                period.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** A tenant whose lease this instance holds. */
    private record HeldTenant(LocalLease lease, TenantGateways gateways) {
        LocalProcesses processes() {
            return (LocalProcesses) gateways.processes();
        }
    }

    private void repeat(Duration period, Consumer<LocalProcesses> work) {
        Runnable round = () -> heldTenants().forEach(tenant -> {
            try {
                work.accept(tenant.processes());
            } catch (RuntimeException e) {
                LOG.warn(
                        "tenant {}: process supervision or log rotation failed; will retry",
                        tenant.lease().tenant(),
                        e);
            }
        });
        var _ = ticker.scheduleWithFixedDelay(round, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized List<HeldTenant> heldTenants() {
        return List.copyOf(held.values());
    }

    @Override
    public String name() {
        return data.toString();
    }

    @Override
    public List<String> tenants() {
        return data.tenants();
    }

    @Override
    public synchronized Lease acquire(String tenant) {
        if (closed) {
            throw new IllegalStateException("the local backend is closed");
        }
        LocalLease lease = LocalLease.tryAcquire(tenant, data.tenantLock(tenant), () -> release(tenant))
                .orElseThrow(() -> new HcpException(
                        ErrorKind.LOCKED,
                        "tenant \"%s\" in %s is held by %s"
                                .formatted(tenant, data, holder(tenant).orElse("another process")),
                        "change the tenant through the holder, stop that process, close its HostedControlPlanes, or use another"
                                + " data directory; get(...) works without the lock"));
        held.put(tenant, new HeldTenant(lease, tenant(tenant)));
        return lease;
    }

    private void release(String tenant) {
        @Nullable HeldTenant gone;
        synchronized (this) {
            gone = held.remove(tenant);
        }
        if (gone != null) {
            gone.processes().release();
        }
    }

    @Override
    public synchronized Optional<String> holder(String tenant) {
        if (held.containsKey(tenant)) {
            return Optional.of("this HostedControlPlanes");
        }
        return ProcessLock.holder(data.tenantLock(tenant)).stream()
                .mapToObj(pid -> pid == ProcessHandle.current().pid()
                        ? "another HostedControlPlanes of this process"
                        : "process " + pid)
                .findFirst();
    }

    @Override
    public PortSpace ports() {
        return ports;
    }

    @Override
    public DataStores dataStores() {
        return dataStores;
    }

    @Override
    public Programs programs() {
        return programs;
    }

    @Override
    public boolean isReadable(String file) {
        File found = new File(file); // A Path would throw for characters that the platform's encoding lacks.
        return found.canRead() && !found.isDirectory();
    }

    @Override
    public NodeSample load() {
        return MachineLoad.ofMachine(NODE, Time.system().clock());
    }

    @Override
    public synchronized TenantGateways tenant(String name) {
        @Nullable WeakReference<TenantGateways> reference = known.get(name);
        @Nullable TenantGateways found = reference == null ? null : reference.get();
        if (found == null) {
            known.values().removeIf(gone -> gone.get() == null);
            found = gateways(name);
            known.put(name, new WeakReference<>(found));
        }
        return found;
    }

    private TenantGateways gateways(String name) {
        Clock clock = Time.system().clock();
        TenantLayout layout = data.tenant(name);
        LocalStorage storage = new LocalStorage(name, data, programs);
        LocalCertificates certificates = new LocalCertificates(name, layout, dataStores);
        LocalEncryptionKeys keys = new LocalEncryptionKeys(name, layout);
        LocalTenantApi api = new LocalTenantApi(name, new TenantClient(certificates::load, clock), certificates);
        ProcessLauncher launcher = new ProcessLauncher(layout, programs, marks(), keys::read);
        Supervisor supervisor =
                new Supervisor(name, launcher::launch, api::isAlive, listener, executor, System::nanoTime);
        return new TenantGateways(
                layout,
                new LocalRecords(name, layout),
                new LocalJournal(name, layout),
                storage,
                certificates,
                keys,
                new LocalProcesses(storage, launcher, supervisor, api::hasStarted),
                api);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        ticker.shutdownNow();
        executor.shutdownNow();
        awaitSupervision();
        try {
            if (guard != null) {
                guard.close();
            }
        } finally {
            heldTenants().forEach(tenant -> tenant.lease().close());
        }
    }

    /**
     * Waits for component restarts that are in progress. A restart that ignores the interrupt could otherwise write
     * files after the lease is released or the data directory is removed.
     */
    private void awaitSupervision() {
        try {
            if (!ticker.awaitTermination(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    || !executor.awaitTermination(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("process supervision did not stop within {}", CLOSE_LIMIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
