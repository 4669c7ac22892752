package io.hcp.testbed.simulation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAuth;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.cluster.Databases;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderMachines;
import io.hcp.testbed.fake.UnderWorld;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process that reconciles tenants with the library. Each of its requests passes the scheduler, and can be hit by a
 * fault.
 */
final class SimulatedProcess {
    static final String SUSPENDED = "SUSPEND hit a request";

    private static final Set<Class<?>> REMOTE = Set.of(
            ClusterObjects.class,
            Pods.class,
            Endpoints.class,
            TenantConnection.class,
            EtcdKeys.class,
            EtcdAuth.class,
            EtcdCluster.class,
            PostgresqlClient.class);
    private static final Set<String> LOCAL = Set.of("close", "leave", "connect", "keys", "handshake", "toString");
    private static final Duration WATCH_LAG = Duration.ofSeconds(2);
    private static final Duration LATE = Duration.ofSeconds(9);
    private static final Duration SUSPENSION = Duration.ofSeconds(70);
    private static final int LONGEST_LATENCY_MILLIS = 40;

    /** What can happen to a request. */
    enum Fault {
        KILL,
        LOSE_REQUEST,
        LOSE_ANSWER,
        DELAY_ANSWER,
        REPEAT_REQUEST
    }

    private final UnderWorld world;
    private final Databases databases;
    private final FakeUnderCluster cluster;
    private final ScheduledTime time;
    private final Random random;
    private final Trace trace;
    private final HostedControlPlanes hcp;
    private final OperatorClient client;
    private final Map<Long, Fault> faults = new HashMap<>();
    private long requests;
    private long untilSuspension = -1;
    private boolean suspendsAtKeys;
    private boolean suspended;

    SimulatedProcess(
            UnderWorld world,
            Databases databases,
            Scheduler scheduler,
            Random random,
            Trace trace,
            SnapshotFiles snapshots) {
        this.world = world;
        this.databases = databases;
        this.cluster = world.open();
        this.time = new ScheduledTime(scheduler, cluster);
        this.random = random;
        this.trace = trace;
        ClusterBackend backend = new ClusterBackend(intercept(UnderCluster.class, cluster), time, random);
        this.hcp = HostedControlPlanes.on(backend);
        this.client = OperatorClient.on(List.of(backend));
        time.later(Duration.ZERO, () -> {
            snapshots.maintain(hcp);
            deliverEvents();
        });
    }

    private void deliverEvents() {
        cluster.deliverEvents();
        time.later(WATCH_LAG, this::deliverEvents);
    }

    /** Makes a call on a thread of this process. It may be refused with a typed error. */
    void call(Consumer<HostedControlPlanes> call) {
        time.later(Duration.ZERO, () -> {
            try {
                call.accept(hcp);
            } catch (HcpException e) {
                trace.note("refused: " + e.getMessage());
            }
        });
    }

    OperatorClient client() {
        return client;
    }

    void inject(Fault fault, int afterRequests) {
        faults.put(requests + 1 + afterRequests, fault);
    }

    /**
     * Suspends all threads for longer than Leases last.
     *
     * @param keys whether only requests for keys of a datastore count
     */
    void suspendAfter(int requests, boolean keys) {
        untilSuspension = requests + 1L;
        suspendsAtKeys = keys;
    }

    /** The simulated cluster gives a process no second Lease, so it ends after some time without one. */
    private void suspend() {
        trace.occurred(SUSPENDED);
        cluster.stopRenewing();
        suspended = true;
        time.suspend(SUSPENSION);
        time.later(LATE, this::kill);
    }

    void setClockAhead(Duration ahead) {
        cluster.time().setAhead(ahead);
    }

    void cutOffFrom(String node) {
        cluster.podNetwork().cutOffFrom(pod -> new PodView(pod).node().equals(Optional.of(node)));
    }

    /** Leaves this process only the pods of its own node. */
    void isolateOn(String node) {
        cluster.podNetwork().cutOffFrom(pod -> !new PodView(pod).node().equals(Optional.of(node)));
    }

    void overload() {
        cluster.setBusy(true);
    }

    boolean wrote(UnderMachines.StatusWrite write) {
        return write.writer().equals(cluster);
    }

    void heal() {
        cluster.podNetwork().cutOffFrom(pod -> false);
        cluster.setBusy(false);
        faults.clear();
        untilSuspension = -1;
        setClockAhead(Duration.ZERO);
    }

