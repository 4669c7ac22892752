package io.hcp.core.internal.cluster.fabric.tenant;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a limited number of connections to pods open for reuse. Idle connections are closed, which also cleans up after
 * deleted pods. Thread-safe.
 */
public final class ConnectionCache<W extends Closeable> implements AutoCloseable {
    /**
     * The idle timeout. It is longer than any request, so that a connection in use is never closed. It is shorter than
     * the 90 seconds after which an API server closes an idle connection, which would fail a request sent just then.
     */
    public static final Duration IDLE = Duration.ofMinutes(1);

    /** The maximum number of open connections. Each connection uses a local port and several threads. */
    static final int MOST = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionCache.class);

    private final LongSupplier nanoTime;
    // The map is in access order, so the least recently used connection comes first.
    private final Map<String, CachedConnection<W>> connections = new LinkedHashMap<>(16, 0.75f, true);
    private boolean closed;

    ConnectionCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    private record CachedConnection<W>(W connection, long at) {}

    /**
     * Returns the cached connection to a pod, or opens one. Returns empty if this cache is closed.
     *
     * @param usable tests a cached connection; one that fails is closed and replaced
     */
    synchronized Optional<W> connection(String pod, Predicate<W> usable, Supplier<W> open) {
        if (closed) {
            return Optional.empty();
        }
        Optional<W> known = Optional.ofNullable(connections.get(pod))
                .filter(cached -> !isIdle(cached))
                .map(CachedConnection::connection)
                .filter(usable);
        if (known.isEmpty()) {
            forget(pod);
            while (connections.size() >= MOST) {
                forget(connections.keySet().iterator().next());
            }
        }
        W connection = known.orElseGet(open);
        connections.put(pod, new CachedConnection<>(connection, nanoTime.getAsLong()));
        return Optional.of(connection);
    }

    synchronized void forget(String pod) {
        Optional.ofNullable(connections.remove(pod))
                .map(CachedConnection::connection)
                .ifPresent(ConnectionCache::end);
    }

    synchronized void closeIdle() {
        Iterator<CachedConnection<W>> all = connections.values().iterator();
        List<W> idle = new ArrayList<>();
        while (all.hasNext()) {
            CachedConnection<W> one = all.next();
            if (isIdle(one)) {
                all.remove();
                idle.add(one.connection());
            }
        }
        idle.forEach(ConnectionCache::end);
    }

    private boolean isIdle(CachedConnection<W> cached) {
        return nanoTime.getAsLong() - cached.at() > IDLE.toNanos();
    }

    private static void end(Closeable connection) {
        try {
            connection.close();
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot close a connection to a pod", e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        connections.values().forEach(used -> end(used.connection()));
        connections.clear();
    }
}
