package io.hcp.datastore.etcd;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Sends gRPC calls to one etcd cluster, with deadlines for unary calls and failover between members. Thread-safe. */
final class Calls implements AutoCloseable {
    /** How long to wait for a failed gRPC channel to reconnect. This is long enough if the etcd member is running. */
    private static final long POLL_MILLIS = 500;

    private final Map<URI, ManagedChannel> channels;
    private final long limitNanos;

    /** The endpoint of the etcd member that responded last. The next call tries this endpoint first. */
    private volatile URI preferred;

    Calls(Map<URI, ManagedChannel> channels, Duration limit) {
        this.channels = channels;
        this.limitNanos = limit.toNanos();
        this.preferred = channels.keySet().iterator().next();
    }

    /** Sends an idempotent call to any member. */
    @CanIgnoreReturnValue
    <Q, A> A any(MethodDescriptor<Q, A> method, Q request) {
        return anyUnless(method, request, "").orElseThrow();
    }

    /**
     * Sends an idempotent call to any member, and tolerates one specific error.
     *
     * @param harmless the etcd error message that means there is nothing to do, without the prefix {@code etcdserver: }
     * @return the response; empty if etcd returned the {@code harmless} error
     */
    <Q, A> Optional<A> anyUnless(MethodDescriptor<Q, A> method, Q request, String harmless) {
        return anyUnless(method, request, harmless, limitNanos);
    }

    /**
     * Sends an idempotent call to any member, with a timeout of {@code nanos}. Returns empty if etcd responds with the
     * error message {@code harmless}.
     */
    <Q, A> Optional<A> anyUnless(MethodDescriptor<Q, A> method, Q request, String harmless, long nanos) {
        long end = System.nanoTime() + nanos;
        List<URI> endpoints = new ArrayList<>(channels.keySet());
        Collections.rotate(endpoints, -endpoints.indexOf(preferred));
        HcpException reportedFailure = null;
        for (int left = endpoints.size(); ; left--) {
            URI endpoint = endpoints.get(endpoints.size() - left);
            try {
                // Every member but the last gets half of the remaining time, so that the others can be tried if it
                // hangs.
                A answer = once(endpoint, method, request, (end - System.nanoTime()) / Math.min(left, 2));
                preferred = endpoint;
                return Optional.of(answer);
            } catch (StatusRuntimeException e) {
                if (Failures.mentions(e, harmless)) {
                    return Optional.empty();
                }
                HcpException failure = Failures.of(e, method, endpoint);
                // Prefer to report an actual error from one member over a timeout of another.
                reportedFailure =
                        reportedFailure == null || failure.kind() != ErrorKind.TIMEOUT ? failure : reportedFailure;
                if (left == 1 || !Failures.mayPass(failure)) {
                    throw reportedFailure;
                }
            }
        }
    }

    /** Sends a call to one specific member. */
    @CanIgnoreReturnValue
    <Q, A> A at(URI endpoint, MethodDescriptor<Q, A> method, Q request) {
        return at(endpoint, method, request, limitNanos);
    }

    /** Sends a call to one specific member, with a custom timeout. */
    @CanIgnoreReturnValue
    <Q, A> A at(URI endpoint, MethodDescriptor<Q, A> method, Q request, long nanos) {
        try {
            return once(endpoint, method, request, nanos);
        } catch (StatusRuntimeException e) {
            throw Failures.of(e, method, endpoint);
        }
    }

    private <Q, A> A once(URI endpoint, MethodDescriptor<Q, A> method, Q request, long nanos) {
        ManagedChannel channel = channel(endpoint);
        reconnect(channel);
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(nanos, TimeUnit.NANOSECONDS);
        return ClientCalls.blockingUnaryCall(channel, method, options, request);
    }

    /**
     * Makes a failed channel reconnect immediately. Otherwise gRPC's backoff treats a member as down for up to two
     * minutes after it is back.
     */
    private static void reconnect(ManagedChannel channel) {
        if (channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE) {
            return;
        }
        CountDownLatch back = new CountDownLatch(1);
        channel.notifyWhenStateChanged(ConnectivityState.TRANSIENT_FAILURE, back::countDown);
        channel.resetConnectBackoff();
        try {
            var _ = back.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The gRPC call that follows fails as cancelled.
        }
    }

    /** Starts a server-streaming call without a deadline. Each message is fetched on demand. */
    <Q, A> Iterator<A> parts(URI endpoint, MethodDescriptor<Q, A> method, Q request) {
        return ClientCalls.blockingServerStreamingCall(channel(endpoint), method, CallOptions.DEFAULT, request);
    }

    private ManagedChannel channel(URI endpoint) {
        ManagedChannel channel = channels.get(endpoint);
        if (channel == null) {
            throw new IllegalArgumentException(endpoint + " is not one of " + channels.keySet());
        }
        return channel;
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
