package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.PortSpace;
import io.hcp.core.internal.gateway.Programs;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.usage.NodeSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A simulated JVM that runs on the simulated machine of a {@link FakeWorld}. A test can inject faults into the JVM's
 * I/O calls, and can freeze or kill the JVM.
 *
 * <pre>{@code
 * FakeMachine machine = world.machine().faults(Faults.randomly(0.05, 42));
 * try (HostedControlPlanes hcp = InMemoryControlPlanes.open(machine, HcpListener.NONE)) {
 *     hcp.apply(acme).awaitReady(Duration.ofMinutes(5));
 * }
 * }</pre>
 *
 * <p>The JVM renews its leases on tenants until it is frozen, killed or closed. Thread-safe.
 */
public final class FakeMachine implements Machine {
    private static final Duration BLOCKED_LIMIT = Duration.ofMinutes(10);

    private final FakeWorld world;
    private final long pid;
    private final JvmState life;
    private final CallInterceptor door;
    private final FakePorts ports = new FakePorts(this);
    private final FakeDataStores dataStores = new FakeDataStores(this);
    private final Map<String, TenantGateways> tenants = new ConcurrentHashMap<>();
    private final Map<String, FakeProcesses> processes = new ConcurrentHashMap<>();
    private volatile int staleReads;

    FakeMachine(FakeWorld world) {
        this.world = world;
        this.pid = world.nextNumber();
        this.life = new JvmState("process " + pid, world.time());
        this.door = new CallInterceptor(world.time(), life);
    }

    /** Injects faults into the later I/O calls of this JVM. */
    public FakeMachine faults(Faults faults) {
        door.faults(faults);
        return this;
    }

    /**
     * Kills this JVM right after it has made {@code writes} more writes; the value must be at least 1. The last of
     * these writes takes effect. Some calls consist of several writes, so the crash can leave such a call half done.
     */
    public FakeMachine crashAfterWrites(long writes) {
        life.crashAfter(writes);
        return this;
    }

    /**
     * Kills this JVM just before a write, which does not take effect.
     *
     * @param write 1 for the next write, 2 for the write after it, and so on
     */
    public FakeMachine crashBeforeWrite(long write) {
        life.crashBefore(write);
        return this;
    }

    /** Kills this JVM. Its current and later calls throw {@link Crashed}, and other JVMs can take its leases. */
    public void crash() {
        life.crash();
    }

    /** Returns whether this JVM was killed. */
    public boolean isCrashed() {
        return life.isDead();
    }

    /** Freezes this JVM: each of its threads blocks at its next I/O call or write, until {@link #thaw} is called. */
    public void freeze() {
        life.freeze();
    }

    /**
     * Freezes this JVM just before a write.
     *
     * @param write 1 for the next write, 2 for the write after it, and so on
     */
    public FakeMachine freezeBeforeWrite(long write) {
        life.freezeBefore(write);
        return this;
    }

    /** Resumes a frozen JVM. It keeps the leases that no other JVM has taken meanwhile. */
    public void thaw() {
        life.thaw();
    }

    /**
     * Waits until a thread is blocked because this JVM is frozen. The wait takes real time, not virtual time.
     *
     * @throws AssertionError if no call blocks within 10 minutes
     */
    public void awaitBlocked() throws InterruptedException {
        if (!life.awaitBlocked(BLOCKED_LIMIT)) {
            throw new AssertionError("no call of " + this + " was blocked within " + BLOCKED_LIMIT);
        }
    }

    /**
     * Makes this JVM read an outdated state of each tenant. The reads of a tenant stay stale for five seconds, or until
     * this JVM first tries to write to that tenant. Writes always act on the current state. Call this method before the
     * first read.
     *
     * @param writes how many writes the state lags behind; at most the value given to {@link FakeWorld#keepHistory}
     */
    public FakeMachine staleReads(int writes) {
        if (writes > world.historyDepth()) {
            throw new IllegalArgumentException(
                    "the world remembers %d writes, not %d: call keepHistory".formatted(world.historyDepth(), writes));
        }
        staleReads = writes;
        return this;
    }

    /** Restarts the exited processes of all tenants, as the real local backend does every second. */
    public void lookAfter() {
        processes.values().forEach(FakeProcesses::supervise);
    }

    /** Returns how often this JVM has made each I/O call, by call name, for example {@code records.write}. */
    public SortedMap<String, Long> calls() {
        return door.calls();
    }

    /** Returns the number of writes that took effect. */
    public long writes() {
        return life.writes();
    }

    /** Returns the detector that notices when this JVM repeats a call too fast. */
    public HotLoopDetector detector() {
        return door.detector();
    }

    @Override
    public String name() {
        return world.name();
    }

    @Override
    public List<String> tenants() {
        return door.pass(
                "machine.tenants",
                "",
                CallInterceptor.FailureKind.READ,
                () -> world.tenants().stream()
                        .filter(name -> world.state(name).directory())
                        .toList());
    }

    @Override
    public Lease acquire(String tenant) {
        FakeTenant fakeTenant = world.cell(tenant);
        return door.pass("machine.acquire", tenant, CallInterceptor.FailureKind.ONCE, () -> {
            requireOpen();
            Optional<FakeLease> lease = fakeTenant.acquire(this);
            return lease.orElseThrow(() -> new HcpException(
                    ErrorKind.LOCKED,
                    "tenant \"%s\" in %s is held by %s"
                            .formatted(
                                    tenant,
                                    name(),
                                    fakeTenant
                                            .holder()
                                            .map(FakeMachine::toString)
                                            .orElse("another process")),
                    "change the tenant through the holder, stop that process, or close its HostedControlPlanes"));
        });
    }

    private void requireOpen() {
        if (life.isClosed()) {
            throw new IllegalStateException("this machine is closed");
        }
    }

    @Override
    public Optional<String> holder(String tenant) {
        return door.pass(
                "machine.holder",
                tenant,
                CallInterceptor.FailureKind.READ,
                () -> world.cell(tenant).holder().map(FakeMachine::toString));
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
        return components -> door.pass("programs.provide", "", CallInterceptor.FailureKind.READ, () -> true);
    }

    /** Returns false, because this machine has only the files that the library writes. */
    @Override
    public boolean isReadable(String file) {
        return false;
    }

    @Override
    public NodeSample load() {
        return door.pass("machine.load", "", CallInterceptor.FailureKind.READ, world::load);
    }

    @Override
    public TenantGateways tenant(String name) {
        return tenants.computeIfAbsent(name, this::open);
    }

    private TenantGateways open(String name) {
        TenantAccess access = new TenantAccess(this, world.cell(name));
        FakeProcesses own = new FakeProcesses(access);
        processes.put(name, own);
        return new TenantGateways(
                new TenantLayout(world.directory(name)),
                new FakeRecords(access),
                new FakeJournal(access),
                new FakeStorage(access),
                new FakeCertificates(access),
                new FakeEncryptionKeys(access),
                own,
                new FakeTenantApi(access, own));
    }

    /** Releases all leases. The tenants keep running. */
    @Override
    public void close() {
        life.close();
    }

    /** Returns the name under which this JVM appears as the holder of a lease. */
    @Override
    public String toString() {
        return "process " + pid;
    }

    FakeWorld world() {
        return world;
    }

    JvmState life() {
        return life;
    }

    CallInterceptor door() {
        return door;
    }

    int staleReads() {
        return staleReads;
    }

    boolean keepsLeases() {
        return life.keepsLeases();
    }
}