    /** Whether the process may still act on state that it read before a suspension. */
    boolean isStale() {
        return suspended && !isDead();
    }

    boolean isDead() {
        return time.isDead();
    }

    void kill() {
        cluster.kill();
    }

    /** Must be called only after the scheduler has ended this process's threads. */
    void close() {
        hcp.close();
    }

    private <T> T intercept(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> {
            Object[] arguments = given == null ? new Object[0] : given;
            Object result = call(type, target, method, arguments);
            Class<?> returned = method.getReturnType();
            if (result instanceof Connectors connectors) {
                return new Connectors(
                        connectors.etcd().map(etcd -> intercept(EtcdConnector.class, etcd)),
                        Optional.of(intercept(PostgresqlConnector.class, databases)));
            }
            return result != null && (REMOTE.contains(returned) || returned == EtcdClient.class)
                    ? intercept(returned, result)
                    : result;
        }));
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object call(Class<?> type, Object target, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "later" -> {
                time.later((Duration) arguments[0], (Runnable) arguments[1]);
                yield null;
            }
            case "await" ->
                watch(arguments[0] + " " + arguments[1], (Duration) arguments[3], (Predicate<Optional<ClusterObject>>)
                        arguments[4]);
            case "awaitEnd" -> {
                ClusterObject object = (ClusterObject) arguments[0];
                Predicate<Optional<ClusterObject>> ended =
                        seen -> !seen.flatMap(ClusterObject::uid).equals(object.uid());
                yield ended.test(watch(object.id(), (Duration) arguments[1], ended));
            }
            default ->
                REMOTE.contains(type) && !LOCAL.contains(method.getName())
                        ? send(target, method, arguments)
                        : invoke(target, method, arguments);
        };
    }

    private Optional<ClusterObject> watch(String id, Duration limit, Predicate<Optional<ClusterObject>> condition) {
        long deadline = time.nanoTime() + Time.nanos(limit);
        while (true) {
            ClusterObject seen = world.objects().get(id);
            if (condition.test(Optional.ofNullable(seen)) || time.left(deadline).isZero()) {
                return Optional.ofNullable(seen);
            }
            time.waitFor(
                    time.left(deadline),
                    () -> !Objects.equals(seen, world.objects().get(id)));
        }
    }

    private @Nullable Object send(Object target, Method method, Object[] arguments) {
        String request = cluster + " " + method.getName() + " "
                + Stream.of(arguments)
                        .filter(argument -> argument instanceof Kind || argument instanceof ClusterObject)
                        .toList();
        Fault fault = faults.remove(++requests);
        if (fault != null) {
            trace.occurred(fault + " hit a request");
        }
        if (fault == Fault.KILL) {
            kill();
        }
        time.pause(Duration.ofMillis(random.nextInt(LONGEST_LATENCY_MILLIS)));
        trace.request(request);
        Object answer = fault == Fault.LOSE_REQUEST ? null : deliver(target, method, arguments);
        if (fault == Fault.LOSE_REQUEST || fault == Fault.LOSE_ANSWER) {
            throw new HcpException(ErrorKind.TIMEOUT, request + " was not answered", "try again");
        }
        if (fault == Fault.DELAY_ANSWER) {
            time.pause(LATE);
        }
        return fault == Fault.REPEAT_REQUEST && target instanceof ClusterObjects
                ? invoke(target, method, arguments)
                : answer;
    }

    /**
     * A request to the under cluster can be suspended after its Lease was checked. Datastores have no preconditions
     * that would stop that.
     */
    private @Nullable Object deliver(Object target, Method method, Object[] arguments) {
        if ((suspendsAtKeys && !(target instanceof EtcdKeys)) || --untilSuspension != 0) {
            return invoke(target, method, arguments);
        }
        if (target instanceof ClusterObjects && arguments[0] instanceof Lease lease && lease.isHeld()) {
            suspend();
            return cluster.withoutLease(() -> Optional.ofNullable(invoke(target, method, arguments)))
                    .orElse(null);
        }
        Object answer = invoke(target, method, arguments);
        suspend();
        return answer;
    }

    private static @Nullable Object invoke(Object target, Method method, Object[] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) Objects.requireNonNull(e.getCause());
        } catch (IllegalAccessException e) {
            throw new LinkageError(method.toString(), e);
        }
    }
}
