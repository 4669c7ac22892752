package io.hcp.e2e.load;

import static org.awaitility.Awaitility.await;

import io.hcp.e2e.support.pods.Screen;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sixteen clients that each send their next request as soon as the last is answered. A failed request fails the run. */
public final class BusyClients implements AutoCloseable {

    private static final int CLIENTS = 16;
    private static final int OBJECTS = 2_000;
    private static final int LISTS = 96;
    private static final int WATCHERS = 200;
    private static final int WATCHED_OBJECTS = 500;
    private static final String DATA = "x".repeat(2_048);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    private final TenantAccess access;
    private final List<LongLivedClient> clients;
    private int namespaces;

    public BusyClients(TenantAccess access) {
        this.access = access;
        this.clients = connect(CLIENTS);
    }

    private List<LongLivedClient> connect(int count) {
        return Stream.generate(() -> new LongLivedClient(threads, () -> access))
                .limit(count)
                .toList();
    }

    /** Creates 2,000 ConfigMaps of 2 KB, patches each, reads each twice, and lists them 96 times. */
    public void mixed() {
        String collection = newCollection();
        create(collection, OBJECTS);
        send(OBJECTS, i -> new Request("PATCH", collection + "/c" + i, "{\"data\": {\"patched\": \"yes\"}}"));
        send(2 * OBJECTS, i -> Request.get(collection + "/c" + i % OBJECTS));
        send(LISTS, i -> Request.get(collection));
    }

    /** Creates 500 ConfigMaps of 2 KB, and returns when each of 200 watchers has received all of them. */
    public void watched() {
        String collection = newCollection();
        send(1, i -> creation(collection, "first"));
        List<LongLivedClient> connections = connect(CLIENTS);
        List<CountingWatch> watches = IntStream.range(0, WATCHERS)
                .mapToObj(i -> new CountingWatch(connections.get(i % CLIENTS), collection + "?labelSelector=busy"))
                .toList();
        watches.forEach(CountingWatch::start);
        awaitEvents(watches, 1);
        create(collection, WATCHED_OBJECTS);
        awaitEvents(watches, 1 + WATCHED_OBJECTS);
        watches.forEach(CountingWatch::close);
        connections.forEach(LongLivedClient::reconnect);
        Screen.tell("watches were resumed "
                + watches.stream().mapToInt(CountingWatch::resumptions).sum() + " times");
    }

    private static void awaitEvents(List<CountingWatch> watches, int each) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> watches.stream().allMatch(watch -> watch.events() == each));
    }

    private String newCollection() {
        String name = "busy-" + ++namespaces;
        send(1, i -> new Request("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + name + "\"}}"));
        return "/api/v1/namespaces/" + name + "/configmaps";
    }

    private void create(String collection, int count) {
        send(count, i -> creation(collection, "c" + i));
    }

    private static Request creation(String collection, String name) {
        return new Request(
                "POST",
                collection,
                "{\"metadata\": {\"name\": \"%s\", \"labels\": {\"busy\": \"\"}}, \"data\": {\"value\": \"%s\"}}"
                        .formatted(name, DATA));
    }

    private void send(int count, IntFunction<Request> requests) {
        AtomicInteger next = new AtomicInteger();
        CompletableFuture.allOf(clients.stream()
                        .map(client -> sendRemaining(client, next, count, requests))
                        .toArray(CompletableFuture[]::new))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Like client-go, sends a request again that the server has declined with GOAWAY. */
    private CompletableFuture<Void> sendRemaining(
            LongLivedClient client, AtomicInteger next, int count, IntFunction<Request> requests) {
        int number = next.getAndIncrement();
        if (number >= count) {
            return CompletableFuture.allOf();
        }
        Request request = requests.apply(number);
        return client.send(request, line -> {})
                .exceptionallyCompose(failure -> failure instanceof ResponseHandler.NotProcessedException
                        ? client.send(request, line -> {})
                        : CompletableFuture.failedFuture(failure))
                .thenComposeAsync(done -> sendRemaining(client, next, count, requests), threads);
    }

    @Override
    public void close() {
        var _ = threads.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
