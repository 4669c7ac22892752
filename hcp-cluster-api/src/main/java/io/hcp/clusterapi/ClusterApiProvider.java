package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the control plane provider for the {@code HcpControlPlane} objects of a management cluster. Thread-safe.
 *
 * <pre>{@code
 * try (ClusterApiProvider provider = ClusterApiProvider.start(client, "hcp-system")) {
 *     shutdown.await();
 * }
 * }</pre>
 *
 * <p>Several instances elect a leader. An instance waits until the CRDs of Cluster API are installed.
 */
public final class ClusterApiProvider implements AutoCloseable {
    private static final int THREADS = 8;

    /** How often each control plane is reconciled without an event, which repairs its Secrets. */
    private static final Duration RESYNC = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration RESTART = Duration.ofSeconds(10);
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(20);
    private static final Duration RENEW = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(ClusterApiProvider.class);

    private final KubernetesClient client;
    private final String home;
    private final ScheduledThreadPoolExecutor executor =
            new ScheduledThreadPoolExecutor(THREADS, new ThreadPoolExecutor.DiscardPolicy());
    private final ReconcileQueue queue = new ReconcileQueue(executor, this::runAfterDelay, this::reconcile);
    private final TenantNamespaces namespaces;
    private final ControlPlaneReconciler reconciler;
    private final List<SharedIndexInformer<GenericKubernetesResource>> watches = new ArrayList<>();
    private CompletableFuture<?> election = CompletableFuture.completedFuture(true);
    private volatile boolean isLeader;

    private ClusterApiProvider(KubernetesClient client, String home) {
        this.client = client;
        this.home = home;
        this.namespaces = new TenantNamespaces(client, home, queue::add);
        this.reconciler = new ControlPlaneReconciler(client, namespaces, Clock.systemUTC());
    }

    /**
     * Starts the provider in the background.
     *
     * @param client a client of the management cluster, which the caller closes after the provider
     * @param namespace the namespace of ConfigMap {@code hcp-cluster-api}, which only administrators may write to
     */
    public static ClusterApiProvider start(KubernetesClient client, String namespace) {
        ClusterApiProvider provider = new ClusterApiProvider(client, namespace);
        var _ = provider.executor.scheduleWithFixedDelay(
                provider::keepRunning, 0, RESTART.toMillis(), TimeUnit.MILLISECONDS);
        return provider;
    }

    /** Starts the election and the watches, or starts them again if they have ended. */
    private synchronized void keepRunning() {
        if (executor.isShutdown()) {
            return;
        }
        try {
            if (election.isDone()) {
                election = elector().start();
            }
            if (!isLeader || watches.stream().anyMatch(watch -> !watch.isRunning())) {
                stopWatches();
            }
            if (isLeader && watches.isEmpty()) {
                startWatches();
            }
        } catch (RuntimeException e) {
            stopWatches();
            LOG.warn(
                    "cannot watch Clusters and HcpControlPlanes, and will try again. Is Cluster API installed? {}",
                    e.getMessage());
        }
    }

    private LeaderElector elector() {
        LeaderCallbacks callbacks = new LeaderCallbacks(() -> lead(true), () -> lead(false), leader -> {});
        return client.leaderElector()
                .withConfig(new LeaderElectionConfigBuilder()
                        .withName(Kinds.PROVIDER)
                        .withLock(new LeaseLock(
                                home, Kinds.PROVIDER, UUID.randomUUID().toString()))
                        .withLeaseDuration(LEASE)
                        .withRenewDeadline(RENEW_DEADLINE)
                        .withRetryPeriod(RENEW)
                        .withReleaseOnCancel(true)
                        .withLeaderCallbacks(callbacks)
                        .build())
                .build();
    }

    private void lead(boolean leads) {
        isLeader = leads;
        executor.execute(this::keepRunning);
    }

    private void startWatches() {
        watches.add(client.genericKubernetesResources(Kinds.CLUSTER)
                .inAnyNamespace()
                .inform(new AnyChange<>(this::clusterChanged)));
        watches.add(client.genericKubernetesResources(Kinds.CONTROL_PLANE)
                .inAnyNamespace()
                .inform(
                        new AnyChange<>(controlPlane -> queue.add(Cache.metaNamespaceKeyFunc(controlPlane))),
                        RESYNC.toMillis()));
        LOG.info("reconciling HcpControlPlanes, with the namespaces of ConfigMap {}/{}", home, Kinds.PROVIDER);
    }

    private void clusterChanged(GenericKubernetesResource resource) {
        ClusterView cluster = new ClusterView(resource);
        cluster.controlPlane().ifPresent(name -> queue.add(cluster.namespace() + "/" + name));
    }

    private void runAfterDelay(Runnable task) {
        var _ = executor.schedule(task, RETRY.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean reconcile(String key) {
        int slash = key.indexOf('/');
        // A new leader reconciles every control plane, so nothing is lost.
        return isLeader && slash > 0 && reconciler.reconcile(key.substring(0, slash), key.substring(slash + 1));
    }

    private void stopWatches() {
        watches.forEach(SharedIndexInformer::close);
        watches.clear();
        namespaces.close();
    }

    /** Stops the provider. The tenants keep running. */
    @Override
    public void close() {
        executor.shutdownNow();
        synchronized (this) {
            election.cancel(true);
            stopWatches();
        }
    }
}
