package io.hcp.testbed.fake;

import io.hcp.api.Backend;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.install.Installer;
import io.hcp.core.internal.files.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * A simulated under cluster (management cluster) with a running operator, for tests of applications that use the
 * Kubernetes backend or an {@link OperatorClient}. Thread-safe.
 *
 * <pre>{@code
 * try (FakeCluster cluster = FakeCluster.start("tenants");
 *         OperatorClient client = OperatorClient.on(cluster.backends())) {
 *     client.create(spec).awaitReady(Duration.ofMinutes(10));
 *     cluster.namespace("tenants").breakPods("acme");
 *     cluster.settle();
 * }
 * }</pre>
 *
 * <p>The library's own validation, planning and operator code runs, against simulated pods, etcd and API servers.
 * Kubeconfigs are well-formed, but no server listens at their address.
 *
 * <p>Time is simulated, so minutes pass in milliseconds. The operator reacts, and watches get their events, while a
 * thread waits in the library or calls {@link #settle} or {@link #advance}.
 */
public final class FakeCluster implements AutoCloseable {
    private static final Duration REACTION = Duration.ofMinutes(1);
    private static final Duration LONGEST_OPERATION = Duration.ofMinutes(15);

    private final Map<String, FakeNamespace> namespaces = new LinkedHashMap<>();
    private final List<FakeUnderCluster> processes = new CopyOnWriteArrayList<>();
    private final List<HostedControlPlanes> operators = new ArrayList<>();
    private final List<FakeUnderCluster> operatorProcesses = new CopyOnWriteArrayList<>();
    private final FakeInstallation installation = new FakeInstallation();
    private final FakeBucket bucket = new FakeBucket();
    private final AtomicInteger opened = new AtomicInteger();
    private final CooperativeTime time;
    private final Path spool;
    private volatile boolean available = true;

    private FakeCluster(List<String> names, Path spool) {
        UnderWorld first = new UnderWorld();
        this.spool = spool;
        this.time = new CooperativeTime(first.time(), this::deliverEvents);
        names.forEach(name -> namespaces.put(name, new FakeNamespace(first.beside(name, time), this::open)));
    }

    /** Starts a cluster with these namespaces, or else with namespace {@code tenants}. Close it after the test. */
    public static FakeCluster start(String... namespaces) {
        try {
            FakeCluster cluster = new FakeCluster(
                    namespaces.length == 0 ? List.of(UnderWorld.NAMESPACE) : List.of(namespaces),
                    Files.createTempDirectory("hcp-fake-"));
            cluster.startOperator();
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Backend open(UnderWorld world) {
        return open(world.open());
    }

    private Backend open(FakeUnderCluster process) {
        process.callbacks().useEventThread();
        process.lost().setDisconnected(!available);
        processes.add(process);
        return new ClusterBackend(
                process, Optional.of(new Installer(installation, time)), time, new Random(opened.incrementAndGet()));
    }

    private void deliverEvents() {
        processes.removeIf(process -> !process.processLease().isValid());
        try {
            processes.forEach(FakeUnderCluster::deliverEvents);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.CANCELLED) { // close() interrupts this thread.
                throw e;
            }
        }
    }

    /** Returns a namespace, through which a test adds datastores and Secrets, and injects faults into tenants. */
    public FakeNamespace namespace(String name) {
        return Optional.ofNullable(namespaces.get(name))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the simulated cluster has the namespaces " + namespaces.keySet() + ", but not " + name));
    }

    /** Returns a new backend for the first namespace. Pass it to {@link HostedControlPlanes#on(Backend)}. */
    public Backend backend() {
        return namespaces.values().iterator().next().backend();
    }

    /** Returns a new backend for each namespace. Pass them to {@link OperatorClient#on}. */
    public List<Backend> backends() {
        return namespaces.values().stream().map(FakeNamespace::backend).toList();
    }

    /** Returns the bucket in which the operator stores the snapshots of all namespaces. */
    public FakeBucket bucket() {
        return bucket;
    }

    /**
     * Counts the operator's requests to the under cluster so far, by verb and kind, such as {@code list Secret}. Watches
     * and the requests for Leases are not counted.
     */
    public SortedMap<String, Long> operatorRequests() {
        return operatorProcesses.stream()
                .flatMap(process -> process.requests().stream())
                .collect(Collectors.groupingBy(request -> request, TreeMap::new, Collectors.counting()));
    }

    /** Returns the simulated time. */
    public Instant now() {
        return time.instant();
    }

    /**
     * Lets the operator react to all changes so far, and returns when its work and all watch listeners are done. If the
     * operator keeps retrying broken tenants, returns after about 15 simulated minutes.
     */
    public void settle() {
        advance(REACTION);
    }

    /** Lets at least this much simulated time pass, and then waits like {@link #settle}. */
    public void advance(Duration duration) {
        time.pause(duration);
        time.finishTasks(LONGEST_OPERATION);
    }

    /** Sets whether the under cluster's API server responds. If not, requests fail with kind {@code TIMEOUT}. */
    public void setApiAvailable(boolean responds) {
        available = responds;
        processes.forEach(process -> process.lost().setDisconnected(!responds));
    }

    /** Stops the operator. Tenants keep running. */
    public synchronized void stopOperator() {
        operators.forEach(HostedControlPlanes::close);
        operators.clear();
    }

    /** Starts the operator again after {@link #stopOperator}. */
    public synchronized void startOperator() {
        if (operators.isEmpty()) {
            for (FakeNamespace namespace : namespaces.values()) {
                FakeUnderCluster process = namespace.world().open();
                operatorProcesses.add(process);
                HostedControlPlanes operator = HostedControlPlanes.on(open(process));
                operators.add(operator);
                operator.maintain(SnapshotBucket.in(bucket, spool.resolve(namespace.name())));
            }
        }
    }

    @Override
    public void close() {
        stopOperator();
        processes.clear();
        try {
            FileTree.delete(spool);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            time.close();
        }
    }
}
