package io.hcp.testbed.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ClientCall;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.testbed.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An API server lists, then watches from that revision, and relies on receiving every event. Each writer increments a
 * counter, so a skipped number reveals a lost event.
 */
@Timeout(120)
class KineTableIT {
    private static final String TENANT = "t234bcdfghjkmnpq";
    private static final String PREFIX = "/registry/counters/";
    private static final int REPLICAS = 3;
    private static final int WRITERS = 12;
    private static final int PARTS = 3;
    private static final int FOLLOWERS = 12;
    private static final int WATCHES = Integer.getInteger("hcp.watches", 300);

    private static final List<String> RAISE = List.of(
            """
            INSERT INTO kine.kine (id, name, deleted) SELECT id, 'gap-' || id, 1 FROM (
              SELECT max(id) + 100000 * (3600 + extract(epoch FROM now() - now()))::bigint AS id FROM kine.kine) AS raised""", "UPDATE kine.kine SET prev_revision = (SELECT max(id) FROM kine.kine) WHERE name = 'compact_rev_key'");

    private final AtomicBoolean over = new AtomicBoolean();
    private final Queue<String> lost = new ConcurrentLinkedQueue<>();

    /** The number of watches that ended before they had seen an event from every writer. */
    private final AtomicInteger ended = new AtomicInteger();

    @TempDir
    Path directory;

    /** Fetches the binaries first, because on a fresh machine that exceeds the test timeout. */
    @BeforeAll
    static void providePrograms() {
        assertThat(Programs.provide("kine")).isExecutable();
        assertThat(PostgresPrograms.provide()).isDirectory();
    }

