package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The route from one simulated JVM to the IP addresses of pods. Thread-safe. */
public final class PodNetwork {
    private final AtomicLong handshakes = new AtomicLong();
    private volatile Predicate<ClusterObject> outOfReach = pod -> false;

    PodNetwork() {}

    /** Keeps the JVM from reaching matching pods. It still reaches the API server. */
    public void cutOffFrom(Predicate<ClusterObject> pods) {
        outOfReach = pods;
    }

    /** Returns how often the JVM has tried to connect to a pod. */
    public long handshakes() {
        return handshakes.get();
    }

    void countHandshake() {
        handshakes.incrementAndGet();
    }

    boolean reaches(ClusterObject pod) {
        return !outOfReach.test(pod);
    }
}
