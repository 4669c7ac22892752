package io.hcp.e2e.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A watch that counts its events without parsing them, so that a benchmark measures the server. The API server ends a
 * watch that falls behind, and this one then resumes after its last event, as an informer does.
 */
final class CountingWatch {
    private final LongLivedClient client;
    private final String path;
    private final AtomicInteger events = new AtomicInteger();
    private final AtomicInteger resumptions = new AtomicInteger();
    private volatile String lastEvent = "";
    private volatile @Nullable Throwable failure;
    private volatile CompletableFuture<Void> stream = new CompletableFuture<>();

    /** The path must have a query. */
    CountingWatch(LongLivedClient client, String path) {
        this.client = client;
        this.path = path;
    }

    void start() {
        String version = lastEvent.isEmpty()
                ? ""
                : ResumingWatch.JSON
                        .unmarshal(lastEvent, ResumingWatch.Event.class)
                        .object()
                        .getMetadata()
                        .getResourceVersion();
        stream = client.send(Request.get(path + "&watch=true&resourceVersion=" + version), this::onEvent);
        var _ = stream.whenComplete((ignored, problem) -> {
            if (problem == null || problem instanceof ResponseHandler.NotProcessedException) {
                resumptions.incrementAndGet();
                start();
            } else {
                failure = problem;
            }
        });
    }

    private void onEvent(String line) {
        if (line.startsWith("{\"type\":\"ADDED\"")) {
            lastEvent = line;
            events.incrementAndGet();
        } else {
            stream.completeExceptionally(new IllegalStateException(line));
        }
    }

    /** Returns the number of events so far. Throws if the watch has failed. */
    int events() {
        if (failure != null) {
            throw new AssertionError("a watch failed after " + events + " events", failure);
        }
        return events.get();
    }

    int resumptions() {
        return resumptions.get();
    }

    void close() {
        stream.cancel(false);
    }
}
