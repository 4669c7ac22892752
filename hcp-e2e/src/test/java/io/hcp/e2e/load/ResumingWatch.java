package io.hcp.e2e.load;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch that resumes at its last resource version when the server ends it, as an informer does. It reports a watch that
 * cannot be opened or breaks as a failure. After status 410 it lists again, and never gets the events in between.
 */
final class ResumingWatch {
    static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final long BACKOFF_MILLIS = 200;
    private static final int GONE = 410;

    private final LongLivedClient client;
    private final ScheduledExecutorService timer;
    private final String path;
    private final Listener listener;
    private final Consumer<String> failures;
    private final AtomicInteger relists = new AtomicInteger();
    private volatile String version = "";
    private volatile boolean listed;
    private volatile boolean closed;
    private volatile CompletableFuture<Void> stream = new CompletableFuture<>();

    interface Listener {
        default void onList(List<GenericKubernetesResource> items) {}

        void onEvent(String type, GenericKubernetesResource object);
    }

    record Event(String type, GenericKubernetesResource object) {}

    /** The path must have a query. */
    ResumingWatch(
            LongLivedClient client,
            ScheduledExecutorService timer,
            String path,
            Listener listener,
            Consumer<String> failures) {
        this.client = client;
        this.timer = timer;
        this.path = path;
        this.listener = listener;
        this.failures = failures;
    }

    void start() {
        if (closed) {
            return;
        }
        String watch = path + "&watch=true&allowWatchBookmarks=true&resourceVersion=" + version;
        stream = version.isEmpty()
                ? client.send(Request.get(path), this::onList)
                : client.send(Request.get(watch), this::onEvent);
        var _ = stream.whenComplete((ignored, failure) -> onEnd(failure));
    }

    private void onEnd(@Nullable Throwable failure) {
        if (closed) {
            return;
        }
        boolean broke =
                failure != null && !stream.isCancelled() && !(failure instanceof ResponseHandler.NotProcessedException);
        if (broke) {
            failures.accept(String.valueOf(failure));
        }
        var _ = timer.schedule(this::start, broke ? BACKOFF_MILLIS : 0, TimeUnit.MILLISECONDS);
    }

    private void onList(String line) {
        GenericKubernetesResourceList list = JSON.unmarshal(line, GenericKubernetesResourceList.class);
        listener.onList(list.getItems());
        version = list.getMetadata().getResourceVersion();
        listed = true;
    }

    private void onEvent(String line) {
        Event event = JSON.unmarshal(line, Event.class);
        if (!event.type().equals("ERROR")) {
            version = event.object().getMetadata().getResourceVersion();
            if (!event.type().equals("BOOKMARK")) {
                listener.onEvent(event.type(), event.object());
            }
        } else if (Integer.valueOf(GONE).equals(event.object().get("code"))) {
            version = "";
            relists.incrementAndGet();
        } else {
            stream.completeExceptionally(new IOException(line));
        }
    }

    /** Returns whether the watch has a resource version, and therefore gets all later events. */
    boolean hasListed() {
        return listed;
    }

    boolean isOpen() {
        return !version.isEmpty() && !stream.isDone();
    }

    int relists() {
        return relists.get();
    }

    /** Resumes on a new connection. */
    void reconnect() {
        client.reconnect();
        stream.cancel(false);
    }

    void close() {
        closed = true;
    }
}
