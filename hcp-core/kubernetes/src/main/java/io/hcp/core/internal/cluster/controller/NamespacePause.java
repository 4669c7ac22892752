package io.hcp.core.internal.cluster.controller;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the annotation of the Namespace object that pauses all its tenants. Thread-safe. */
final class NamespacePause {
    /**
     * How often the annotation that pauses all tenants is read from the Namespace object. It is polled because
     * ClusterRole {@code hcp-tenants} does not allow watching namespaces.
     */
    private static final Duration ASK = Duration.ofSeconds(10);

    private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

    /**
     * The initial end of the namespace-wide pause. All tenants count as paused until the namespace's pause annotation
     * has been read.
     */
    private static final Optional<Instant> UNKNOWN = Optional.of(Instant.MAX);

    private static final Logger LOG = LoggerFactory.getLogger(NamespacePause.class);

    private final UnderCluster cluster;
    private final Runnable changed;
    private volatile Optional<Instant> until = UNKNOWN;
    private volatile boolean closed;

    NamespacePause(UnderCluster cluster, Runnable changed) {
        this.cluster = cluster;
        this.changed = changed;
    }

    /** Returns the end of the pause; empty if there is none. */
    Optional<Instant> until() {
        return until;
    }

    /** Reads the annotation now, and then periodically until {@link #close}. */
    void poll() {
        if (closed) {
            return;
        }
        Duration next = ASK;
        try {
            update(MaintenancePause.ofAll(cluster));
        } catch (HcpException e) {
            next = ASK_AGAIN;
            if (!e.retryable()) {
                next = ASK;
                LOG.warn("cannot read the pause annotation of the namespace, so it has no effect: {}", e.getMessage());
                // Assume no pause only if the annotation was never read. A pause that was read earlier ends at its
                // own time.
                if (until.equals(UNKNOWN)) {
                    update(Optional.empty());
                }
            }
        }
        cluster.later(next, this::poll);
    }

    private void update(Optional<Instant> found) {
        if (!found.equals(until)) {
            until = found;
            changed.run();
        }
    }

    void close() {
        closed = true;
    }
}
