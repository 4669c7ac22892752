package io.hcp.testbed.pods;

import static org.awaitility.Awaitility.await;

import io.hcp.api.ControlPlane;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Fifty clients that each send a request a second, and repeat it until it succeeds. Every tenth request creates a ConfigMap. */
public final class RetryingLoad implements AutoCloseable {
    private static final int CLIENTS = 50;
    private static final int WRITE_EVERY = 10;
    private static final long PERIOD_MILLIS = 1_000;
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private final TenantAccess access;
    private final Duration limit;
    private final ScheduledExecutorService clients = Executors.newScheduledThreadPool(CLIENTS);
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final AtomicLong longest = new AtomicLong();
    private final Set<String> written = ConcurrentHashMap.newKeySet();

    /** Begins to send. */
    public RetryingLoad(ControlPlane tenant) {
        this(TenantAccess.of(tenant), TenantAccess.LIMIT);
    }

    /** Begins to send, and gives up an attempt that has no answer within a limit. */
    public RetryingLoad(String kubeconfig, Duration limit) {
        this(TenantAccess.of(kubeconfig), limit);
    }

    private RetryingLoad(TenantAccess access, Duration limit) {
        this.access = access;
        this.limit = limit;
        for (int client = 0; client < CLIENTS; client++) {
            var unused = clients.scheduleAtFixedRate(
                    this::request, client * PERIOD_MILLIS / CLIENTS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void request() {
        int number = begun.incrementAndGet();
        long start = System.nanoTime();
        if (!attempt(number)) {
            repeated.incrementAndGet();
            await().forever()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(PERIOD_MILLIS))
                    .until(() -> clients.isShutdown() || attempt(number));
        }
        longest.accumulateAndGet(System.nanoTime() - start, Math::max);
    }

    private boolean attempt(int number) {
        try {
            if (number % WRITE_EVERY == 0) {
                String name = "written-" + number;
                access.send(
                        "PATCH",
                        CONFIG_MAPS + "/" + name + "?fieldManager=load",
                        "application/apply-patch+yaml",
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}",
                        limit);
                written.add(name);
            } else {
                access.send("GET", "/api/v1/namespaces/default", "application/json", "", limit);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    /** Waits until so many more requests were begun. */
    public void awaitRequests(int more) {
        int goal = begun.get() + more;
        await().atMost(Duration.ofMinutes(5)).until(() -> begun.get() >= goal);
    }

    /** {@return how many requests had to be repeated so far} */
    public int repeated() {
        return repeated.get();
    }

    /** {@return how many requests were begun so far} */
    public int requests() {
        return begun.get();
    }

    /** {@return the longest time from the first attempt at a request to its success} */
    public Duration longest() {
        return Duration.ofNanos(longest.get());
    }

    /** {@return the names of the ConfigMaps whose creation was acknowledged} */
    public Set<String> written() {
        return Set.copyOf(written);
    }

    /** Ends the clients; a request that is still being repeated counts with the time until now. */
    @Override
    public void close() {
        clients.shutdown();
        await().atMost(Duration.ofMinutes(2)).until(clients::isTerminated);
    }
}
