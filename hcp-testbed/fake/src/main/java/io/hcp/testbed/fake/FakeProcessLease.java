package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Lease object that shows other simulated JVMs whether one JVM is alive. Thread-safe. */
final class FakeProcessLease {
    private static final Duration RENEWED_EVERY = Duration.ofSeconds(3);

    private final Time time;
    private final Instant opened;
    private volatile ClusterObject latest;
    private volatile @Nullable Instant stoppedAt;
    private volatile boolean released;

    FakeProcessLease(Time time, String holder) {
        this.time = time;
        this.opened = time.instant();
        this.latest = ClusterObject.named(Kind.LEASE, UnderWorld.NAMESPACE, holder);
    }

    /** Returns whether the Lease is neither released nor expired. */
    boolean isValid() {
        Instant stopped = stoppedAt;
        return !released && (stopped == null || time.instant().isBefore(stopped.plus(UnderWorld.LEASE_LASTS)));
    }

    /** Returns the Lease, whose resource version is the number of its renewals. Empty once it is released. */
    Optional<ClusterObject> object() {
        Instant end = Optional.ofNullable(stoppedAt).orElseGet(time::instant);
        String version = Long.toString(Duration.between(opened, end).toMillis() / RENEWED_EVERY.toMillis());
        ClusterObject lease = latest;
        if (!lease.resourceVersion().equals(Optional.of(version))) {
            lease = lease.with(version, "metadata", "resourceVersion");
            latest = lease;
        }
        return released ? Optional.empty() : Optional.of(lease);
    }

    boolean isRenewing() {
        return stoppedAt == null;
    }

    void stopRenewing() {
        stoppedAt = time.instant();
    }

    void release() {
        released = true;
    }
}
