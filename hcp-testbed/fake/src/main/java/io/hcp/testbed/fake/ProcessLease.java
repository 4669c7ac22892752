package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Lease object that shows other simulated JVMs whether one JVM is alive. Thread-safe. */
final class ProcessLease {
    private static final Duration RENEWED_EVERY = Duration.ofSeconds(3);

    private final Time time;
    private final Instant opened;
    private volatile ClusterObject latest;
    private volatile @Nullable Instant lastRenewal;
    private volatile boolean released;

    ProcessLease(Time time, String holder) {
        this.time = time;
        this.opened = time.instant();
        this.latest = ClusterObject.named(Kind.LEASE, UnderWorld.NAMESPACE, holder);
    }

    /** Returns whether the Lease is neither released nor expired. */
    boolean isValid() {
        Instant last = lastRenewal;
        return !released && (last == null || time.instant().isBefore(last.plus(UnderWorld.LEASE_LASTS)));
    }

    /** Returns the Lease, whose resource version is the number of its renewals. Empty once it is released. */
    Optional<ClusterObject> object() {
        Instant end = Optional.ofNullable(lastRenewal).orElseGet(time::instant);
        String version = Long.toString(Duration.between(opened, end).toMillis() / RENEWED_EVERY.toMillis());
        ClusterObject lease = latest;
        if (!lease.resourceVersion().equals(Optional.of(version))) {
            lease = lease.with(version, "metadata", "resourceVersion");
            latest = lease;
        }
        return released ? Optional.empty() : Optional.of(lease);
    }

    boolean isRenewed() {
        return lastRenewal == null;
    }

    void stopRenewing() {
        lastRenewal = time.instant();
    }

    void release() {
        released = true;
    }
}