    @Test
    void watch_begunWhileOthersWriteAndTheDatabaseCrashes_receivesEveryEvent() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<KineProcess> replicas = new ArrayList<>();
        try (PostgresServer server = new PostgresServer()) {
            try (PostgresqlClient administrator = server.administrator()) {
                administrator.admit(TENANT);
            }
            for (int i = 0; i < REPLICAS; i++) {
                replicas.add(new KineProcess(server, TENANT, Files.createDirectory(directory.resolve("kine-" + i))));
            }
            List<Future<Integer>> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                String key = PREFIX + (char) ('a' + i);
                KineProcess replica = replicas.get(i % REPLICAS);
                writers.add(threads.submit(() -> count(replica, key)));
            }
            for (int part = 0; part < PARTS; part++) {
                follow(replicas);
                server.crash();
            }
            over.set(true);
            int written = 0;
            System.out.println(lost.stream().limit(5).toList());
            for (Future<Integer> writer : writers) {
                written += writer.get(1, TimeUnit.MINUTES);
            }
            System.out.printf(
                    "%,d writes, %,d watches, %d of them ended with the database, %d events lost%n",
                    written, WATCHES, ended.get(), lost.size());
            assertThat(ended).hasValueLessThan(WATCHES / 2);
            assertThat(lost).isEmpty();
        } finally {
            over.set(true);
            threads.shutdownNow();
            replicas.forEach(KineProcess::close);
        }
    }

    /** The statements are those of docs/operations/postgresql.md, for a backup of this moment. */
    @Test
    void restoredDatabase_revisionRaised_endsOldWatchesAndServesNewOnes() throws Exception {
        try (PostgresServer server = new PostgresServer()) {
            try (PostgresqlClient administrator = server.administrator()) {
                administrator.admit(TENANT);
            }
            long known = 0;
            try (KineProcess before = new KineProcess(server, TENANT, Files.createDirectory(directory.resolve("a")))) {
                for (int i = 0; i < 5; i++) {
                    known = before.write(PREFIX + i, "1", 0).getHeader().getRevision();
                }
            }
            try (Connection connection = server.open(TENANT, TENANT);
                    Statement statement = connection.createStatement()) {
                for (String sql : RAISE) {
                    statement.execute(sql);
                }
            }
            try (KineProcess after = new KineProcess(server, TENANT, Files.createDirectory(directory.resolve("b")))) {
                assertThat(after.list(PREFIX).getKvsCount()).isEqualTo(5);
                assertThat(after.list(PREFIX).getHeader().getRevision()).isGreaterThan(known + 360_000_000 - 1);
                CompletableFuture<WatchResponse> end = new CompletableFuture<>();
                after.watch(PREFIX, known + 1, new Listener(response -> {
                    if (response.getCanceled()) {
                        end.complete(response);
                    }
                }));
                assertThat(end.get(10, TimeUnit.SECONDS).getCompactRevision()).isGreaterThan(known);
                long next = after.list(PREFIX).getHeader().getRevision() + 1;
                CompletableFuture<WatchResponse> received = new CompletableFuture<>();
                after.watch(PREFIX, next, new Listener(response -> {
                    if (response.getEventsCount() > 0) {
                        received.complete(response);
                    }
                }));
                assertThat(after.write(PREFIX + "new", "1", 0).getSucceeded()).isTrue();
                assertThat(received.get(10, TimeUnit.SECONDS).getHeader().getRevision())
                        .isEqualTo(next);
            }
        }
    }

    private record Listener(Consumer<WatchResponse> listener) implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            listener.accept(response);
        }

        @Override
        public void onError(Throwable problem) {}

        @Override
        public void onCompleted() {}
    }

    /** Starts many watches, several at a time, including while the database recovers. */
    private void follow(List<KineProcess> replicas) throws Exception {
        ExecutorService followers = Executors.newFixedThreadPool(FOLLOWERS);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < WATCHES / PARTS; i++) {
                Follower listener = new Follower(replicas.get(i % REPLICAS));
                all.add(followers.submit(() -> {
                    listener.follow();
                    return true;
                }));
            }
            for (Future<?> follower : all) {
                var _ = follower.get();
            }
        } finally {
            followers.shutdownNow();
        }
    }

    /** Increments the value of a key until the test ends. */
    private int count(KineProcess replica, String key) {
        long revision = 0;
        int number = 0;
        while (!over.get()) {
            try {
                TxnResponse answer = replica.write(key, String.valueOf(number + 1), revision);
                if (answer.getSucceeded()) {
                    revision = answer.getHeader().getRevision();
                    number++;
                    continue;
                }
            } catch (StatusRuntimeException e) {
                // the database crashed; the write may have been made
            }
            KeyValue found = find(replica, key);
            if (!over.get()) {
                revision = found.getModRevision();
                number = number(found);
            }
        }
        return number;
    }

    private KeyValue find(KineProcess replica, String key) {
        RangeResponse listed = list(replica, key);
        return listed.getKvsCount() == 0 ? KeyValue.getDefaultInstance() : listed.getKvs(0);
    }

    /** Lists the keys, retrying until the database is available. */
    private RangeResponse list(KineProcess replica, String prefix) {
        while (!over.get()) {
            try {
                return replica.list(prefix);
            } catch (StatusRuntimeException e) {
                Thread.onSpinWait();
            }
        }
        return RangeResponse.getDefaultInstance();
    }

    private static int number(KeyValue found) {
        String text = found.getValue().toStringUtf8();
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    /** Lists, then watches until it has seen an event from every writer. */
    private final class Follower implements StreamObserver<WatchResponse> {
        private final KineProcess replica;
        private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
        private final CountDownLatch silent = new CountDownLatch(WRITERS);

        Follower(KineProcess replica) {
            this.replica = replica;
        }

        void follow() throws InterruptedException {
            RangeResponse listed = list(replica, PREFIX);
            for (KeyValue found : listed.getKvsList()) {
                numbers.put(found.getKey().toStringUtf8(), -number(found));
            }
            ClientCall<WatchRequest, WatchResponse> watch =
                    replica.watch(PREFIX, listed.getHeader().getRevision() + 1, this);
            assertThat(silent.await(30, TimeUnit.SECONDS))
                    .as("all are heard of")
                    .isTrue();
            watch.cancel("heard enough", null);
        }

        @Override
        public void onNext(WatchResponse response) {
            if (response.getCanceled()) { // the database has crashed
                onCompleted();
            }
            response.getEventsList().forEach(event -> {
                String key = event.getKv().getKey().toStringUtf8();
                int number = number(event.getKv());
                int before = numbers.getOrDefault(key, 0);
                if (number != Math.abs(before) + 1) {
                    lost.add(key + ": " + number + " after " + Math.abs(before));
                }
                numbers.put(key, number);
                if (before <= 0) {
                    silent.countDown();
                }
            });
        }

        @Override
        public void onError(Throwable problem) {
            if (silent.getCount() > 0) {
                ended.incrementAndGet();
            }
            while (silent.getCount() > 0) {
                silent.countDown();
            }
        }

        @Override
        public void onCompleted() {
            onError(new IllegalStateException("the watch has ended"));
        }
    }
}
