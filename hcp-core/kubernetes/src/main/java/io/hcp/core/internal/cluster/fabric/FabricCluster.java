package io.hcp.core.internal.cluster.fabric;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.lease.FabricLeases;
import io.hcp.core.internal.cluster.fabric.lease.FabricPresence;
import io.hcp.core.internal.cluster.fabric.lease.ProcessLease;
import io.hcp.core.internal.cluster.fabric.objects.FabricFollowing;
import io.hcp.core.internal.cluster.fabric.objects.FabricObjects;
import io.hcp.core.internal.cluster.fabric.rest.Rest;
import io.hcp.core.internal.cluster.fabric.tenant.BriefConnections;
import io.hcp.core.internal.cluster.fabric.tenant.ConnectionCache;
import io.hcp.core.internal.cluster.fabric.tenant.FabricPods;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link UnderCluster} for one namespace, with the fabric8 Kubernetes client. */
public final class FabricCluster implements UnderCluster {
    private static final Logger LOG = LoggerFactory.getLogger(FabricCluster.class);
    /** The delay before a task is retried if no thread could be created for it. */
    private static final Duration WITHOUT_THREADS = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final Time time;
    private final Rest rest;
    private final String namespace;
    private final Connectors connectors;
    private final FabricObjects objects;
    private final FabricPods pods;
    private final FabricLeases leases;
    private final ScheduledExecutorService scheduler;
    /**
     * Runs the scheduled tasks. They cannot run on the scheduler's thread, because they may block for a long time. For
     * example, a status write waits for the request limiter.
     */
    private final ExecutorService workers = Executors.newCachedThreadPool(DaemonThreads.named("hcp-cluster-"));

    /**
     * Creates an instance without etcd or PostgreSQL clients (connectors). Its tenants cannot use shared datastores.
     *
     * @param client not closed by this class
     */
    public FabricCluster(KubernetesClient client, String namespace) {
        this(client, namespace, Connectors.NONE);
    }

    /**
     * Creates an instance that uses the system clocks.
     *
     * @param client not closed by this class
     * @param connectors open connections to shared datastores
     */
    public FabricCluster(KubernetesClient client, String namespace, Connectors connectors) {
        this(client, namespace, connectors, Time.system());
    }

    /**
     * Creates an instance.
     *
     * @param client not closed by this class
     * @param connectors open connections to shared datastores
     */
    public FabricCluster(KubernetesClient client, String namespace, Connectors connectors, Time time) {
        this.client = client;
        this.time = time;
        this.scheduler = time.scheduler(DaemonThreads.named("hcp-clock-"));
        this.rest = new Rest(client, time);
        this.namespace = namespace;
        this.connectors = connectors;
        this.objects = new FabricObjects(rest, namespace, this::later);
        this.leases = new FabricLeases(rest, namespace, this::later, time);
        this.pods = new FabricPods(client, namespace, time.clock());
        long idle = ConnectionCache.IDLE.toMillis();
        var _ = scheduler.scheduleWithFixedDelay(() -> begin(pods::closeIdle), idle, idle, TimeUnit.MILLISECONDS);
    }

    @Override
    public String name() {
        return "namespace " + namespace + " of " + rest.server();
    }

    @Override
    public String namespace() {
        return namespace;
    }

    @Override
    public ClusterObjects objects() {
        return objects;
    }

    @Override
    public Pods pods() {
        return pods;
    }

    @Override
    public Endpoints endpoints() {
        return new BriefConnections(time.clock());
    }

    @Override
    public Nodes nodes() {
        return new FabricNodes(rest, namespace);
    }

    @Override
    public Object client() {
        return client;
    }

    @Override
    public Connectors connectors() {
        return connectors;
    }

    @Override
    public Lease acquire(String tenant) {
        return leases.acquire(tenant);
    }

    @Override
    public Optional<String> holder(String tenant) {
        return leases.holder(tenant);
    }

    @Override
    public Following follow(Watcher watcher) {
        return new FabricFollowing(client, namespace, FabricFollowing.ofTenants(this::mayList), watcher);
    }

    /** Whether a kind may be listed. Its CRD may be missing, and roles that an earlier version installed do not allow it. */
    private boolean mayList(Kind kind) {
        try {
            var _ = objects.listMetadata(kind, Map.of());
            return true;
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                // The error is not about permissions. Start the informer anyway, because it retries by itself.
                return true;
            }
            LOG.info("{} are not watched: {}", kind.plural(), e.problem());
            return false;
        }
    }

    @Override
    public Following follow(Set<Kind> kinds, Watcher watcher) {
        return new FabricFollowing(
                client,
                namespace,
                kinds.stream()
                        .collect(Collectors.toMap(
                                kind -> kind, kind -> kind.equals(Kind.POD) ? ObjectMetadata.TENANT_LABEL : "")),
                watcher);
    }

    @Override
    public Presence announce(Runnable rearranged, Consumer<Preemption> preempted) {
        FabricPresence presence =
                new FabricPresence(rest, namespace, leases.process(), leases.observed(), rearranged, preempted, time);
        presence.watch(
                watcher -> new FabricFollowing(client, namespace, Map.of(Kind.LEASE, ProcessLease.LABEL), watcher));
        return presence;
    }

    @Override
    public Runnable preempt(Preemption preemption) {
        var _ = leases.process().preempt(preemption, true);
        return () -> {
            var _ = leases.process().preempt(preemption, false);
        };
    }

    @Override
    public Map<String, String> instances() {
        return leases.instances();
    }

    @Override
    public Duration clockAhead() {
        return rest.clock().ahead();
    }

    @Override
    public boolean isBusy() {
        return rest.isBusy();
    }

    @Override
    public void later(Duration delay, Runnable work) {
        if (!scheduler.isShutdown()) {
            var _ = scheduler.schedule(() -> begin(work), Time.nanos(delay), TimeUnit.NANOSECONDS);
        }
    }

    private void begin(Runnable work) {
        try {
            workers.execute(work);
        } catch (OutOfMemoryError e) {
            // No more threads can be created at the moment, so try again later.
            later(WITHOUT_THREADS, work);
        }
    }

    @Override
    public void close() {
        objects.close();
        scheduler.shutdownNow();
        workers.shutdownNow();
        leases.close();
        pods.close();
    }
}
