package io.hcp.core.internal.engine;

import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantWatch;
import io.hcp.core.internal.spec.LabelSelector;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Lists and watches the tenants of one or more backends. Thread-safe. */
public final class TenantQueries implements AutoCloseable {
    private final List<TenantDirectory> directories;
    private final Time time;
    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public TenantQueries(List<TenantDirectory> directories, Time time) {
        this.directories = List.copyOf(directories);
        this.time = time;
    }

    /** Returns the summaries of the tenants that match a label selector, directory by directory. */
    public List<TenantSummary> summaries(String selector) {
        LabelSelector labels = LabelSelector.parse(selector);
        return directories.stream()
                .flatMap(directory -> directory.summaries(labels).stream())
                .toList();
    }

    /** Starts a watch, which ends at the latest with {@link #close}. */
    public TenantWatch watch(String selector, Consumer<TenantEvent> listener) {
        LabelSelector labels = LabelSelector.parse(selector);
        Watch watch = new Watch(new WatchFeed(labels, listener, time.executor(DaemonThreads.named("hcp-watch-"))));
        watches.add(watch);
        try {
            for (TenantDirectory directory : directories) {
                requireOpen();
                watch.stops.add(directory.follow(watch.feed.observer()));
            }
            requireOpen();
            return watch;
        } catch (RuntimeException e) {
            watch.close();
            throw e;
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("cannot watch tenants after close()");
        }
    }

    /** Stops all watches. */
    @Override
    public void close() {
        closed = true;
        watches.forEach(Watch::close);
    }

    private final class Watch implements TenantWatch {
        private final WatchFeed feed;
        private final List<Runnable> stops = new CopyOnWriteArrayList<>();

        Watch(WatchFeed feed) {
            this.feed = feed;
        }

        @Override
        public void close() {
            watches.remove(this);
            feed.close();
            stops.forEach(Runnable::run);
        }
    }
}
