package io.hcp.core.internal.engine;

import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.core.internal.spec.LabelSelector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the states that directories report into events, and delivers them to one listener in order. Thread-safe. */
final class WatchFeed {
    private static final Logger LOG = LoggerFactory.getLogger(WatchFeed.class);

    private final LabelSelector selector;
    private final Consumer<TenantEvent> listener;
    private final ExecutorService executor;

    /** The events that wait for the listener, by tenant. The tenant that has waited longest comes first. */
    private final Map<Key, Deque<TenantEvent>> pending = new LinkedHashMap<>();

    private boolean delivering;
    private boolean closed;

    private record Key(Optional<String> namespace, String name) {}

    private record Reported(String uid, TenantSummary tenant) {}

    WatchFeed(LabelSelector selector, Consumer<TenantEvent> listener, ExecutorService executor) {
        this.selector = selector;
        this.listener = listener;
        this.executor = executor;
    }

    /** Returns the observer for one directory. */
    TenantDirectory.Observer observer() {
        Map<String, Reported> reported = new HashMap<>();
        return new TenantDirectory.Observer() {
            @Override
            public synchronized void seen(String uid, TenantSummary tenant) {
                boolean matches = selector.matches(tenant.labels());
                Reported before = reported.get(tenant.name());
                if (before != null && (!matches || !before.uid().equals(uid))) {
                    gone(tenant.name());
                    before = null;
                }
                Reported now = new Reported(uid, tenant);
                if (matches && !now.equals(before)) {
                    reported.put(tenant.name(), now);
                    add(new TenantEvent(before == null ? TenantEvent.Type.ADDED : TenantEvent.Type.MODIFIED, tenant));
                }
            }

            @Override
            public synchronized void gone(String name) {
                Reported last = reported.remove(name);
                if (last != null) {
                    add(new TenantEvent(TenantEvent.Type.DELETED, last.tenant()));
                }
            }
        };
    }

    private synchronized void add(TenantEvent event) {
        if (closed) {
            return;
        }
        Deque<TenantEvent> events = pending.computeIfAbsent(
                new Key(event.tenant().namespace(), event.tenant().name()), any -> new ArrayDeque<>());
        if (event.type() == TenantEvent.Type.MODIFIED
                && !events.isEmpty()
                && events.getLast().type() == TenantEvent.Type.MODIFIED) {
            events.removeLast(); // This bounds the memory that a slow listener needs.
        }
        events.add(event);
        if (!delivering) {
            executor.execute(this::deliver);
            delivering = true;
        }
    }

    private void deliver() {
        for (Optional<TenantEvent> event = next(); event.isPresent(); event = next()) {
            try {
                listener.accept(event.get());
            } catch (RuntimeException | Error e) {
                LOG.warn(
                        "a watch listener failed for tenant \"{}\"",
                        event.get().tenant().name(),
                        e);
            }
        }
    }

    private synchronized Optional<TenantEvent> next() {
        Optional<Key> oldest = pending.keySet().stream().findFirst();
        delivering = oldest.isPresent();
        return oldest.map(key -> {
            Deque<TenantEvent> events = Objects.requireNonNull(pending.remove(key));
            TenantEvent event = events.removeFirst();
            if (!events.isEmpty()) {
                pending.put(key, events);
            }
            return event;
        });
    }

    synchronized void close() {
        closed = true;
        pending.clear();
        executor.shutdown();
    }
}
