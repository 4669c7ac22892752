package io.hcp.e2e.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.hcp.e2e.load.LoadResult.Connection;
import io.hcp.e2e.load.LoadResult.Sample;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a tenant at a fixed rate, on new and on long-lived HTTP/2 connections, and counts each failure. A
 * write creates an object in the namespace {@code default}; a read gets the object that was acknowledged last, so it
 * fails on a replica that cannot read it. Watches must receive the creation of every object.
 *
 * <p>A failed request is never repeated. Like client-go, the load sends a request again if the server declined it with
 * GOAWAY or because it is shutting down. It does so once, and the result counts these.
 *
 * <pre>{@code
 * try (Load load = Load.start(access, options -> options.newConnections(60))) {
 *     rollOut();
 *     assertThat(load.stop().failures()).isEmpty();
 *     load.assertNothingLost();
 * }
 * }</pre>
 */
public final class Load implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final LoadOptions options = new LoadOptions();
    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    private final String id = "load-" + UUID.randomUUID().toString().substring(0, 8);
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<Future<?>> schedules = new ArrayList<>();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final AtomicInteger resent = new AtomicInteger();
    private final List<Sample> samples = new ArrayList<>();
    private final List<LongLivedClient> clients;
    private final String collection;
    private final Watches watches;
    private volatile TenantAccess access;
    private volatile String readPath;
    private long intervalStart = System.nanoTime();

    private Load(TenantAccess access, Consumer<LoadOptions> shape) {
        shape.accept(options);
        this.access = access;
        collection = "/api/v1/namespaces/default/" + (options.secrets ? "secrets" : "configmaps");
        readPath = options.readPath.orElse(collection + "?labelSelector=load=" + id);
        clients = Stream.generate(() -> new LongLivedClient(threads, this::access))
                .limit(options.longLivedConnections)
                .toList();
        watches = new Watches(threads, this::access, collection + "?labelSelector=load=" + id, options.watches);
    }

    /** Opens the watches, then starts to send. */
    public static Load start(TenantAccess access, Consumer<LoadOptions> shape) {
        Load load = new Load(access, shape);
        try {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(load.watches.haveListed())
                            .as("watches are open: %s", load.watches.failures())
                            .isTrue());
        } catch (RuntimeException e) {
            load.close();
            throw e;
        }
        load.take();
        load.schedule(Connection.NEW, load.options.newConnectionsPerSecond);
        load.schedule(Connection.LONG_LIVED, load.options.longLivedPerSecond);
        return load;
    }

    private TenantAccess access() {
        return access;
    }

    private void schedule(Connection kind, int perSecond) {
        if (perSecond > 0) {
            AtomicInteger turn = new AtomicInteger();
            long period = TimeUnit.SECONDS.toNanos(1) / perSecond;
            schedules.add(threads.scheduleAtFixedRate(
                    () -> request(kind, turn.getAndIncrement()), 0, period, TimeUnit.NANOSECONDS));
        }
    }

    private void request(Connection kind, int turn) {
        long start = System.nanoTime();
        String name = id + "-" + started.incrementAndGet();
        boolean write = options.readPath.isEmpty() && turn % options.writeEvery == 0;
        Request request = write ? new Request("POST", collection, object(name)) : Request.get(readPath);
        LongLivedClient client = clients.get((write ? turn / options.writeEvery : turn) % clients.size());
        var _ = send(kind, client, request)
                .exceptionallyCompose(failure -> {
                    if (!(failure instanceof ResponseHandler.NotProcessedException)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    resent.incrementAndGet();
                    return send(kind, client, request);
                })
                .whenComplete((ignored, failure) -> {
                    if (write && failure == null) {
                        acknowledged.add(name);
                        readPath = collection + "/" + name;
                    }
                    record(kind, start, failure);
                });
    }

    private CompletableFuture<Void> sendOnNewConnection(Request request) {
        Http2Connection connection = new Http2Connection(threads, access);
        CompletableFuture<Void> done = connection.send(request, line -> {});
        connection.retire();
        return done;
    }

    private CompletableFuture<Void> send(Connection kind, LongLivedClient client, Request request) {
        CompletableFuture<Void> done =
                kind == Connection.NEW ? sendOnNewConnection(request) : client.send(request, line -> {});
        return done.orTimeout(options.timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private String object(String name) {
        return "{\"metadata\": {\"name\": \"%s\", \"labels\": {\"load\": \"%s\"}}, \"data\": {\"value\": \"bG9hZA==\"}}"
                .formatted(name, id);
    }

    private synchronized void record(Connection kind, long start, @Nullable Throwable failure) {
        Optional<String> reason = Optional.ofNullable(failure)
                .map(thrown -> thrown.getCause() == null ? thrown : thrown.getCause())
                .map(Throwable::toString);
        samples.add(new Sample(
                kind,
                Duration.ofNanos(start - intervalStart),
                Duration.ofNanos(System.nanoTime() - intervalStart),
                reason));
        ended.incrementAndGet();
    }

    /** Returns the requests that ended since the last call, and starts a new interval. */
    @CanIgnoreReturnValue
    public synchronized LoadResult take() {
        long now = System.nanoTime();
        LoadResult result =
                new LoadResult(List.copyOf(samples), Duration.ofNanos(now - intervalStart), resent.getAndSet(0));
        samples.clear();
        intervalStart = now;
        return result;
    }

    /**
     * Stops sending, waits for the open requests, and returns the result of the last interval. The watches stay open.
     */
    @CanIgnoreReturnValue
    public LoadResult stop() {
        schedules.forEach(schedule -> schedule.cancel(false));
        await().atMost(TIMEOUT).until(() -> ended.get() == started.get());
        return take();
    }

    /** Continues with other credentials, on new connections. */
    public void switchTo(TenantAccess next) {
        access = next;
        clients.forEach(LongLivedClient::reconnect);
        watches.reconnect();
    }

    /** Waits until this many more writes have been acknowledged. */
    public void awaitWrites(int more) {
        int goal = acknowledgedWrites() + more;
        await(more + " acknowledged writes").atMost(TIMEOUT).until(() -> acknowledgedWrites() >= goal);
    }

    public int acknowledgedWrites() {
        return acknowledged.size();
    }

    /**
     * Returns the failures of watches that could not be opened or broke. A watch that the server ended is not a
     * failure.
     */
    public List<String> watchFailures() {
        return watches.failures();
    }

    /** Returns how often a watch got status 410, and had to list again. */
    public int relists() {
        return watches.relists();
    }

    /** Returns the smallest number of endpoints that the Service {@code kubernetes} ever had. Needs watches. */
    public int fewestEndpoints() {
        return watches.fewestEndpoints();
    }

    /** Asserts that every write acknowledged so far is stored, and that every watch has received its event. */
    public void assertNothingLost() {
        assertNothingLost(watches::missing);
    }

    /** Like {@link #assertNothingLost()}, for watches that had to list again after status 410. */
    public void assertNothingLostAfterRelists() {
        assertNothingLost(watches::unknown);
    }

    private void assertNothingLost(ToLongFunction<Set<String>> missed) {
        Set<String> expected = Set.copyOf(acknowledged);
        Set<String> lost = new TreeSet<>(expected);
        stored().getItems().forEach(item -> lost.remove(item.getMetadata().getName()));
        assertThat(lost).as("acknowledged writes that are not stored").isEmpty();
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(missed.applyAsLong(expected))
                        .as("events that watches missed")
                        .isZero());
    }

    private GenericKubernetesResourceList stored() {
        try {
            return ResumingWatch.JSON.unmarshal(
                    access.get(collection + "?labelSelector=load=" + id), GenericKubernetesResourceList.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        watches.close();
        schedules.forEach(schedule -> schedule.cancel(false));
        var _ = threads.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
