package io.hcp.core.internal.cluster.request;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.yaml.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A TenantSnapshot or TenantOperation. Its spec is a user's request, and its status is the result. */
public record Request(ClusterObject object) {
    /** The kinds of object that a {@code Request} can wrap. */
    public static final Set<Kind> KINDS = Set.of(Kind.SNAPSHOT, Kind.OPERATION);

    static final String RUNNING = "Running";
    public static final String DONE = "Done";
    public static final String FAILED = "Failed";

    /**
     * The annotation that holds a copy of the final status. The copy is needed because a backup tool may restore the
     * object without its status.
     */
    private static final String OUTCOME = "hcp.io/outcome";

    private static final String STATUS = "status";
    private static final String PHASE = "phase";
    private static final String MESSAGE = "message";
    private static final String STARTED = "startedAt";

    /** Returns {@code spec.tenant}, or {@code STORE.datastore} if the request is about a whole datastore. */
    public String tenant() {
        return asked("tenant")
                .or(() -> dataStore()
                        .map(store -> TenantNames.ofDataStore("", store).tenant()))
                .orElse("");
    }

    public Optional<String> dataStore() {
        return asked("dataStore");
    }

    public Optional<String> asked(String... path) {
        String[] whole = new String[path.length + 1];
        whole[0] = "spec";
        System.arraycopy(path, 0, whole, 1, path.length);
        return object.text(whole);
    }

    /** Whether the request is neither finished nor being deleted. */
    public boolean isOpen() {
        return !object.isDeleting()
                && !List.of(DONE, FAILED).contains(object.text(STATUS, PHASE).orElse(""));
    }

    /** Returns whether the status has no phase, which means that no process has started on the request. */
    public boolean isUntouched() {
        return object.text(STATUS, PHASE).isEmpty();
    }

    public boolean isDone() {
        return object.text(STATUS, PHASE).equals(Optional.of(DONE));
    }

    /** Returns the status message: the last error, or what the request waits for. */
    public Optional<String> message() {
        return object.text(STATUS, MESSAGE);
    }

    /** Returns {@code status.startedAt}. The process that started the work may have died since. */
    public Optional<Instant> begun() {
        return object.text(STATUS, STARTED).map(Instant::parse);
    }

    /**
     * Returns a copy of the object with the final status saved in an annotation. Returns empty if the request is
     * unfinished or being deleted, or if the annotation is already present.
     */
    public Optional<ClusterObject> withOutcome() {
        if (isUntouched() || isOpen() || object.isDeleting() || noted().isPresent()) {
            return Optional.empty();
        }
        Map<String, Object> outcome = new TreeMap<>(Map.of("name", object.name(), STATUS, object.object(STATUS)));
        return Optional.of(object.with(JsonText.write(outcome), "metadata", "annotations", OUTCOME));
    }

    /**
     * Returns the request with its final status recovered from the annotation. Returns empty unless the object has lost
     * its status, as after a restore from a backup.
     */
    public Optional<Request> outcome() {
        return noted().filter(status -> isUntouched())
                .map(status -> new Request(object.with(status, STATUS)))
                .filter(ended -> !ended.isUntouched());
    }

    /**
     * Returns the status that is saved in the outcome annotation. Ignores an annotation that was copied from an object
     * with another name.
     */
    private Optional<Object> noted() {
        return object.annotation(OUTCOME)
                .map(Models::read)
                .filter(outcome -> object.name().equals(outcome.get("name")))
                .map(outcome -> outcome.get(STATUS));
    }

    public boolean isSame(Request other) {
        return object.uid().equals(other.object.uid());
    }

    /**
     * Returns the name of the Lease that a process holds while it executes the request. The name contains a dot, so it
     * cannot collide with the Lease of a tenant.
     */
    public static String lease(Kind kind, String name) {
        return name + "." + kind.name().toLowerCase(Locale.ROOT);
    }

    /** Returns a copy in phase {@code Running}. */
    public ClusterObject running() {
        return withStatus(RUNNING, "");
    }

    /** Returns a copy in phase {@code Running}, with a message that says what the request is waiting for. */
    public ClusterObject waiting(String what) {
        return withStatus(RUNNING, what);
    }

    /** Returns a copy in phase {@code Running}, with the start time. */
    public ClusterObject begun(Instant now) {
        return running().with(now.toString(), STATUS, STARTED);
    }

    /** Returns a copy in phase {@code Done}, with these status fields. */
    public ClusterObject done(Map<String, Object> facts) {
        ClusterObject updated = withStatus(DONE, "");
        for (Map.Entry<String, Object> fact : facts.entrySet()) {
            updated = updated.with(fact.getValue(), STATUS, fact.getKey());
        }
        return updated;
    }

    /** Returns a copy with the error, in phase {@code Running} if it will be retried and {@code Failed} otherwise. */
    public ClusterObject failed(String problem, boolean again) {
        return withStatus(again ? RUNNING : FAILED, problem);
    }

    private ClusterObject withStatus(String phase, String message) {
        return object.with(phase, STATUS, PHASE).with(message.isEmpty() ? null : message, STATUS, MESSAGE);
    }

    @Override
    public String toString() {
        return object.toString();
    }
}
