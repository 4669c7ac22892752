package io.hcp.core.internal.cluster.fabric.rest;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.core.internal.time.Time;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Limits the number of concurrent requests to the API server. Queued requests are served in the order in which their
 * tenants' leases were acquired. So when many tenants are created at once, they finish one after another instead of all
 * staying half-built. Thread-safe.
 */
final class RequestLimiter {
    /**
     * The maximum number of concurrent requests. It is high enough to keep an API server busy, and low enough for each
     * request to be answered before its timeout.
     */
    static final int AT_A_TIME = 16;

    private static final Map<KubernetesClient, RequestLimiter> OF_CLIENTS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private record Waiting(long order, long number, CompletableFuture<Boolean> turn) {}

    private final PriorityQueue<Waiting> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Waiting::order).thenComparingLong(Waiting::number));
    private int free = AT_A_TIME;
    private long numbers;

    /** Returns the limiter of a client, which all namespaces share. */
    static RequestLimiter of(KubernetesClient client) {
        return OF_CLIENTS.computeIfAbsent(client, any -> new RequestLimiter());
    }

    /**
     * Blocks until a request may be sent.
     *
     * @param order the priority; lower values go first
     * @throws io.hcp.api.error.HcpException with kind {@code CANCELLED} if this thread is interrupted
     */
    void take(long order) {
        Waiting waiter;
        synchronized (this) {
            if (free > 0) {
                free--;
                return;
            }
            waiter = new Waiting(order, numbers++, new CompletableFuture<>());
            waiting.add(waiter);
        }
        try {
            var _ = waiter.turn().get();
        } catch (InterruptedException e) {
            withdraw(waiter);
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private synchronized void withdraw(Waiting waiter) {
        if (!waiting.remove(waiter)) {
            // The thread was granted a slot just as it was interrupted, so pass the slot on.
            release();
        }
    }

    synchronized boolean isBusy() {
        return !waiting.isEmpty();
    }

    synchronized void release() {
        Waiting next = waiting.poll();
        if (next == null) {
            free++;
        } else {
            next.turn().complete(true);
        }
    }
}
