package io.hcp.testbed.under;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.component.Program;
import io.hcp.core.internal.files.ProcessLock;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.host.Bridge;
import io.hcp.testbed.under.host.Leftovers;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.host.Requirements;
import io.hcp.testbed.under.host.Shell;
import io.hcp.testbed.under.host.Sweeper;
import io.hcp.testbed.under.image.Image;
import io.hcp.testbed.under.image.ImageStore;
import io.hcp.testbed.under.node.NodeFiles;
import io.hcp.testbed.under.node.NodeMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A real multi-node Kubernetes cluster on this machine, for use as the under cluster (management cluster) in tests.
 *
 * <pre>{@code
 * try (UnderCluster cluster = UnderCluster.start(options -> options.nodes(3))) {
 *     KubernetesClient client = cluster.client();
 *     cluster.node("under-1").kill();
 * }
 * }</pre>
 *
 * <p>The cluster's control plane runs as local processes. Each node is a real kubelet with real containers, in its own
 * Linux namespaces and cgroups, and a Linux bridge connects the nodes. The cluster has DNS, load balancers (MetalLB),
 * local volumes and the control plane images.
 *
 * <p>Starting a cluster needs root, and a machine can run only one cluster at a time. The cluster is removed completely
 * on {@link #close}, and also if this process is killed. JUnit tests can share a cluster through
 * {@link UnderClusterExtension}.
 */
public final class UnderCluster implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration NODE_LIMIT = Duration.ofMinutes(2);
    private static final List<String> NODE_PROGRAMS = List.of("kubelet", "kube-proxy");

    private final long begun = System.nanoTime();
    private final UnderClusterOptions options;
    private final List<UnderNode> nodes = new CopyOnWriteArrayList<>();
    private final List<TenantWorker> workers = new ArrayList<>();
    private final List<String> ranges = new ArrayList<>();
    private final List<Path> imported = new CopyOnWriteArrayList<>();
    private final Parallel parallel = new Parallel();
    private final AtomicInteger outsides = new AtomicInteger();
    private final ProcessLock lock;
    private final Sweeper sweeper;
    private Optional<UnderControlPlane> controlPlane = Optional.empty();
    private Optional<ImageStore> images = Optional.empty();
    private Optional<Volumes> volumes = Optional.empty();
    private List<Path> nodePrograms = List.of();

    private UnderCluster(UnderClusterOptions options, ProcessLock lock, Sweeper sweeper) {
        this.options = options;
        this.lock = lock;
        this.sweeper = sweeper;
    }

    /**
     * Checks whether this machine can run an under cluster.
     *
     * @return the exception that {@link #start} would throw; empty if the machine is suitable
     */
    public static Optional<HcpException> obstacle() {
        return Requirements.obstacle();
    }

    /**
     * Starts a cluster and waits until its nodes and add-ons are ready. The first start on a machine downloads or
     * builds binaries and installs missing Debian packages; later starts take less than a minute. Blocks while another
     * process runs a cluster.
     *
     * @throws HcpException if a precondition fails (see {@link #obstacle}), or a part of the cluster does not start
     */
    public static UnderCluster start(Consumer<UnderClusterOptions> options) {
        UnderClusterOptions chosen = new UnderClusterOptions();
        options.accept(chosen);
        Optional<HcpException> obstacle = Requirements.obstacle(chosen.enforcesNetworkPolicies());
        if (obstacle.isPresent()) {
            throw obstacle.get();
        }
        Requirements.install(chosen.enforcesNetworkPolicies(), chosen.progress());
        ProcessLock lock = lock(chosen.progress());
        Sweeper.sweepNow();
        UnderCluster cluster = new UnderCluster(chosen, lock, Sweeper.begin());
        try {
            cluster.start();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private static ProcessLock lock(Consumer<String> progress) {
        Path file = Programs.cache().resolve("under").resolve("cluster.lock");
        try {
            return ProcessLock.acquire(
                    file, POLL, () -> progress.accept("waiting for another under cluster of this machine to end"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        }
    }

    private void start() {
        Bridge.create();
        CompletableFuture<ImageStore> store = parallel.begin(this::provideImages);
        CompletableFuture<UnderControlPlane> plane =
                parallel.begin(() -> new UnderControlPlane(options.auditPolicy(), this::say));
        controlPlane = Optional.of(Parallel.join(plane));
        say("the control plane is ready");
        images = Optional.of(Parallel.join(store));
        say("the images are ready");
        Shell.write(kubeconfigFile(), kubeconfig());
        volumes = Optional.of(new Volumes(client(), options.volumes()));
        if (options.enforcesNetworkPolicies()) {
            NetworkPolicies.authorize(client());
        }
        CompletableFuture<Void> addOns = parallel.run(() -> AddOns.apply(client()));
        addNodes(options.nodes());
        var _ = Parallel.join(addOns);
        AddOns.awaitReady(client(), this::say);
        say("the under cluster is ready");
    }

    private ImageStore provideImages() {
        List<Image> all = new ArrayList<>(Image.standard());
        all.addAll(options.images());
        List<String> programs = new ArrayList<>(NODE_PROGRAMS);
        if (options.enforcesNetworkPolicies()) {
            programs.add(NetworkPolicies.PROGRAM);
        }
        nodePrograms = programs.stream().map(Programs::provide).toList();
        return ImageStore.provide(all, this::say);
    }

    /** Adds a node and waits until it is ready. */
    public UnderNode addNode() {
        return addNodes(1).get(0);
    }

    private synchronized List<UnderNode> addNodes(int count) {
        if (nodes.size() + count > Names.MOST_NODES) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "cannot run " + (nodes.size() + count) + " nodes; the maximum is " + Names.MOST_NODES,
                    "use the existing nodes");
        }
        List<UnderNode> added = IntStream.rangeClosed(nodes.size() + 1, nodes.size() + count)
                .mapToObj(index -> new UnderNode(index, this))
                .toList();
        nodes.addAll(added);
        parallel.forEach(added, this::bringUp);
        return added;
    }

    private void bringUp(UnderNode node) {
        images.orElseThrow().copyTo(node.directory().resolve("lib/containerd"));
        UnderControlPlane plane = controlPlane.orElseThrow();
        new NodeFiles(plane.authority(), plane.authorityPem(), plane.endpoint(), options.syncFrequency())
                .write(node.directory().resolve("etc"), node.index(), node.name());
        nodePrograms.forEach(node.machine()::install);
        client().resource(node.object()).create();
        node.start();
        imported.forEach(node.machine()::importArchive);
        volumes.orElseThrow().create(node);
        node.awaitReady(true, NODE_LIMIT);
        if (options.enforcesNetworkPolicies()) {
            NetworkPolicies.awaitEnforced(node.machine());
        }
        say("node " + node.name() + " is ready");
    }

    /**
     * Imports an image on all running nodes and workers, and on those added later. Pods must use the image with
     * {@code imagePullPolicy: IfNotPresent}. For images that every test run needs, prefer
     * {@link UnderClusterOptions#images}, which caches the imported images between runs.
     */
    public synchronized void importImage(Image image) {
        importArchive(image::archive);
    }

    /**
     * Like {@link #importImage}, for an image that another tool builds.
     *
     * @param build writes an OCI or Docker archive to the given file
     */
    public synchronized void importArchive(Consumer<Path> build) {
        Path archive = Names.DIRECTORY.resolve("image-" + imported.size() + ".tar");
        build.accept(archive);
        List<NodeMachine> running = Stream.concat(
                        nodes.stream().map(UnderNode::machine), workers.stream().map(TenantWorker::machine))
                .filter(NodeMachine::isRunning)
                .toList();
        parallel.forEach(running, machine -> machine.importArchive(archive));
        imported.add(archive);
    }

    /**
     * Starts a simulated machine that can join a tenant cluster as a worker node. The machine is not a node of this
     * cluster. It can reach this cluster's load balancers and nodes, and needs no incoming connections. It is removed
     * with this cluster.
     *
     * @param kubelet the version of its kubelet
     * @param kubeadm the version of its kubeadm
     */
    public synchronized TenantWorker addWorker(String kubelet, String kubeadm) {
        TenantWorker worker = new TenantWorker(Names.MOST_NODES - workers.size());
        workers.add(worker);
        images.orElseThrow().copyTo(worker.machine().directory().resolve("lib/containerd"));
        worker.start(Programs.provide(List.of(new Program("kubelet", kubelet), new Program("kubeadm", kubeadm)))
                .values());
        ranges.forEach(worker::routeLoadBalancers);
        imported.forEach(worker.machine()::importArchive);
        return worker;
    }

    /** Routes the host's traffic to Services through the first running node. */
    void routeServices() {
        nodes.stream().filter(UnderNode::isRunning).findFirst().ifPresent(node -> Bridge.routeServices(node.address()));
    }

    /**
     * Adds a separate address pool for the LoadBalancer Services that are later created in a namespace.
     *
     * @param range the pool's addresses, for example {@code 10.100.0.0/24}. The host gets a route to this range, and so
     *     does every worker that is added later
     */
    public synchronized void addLoadBalancers(String range, String namespace) {
        Bridge.routeLoadBalancers(range);
        ranges.add(range);
        AddOns.applyPool(client(), range, namespace);
    }

    /** Returns all nodes in creation order, including those that are powered off. */
    public List<UnderNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the node with a name such as {@code under-1}. */
    public UnderNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND, "there is no node " + name, "use one of " + nodes + ", or add one"));
    }

    /**
     * Creates a network namespace that simulates a client outside the cluster. The namespace is removed when the result
     * or the cluster is closed.
     */
    public Outside outside() {
        return new Outside(outsides.incrementAndGet());
    }

    /** Returns an admin client, which is closed with the cluster. */
    public KubernetesClient client() {
        return controlPlane.orElseThrow().client();
    }

    /** Returns an admin kubeconfig, which contains credentials. */
    public String kubeconfig() {
        return controlPlane.orElseThrow().kubeconfig();
    }

    /** Returns the admin kubeconfig as a file, for {@code KUBECONFIG}. It is removed with the cluster. */
    public Path kubeconfigFile() {
        return Names.DIRECTORY.resolve("kubeconfig");
    }

    /**
     * Returns the path of the API server's audit log, which is written only if {@link UnderClusterOptions#auditPolicy}
     * is set. The log is removed with the cluster.
     */
    public Path auditLog() {
        return controlPlane.orElseThrow().auditLog();
    }

    /** Returns an address of the host that nodes and pods can reach, for servers that a test starts. */
    public String hostAddress() {
        return Names.BRIDGE_ADDRESS;
    }

    /**
     * Lists the resources of a test cluster that exist on this machine, one per element: processes, mounts, network
     * namespaces, links, cgroups, packet filter rules and files. Use it to verify cleanup: the list is empty before a
     * start and after {@link #close}.
     */
    public static List<String> leftovers() {
        return Leftovers.find();
    }

    private void say(String what) {
        double seconds = (System.nanoTime() - begun) / 1e9;
        options.progress().accept(String.format(Locale.ROOT, "  under cluster %6.1f s  %s", seconds, what));
    }

    /** Removes the cluster and all its resources. */
    @Override
    public void close() {
        try (lock;
                sweeper;
                parallel) {
            volumes.ifPresent(Volumes::close);
            controlPlane.ifPresent(UnderControlPlane::close);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
