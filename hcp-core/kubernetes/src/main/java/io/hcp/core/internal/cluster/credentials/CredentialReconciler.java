package io.hcp.core.internal.cluster.credentials;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches and reconciles TenantJoinTokens and TenantKubeconfigs (credential requests). Any number of processes may run
 * this, because each credential request has a Lease. Makes no API calls while nothing is due. Thread-safe.
 */
public final class CredentialReconciler implements Watcher, AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(2);
    private static final Duration LONGEST_BACKOFF_TO_REVOKE = Duration.ofSeconds(10);
    private static final Duration UNTIL_INSTALLED = Duration.ofMinutes(1);
    private static final int TENANTS_AT_A_TIME = 16;
    private static final Logger LOG = LoggerFactory.getLogger(CredentialReconciler.class);

    private final UnderCluster cluster;
    private final Function<String, ServingTenant> connections;
    private final Time time;
    private final Executor workers;

    private final Map<String, CredentialRequest> requests = new ConcurrentHashMap<>();
    private final Map<String, TenantState> tenants = new ConcurrentHashMap<>();
    private final Map<String, Backoff> backoffs = new ConcurrentHashMap<>();
    /**
     * The tenants with a request in progress. Each tenant gets one worker at most, so a slow tenant delays only its own
     * requests.
     */
    private final Set<String> busyTenants = ConcurrentHashMap.newKeySet();

    private final List<Following> watches = new CopyOnWriteArrayList<>();
    private final AtomicBoolean ticking = new AtomicBoolean();
    private volatile boolean closed;

    /**
     * The inputs of an attempt to reconcile a credential request. The request's backoff is reset when these inputs
     * change.
     */
    private record Situation(String uid, boolean ending, Optional<TenantState> tenant) {}

    private record Backoff(Situation situation, Duration pause, long until) {}

    /**
     * Creates the reconciler. Call {@link #start} to run it.
     *
     * @param cluster the under cluster that holds the requests
     * @param connections connects to a tenant by name
     * @param time the clock for credential expiry
     */
    public CredentialReconciler(
            UnderCluster cluster, Function<String, ServingTenant> connections, Time time, Executor workers) {
        this.cluster = cluster;
        this.connections = connections;
        this.time = time;
        this.workers = workers;
    }

    /** Starts watching as soon as the CRDs and RBAC roles of this version are installed. */
    public void start() {
        if (closed) {
            return;
        }
        try {
            var _ = cluster.objects().listMetadata(Kind.KUBECONFIG, Map.of());
        } catch (HcpException e) {
            LOG.debug("cannot read credential requests: {}", e.getMessage());
            cluster.later(e.retryable() ? TICK : UNTIL_INSTALLED, this::start);
            return;
        }
        watch(Set.copyOf(CredentialRequest.KINDS));
    }

    private void watch(Set<Kind> kinds) {
        watches.add(cluster.follow(kinds, this));
        if (closed) {
            close();
        }
    }

    @Override
    public void seen(ClusterObject object) {
        if (object.kind().equals(Kind.TENANT)) {
            tenants.put(object.name(), TenantState.of(object));
            return;
        }
        requests.put(object.id(), new CredentialRequest(object));
        // Start the timer and the watch of tenants only when the first credential request appears.
        if (ticking.compareAndSet(false, true)) {
            cluster.later(Duration.ZERO, () -> watch(Set.of(Kind.TENANT)));
            cluster.later(TICK, this::tick);
        }
    }

    @Override
    public void gone(ClusterObject object) {
        if (object.kind().equals(Kind.TENANT)) {
            tenants.remove(object.name());
        } else {
            requests.remove(object.id());
            backoffs.remove(object.id());
        }
    }

    private void tick() {
        if (!closed) {
            cluster.later(TICK, this::tick);
            dispatch();
        }
    }

    /** Submits the due requests: revocations first, then the requests that have waited longest. */
    private void dispatch() {
        Map<String, Backoff> before = Map.copyOf(backoffs);
        requests.values().stream()
                .filter(this::isDue)
                .sorted(Comparator.comparing(
                                (CredentialRequest request) -> !request.object().isDeleting())
                        .thenComparing(request -> Optional.ofNullable(
                                        before.get(request.object().id()))
                                .map(Backoff::until)
                                .orElse(Long.MIN_VALUE)))
                .forEach(this::submit);
    }

    private Instant now() {
        return cluster.serverTime(time.instant());
    }

    private Situation situation(CredentialRequest request) {
        return new Situation(
                request.uid(),
                request.object().isDeleting() || request.isExpired(now()),
                Optional.ofNullable(tenants.get(request.tenant())));
    }

    private Optional<Backoff> backoff(CredentialRequest request, Situation situation) {
        return Optional.ofNullable(backoffs.get(request.object().id()))
                .filter(last -> last.situation().equals(situation));
    }

    private boolean isDue(CredentialRequest request) {
        Situation situation = situation(request);
        boolean open = request.object().isDeleting()
                ? request.hasFinalizer()
                : situation.ending()
                        || request.isWaiting()
                        || !request.hasFinalizer()
                        || situation.tenant().filter(request::isCurrent).isEmpty();
        // Only a revocation wakes a tenant. Other requests are tried again when its phase changes.
        boolean waitsForWake = !request.object().isDeleting()
                && situation
                        .tenant()
                        .filter(tenant -> tenant.phase().equals(StatusView.HIBERNATED))
                        .isPresent();
        return open
                && backoff(request, situation)
                        .filter(last -> waitsForWake || time.nanoTime() < last.until())
                        .isEmpty();
    }

    private void submit(CredentialRequest request) {
        if (closed || busyTenants.size() >= TENANTS_AT_A_TIME || !busyTenants.add(request.tenant())) {
            return;
        }
        try {
            workers.execute(() -> work(request));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            // The executor is shut down, or no more threads can be created.
            busyTenants.remove(request.tenant());
        }
    }

    private void work(CredentialRequest request) {
        Situation situation = situation(request);
        try (Lease lease = cluster.acquire(request.secretName())) {
            new CredentialWork(cluster, connections, lease, now()).reconcile(request.object());
        } catch (HcpException e) {
            LOG.debug("reconciling {} failed and will be retried: {}", request.object(), e.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("reconciling {} failed and will be retried", request.object(), e);
        } finally {
            // Back off after a success too. The request still looks due until the watch reports its new status.
            backOff(request, situation);
            busyTenants.remove(request.tenant());
        }
        dispatch();
    }

    private void backOff(CredentialRequest request, Situation situation) {
        Duration pause = Time.min(
                backoff(request, situation)
                        .map(last -> last.pause().multipliedBy(2))
                        .orElse(TICK),
                situation.ending() ? LONGEST_BACKOFF_TO_REVOKE : LONGEST_BACKOFF);
        backoffs.put(request.object().id(), new Backoff(situation, pause, time.nanoTime() + pause.toNanos()));
        backoffs.keySet().retainAll(requests.keySet());
    }

    @Override
    public void close() {
        closed = true;
        watches.forEach(Following::close);
    }
}
