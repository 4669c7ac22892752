package io.hcp.core.internal.cluster.fabric.objects;

import io.hcp.core.internal.cluster.fabric.lease.FabricLeases;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.fabric.rest.RequestProblem;
import io.hcp.core.internal.cluster.fabric.rest.Rest;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Permit;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.gateway.Lease;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements {@link ClusterObjects} with REST requests to the API server. */
public final class FabricObjects implements ClusterObjects {
    private static final String JSON = Rest.JSON;

    /** The media type that requests only an object's metadata. */
    private static final String METADATA = JSON + ";as=PartialObjectMetadata;g=meta.k8s.io;v=v1";

    private static final String METADATA_LIST = JSON + ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

    private static final String APPLY = "application/apply-patch+yaml";
    private static final String LABELS = "labelSelector";
    private static final String FIELDS = "fieldSelector";
    private static final int PAGE = 500;

    /** Makes the API server refuse a field that an older CRD lacks, instead of dropping it. */
    private static final String STRICT = "?fieldValidation=Strict&";

    private final Rest rest;
    private final String namespace;
    private final BiConsumer<Duration, Runnable> later;
    private final Map<Kind, SharedWatch> watches = new ConcurrentHashMap<>();
    private final Map<Kind, SharedWatch> ends = new ConcurrentHashMap<>();

    /**
     * Caches the list of nodes. Creating a tenant needs this list, and in a large cluster the list is several
     * megabytes.
     */
    private final RecentAnswer<List<ClusterObject>> nodes;

    /**
     * Creates an instance for a namespace.
     *
     * @param later schedules a delayed task
     */
    public FabricObjects(Rest rest, String namespace, BiConsumer<Duration, Runnable> later) {
        this.rest = rest;
        this.namespace = namespace;
        this.later = later;
        this.nodes = new RecentAnswer<>(rest::isBusy, later);
    }

    @Override
    public Optional<ClusterObject> get(Kind kind, String name) {
        return get(kind, name, JSON);
    }

    private Optional<ClusterObject> get(Kind kind, String name, String type) {
        Reply reply = rest.get(path(kind, name), type);
        return reply.code() == 404 ? Optional.empty() : Optional.of(done(reply, "read", kind, name));
    }

    @Override
    public List<ClusterObject> list(Kind kind, Map<String, String> labels) {
        Supplier<List<ClusterObject>> request = () -> list(kind, LABELS, selector(labels), JSON, (page, item) -> item);
        return kind.equals(Kind.NODE) && labels.isEmpty() ? nodes.get(request) : request.get();
    }

    @Override
    public List<ClusterObject> events(Kind kind, String name) {
        String selector = "involvedObject.kind=" + kind.name() + ",involvedObject.name=" + name;
        return list(Kind.EVENT, FIELDS, selector, JSON, (page, item) -> item);
    }

    /**
     * Lists the metadata of the matching objects. Each item gets the resource version of the whole list. This is valid
     * because all pages of a list show the same point in time.
     */
    @Override
    public List<ClusterObject> listMetadata(Kind kind, Map<String, String> labels) {
        return list(
                kind,
                LABELS,
                selector(labels),
                METADATA_LIST,
                (page, item) -> item.with(page.resourceVersion().orElse(null), "metadata", "resourceVersion"));
    }

    private List<ClusterObject> list(
            Kind kind, String parameter, String selector, String type, BinaryOperator<ClusterObject> taken) {
        String query = "?limit=" + PAGE + (selector.isEmpty() ? "" : "&" + parameter + "=" + encoded(selector));
        List<ClusterObject> found = new ArrayList<>();
        String next = "";
        do {
            Reply reply = rest.get(path(kind, "") + query + (next.isEmpty() ? "" : "&continue=" + encoded(next)), type);
            ClusterObject page = done(reply, "list", kind, selector);
            page.objects("items").forEach(item -> found.add(taken.apply(page, ApiPaths.typed(kind, item))));
            next = page.text("metadata", "continue").orElse("");
        } while (!next.isEmpty());
        return found.stream()
                .sorted(java.util.Comparator.comparing(ClusterObject::name))
                .toList();
    }

    private static String selector(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    @Override
    public Optional<ClusterObject> await(
            Kind kind,
            String name,
            Optional<ClusterObject> known,
            Duration limit,
            Predicate<Optional<ClusterObject>> condition) {
        return watches.computeIfAbsent(kind, any -> watch(kind, JSON))
                .await(name, known, limit, condition, () -> get(kind, name, JSON));
    }

    private SharedWatch watch(Kind kind, String type) {
        return new SharedWatch(new TenantObjectSource(rest, path(kind, ""), type), kind, later);
    }

    @Override
    public boolean awaitEnd(ClusterObject object, Duration limit) {
        Kind kind = object.kind();
        String name = object.name();
        Predicate<Optional<ClusterObject>> ended =
                seen -> !seen.flatMap(ClusterObject::uid).equals(object.uid());
        return ended.test(ends.computeIfAbsent(kind, any -> watch(kind, METADATA))
                .await(name, Optional.of(object), limit, ended, () -> get(kind, name, METADATA)));
    }

    @Override
    public ClusterObject create(Lease lease, ClusterObject object) {
        Permit permit = FabricLeases.checkToMake(lease);
        return done(
                rest.send("POST", path(object.kind(), "") + manager("?"), object.tree(), JSON, permit),
                "create",
                object.kind(),
                object.name());
    }

    @Override
    public ClusterObject apply(Lease lease, ClusterObject fields) {
        Permit permit = FabricLeases.checkToMake(lease);
        return applied(fields, rest.send("PATCH", path(fields) + toApply(fields), fields.tree(), APPLY, permit));
    }

    private ClusterObject applied(ClusterObject fields, Reply reply) {
        return done(
                isAnother(fields, reply) ? new Reply(409, reply.body()) : reply, "apply", fields.kind(), fields.name());
    }

    /**
     * Returns the query string for a server-side apply. Field validation is turned off, because its warnings are never
     * read and it makes the API server parse the body twice.
     */
    private static String toApply(ClusterObject fields) {
        return manager("?fieldValidation=Ignore&force=" + fields.uid().isPresent() + "&");
    }

    @Override
    public Optional<ClusterObject> dryRun(ClusterObject fields) {
        return Optional.of(sendDryRun(fields))
                .filter(Reply::isDone)
                .map(stored -> ApiPaths.typed(fields.kind(), stored.body()));
    }

    @Override
    public void requireAccepted(ClusterObject fields) {
        var _ = applied(fields, sendDryRun(fields));
    }

    private Reply sendDryRun(ClusterObject fields) {
        return rest.send("PATCH", path(fields) + toApply(fields) + "&dryRun=All", fields.tree(), APPLY);
    }

    /**
     * Returns whether an apply failed because the object with the UID in {@code fields} is gone. A new object may have
     * the same name by now.
     */
    private static boolean isAnother(ClusterObject fields, Reply reply) {
        return fields.uid().isPresent()
                && (reply.code() == 404
                        || (reply.code() == 422 && reply.message().contains("metadata.uid")));
    }

    @Override
    public ClusterObject replace(Lease lease, ClusterObject object) {
        return put(() -> FabricLeases.check(lease), object, "?");
    }

    @Override
    public ClusterObject replaceStatus(Lease lease, ClusterObject object) {
        return put(() -> FabricLeases.check(lease), object, "/status?");
    }

    @Override
    public ClusterObject replacePodStatus(ClusterObject pod) {
        return put(() -> Permit.NONE, pod, "/status?");
    }

    @Override
    public ClusterObject createAsUser(ClusterObject object) {
        Reply reply = rest.send("POST", path(object.kind(), "") + manager(STRICT), object.tree(), JSON);
        return done(reply, "create", object.kind(), object.name());
    }

    @Override
    public ClusterObject replaceAsUser(ClusterObject object) {
        return put(() -> Permit.NONE, object, STRICT);
    }

    @Override
    public void deleteAsUser(ClusterObject object) {
        var _ = delete(Permit.NONE, object, Map.of());
    }

    private ClusterObject put(Supplier<Permit> permit, ClusterObject object, String suffix) {
        if (object.resourceVersion().isEmpty()) {
            throw neverRead(object);
        }
        Reply reply = rest.send("PUT", path(object) + manager(suffix), object.tree(), JSON, permit.get());
        return done(reply.code() == 404 ? new Reply(409, reply.body()) : reply, "store", object.kind(), object.name());
    }

    private static IllegalArgumentException neverRead(ClusterObject object) {
        return new IllegalArgumentException(object + " was not read from the API server");
    }

    @Override
    public Optional<ClusterObject> delete(Lease lease, ClusterObject object) {
        return delete(FabricLeases.check(lease), object, Map.of());
    }

    @Override
    public void end(Lease lease, ClusterObject pod, Duration grace) {
        var _ = delete(FabricLeases.check(lease), pod, Map.of("gracePeriodSeconds", grace.toSeconds()));
    }

    private Optional<ClusterObject> delete(Permit permit, ClusterObject object, Map<String, Object> options) {
        Map<String, Object> preconditions = new LinkedHashMap<>();
        object.uid().ifPresent(uid -> preconditions.put("uid", uid));
        Reply reply = delete(permit, path(object), preconditions, options);
        if (reply.code() == 404 || reply.code() == 409) {
            // The object is already gone, or was replaced by an object with another UID.
            return Optional.empty();
        }
        // Return the object only if it is still terminating. If it was removed at once, the response is its last state
        // or a Status.
        return Optional.of(done(reply, "delete", object.kind(), object.name())).filter(ClusterObject::isDeleting);
    }

    @Override
    public void deleteAll(Lease lease, Kind kind, Map<String, String> labels) {
        deleteAll(lease, kind, labels, "Background");
    }

    @Override
    public void orphanAll(Lease lease, Kind kind, Map<String, String> labels) {
        deleteAll(lease, kind, labels, "Orphan");
    }

    private void deleteAll(Lease lease, Kind kind, Map<String, String> labels, String propagation) {
        String selector = selector(labels);
        if (selector.isEmpty()) {
            throw new IllegalArgumentException(
                    "an empty label selector would delete every " + kind + " in the namespace");
        }
        // Ask for metadata only. Otherwise the response contains the deleted objects, including Secret data.
        String query = "?propagationPolicy=" + propagation + "&labelSelector=" + encoded(selector);
        Reply reply = rest.send("DELETE", path(kind, "") + query, null, METADATA_LIST, FabricLeases.check(lease));
        var _ = done(reply, "delete", kind, selector);
    }

    @Override
    public void deleteUnchanged(Lease lease, ClusterObject object) {
        String version = object.resourceVersion().orElseThrow(() -> neverRead(object));
        Reply reply = delete(FabricLeases.check(lease), path(object), Map.of("resourceVersion", version), Map.of());
        if (reply.code() != 404) {
            var _ = done(reply, "delete", object.kind(), object.name());
        }
    }

    private Reply delete(Permit permit, String path, Map<String, Object> preconditions, Map<String, Object> options) {
        Map<String, Object> body = new LinkedHashMap<>(options);
        body.put("apiVersion", "v1");
        body.put("kind", "DeleteOptions");
        body.put("propagationPolicy", "Background");
        body.put("preconditions", preconditions);
        return rest.send("DELETE", path, body, JSON, permit);
    }

    @Override
    public Optional<String> evict(Lease lease, ClusterObject pod) {
        Permit permit = FabricLeases.check(lease);
        Map<String, Object> eviction = Map.of(
                "apiVersion",
                "policy/v1",
                "kind",
                "Eviction",
                "metadata",
                Map.of("name", pod.name(), "namespace", namespace),
                "deleteOptions",
                Map.of("preconditions", Map.of("uid", pod.uid().orElseThrow())));
        Reply reply = rest.send("POST", path(pod) + "/eviction", eviction, JSON, permit);
        if (reply.code() == 429) {
            return Optional.of(refusal(reply));
        }
        // Status 404 or 409 is not an error: the pod is already gone, or was replaced.
        if (reply.code() != 404 && reply.code() != 409) {
            // A pod with several PodDisruptionBudgets can never be evicted, so do not treat this 500 as transient.
            boolean several = reply.code() == 500 && reply.message().contains("more than one PodDisruptionBudget");
            var _ = done(several ? new Reply(422, reply.body()) : reply, "evict", Kind.POD, pod.name());
        }
        return Optional.empty();
    }

    /**
     * Returns the reason why an eviction was refused. The Status's causes are preferred to its message, because only
     * the causes name the PodDisruptionBudget.
     */
    private static String refusal(Reply reply) {
        String causes = new ClusterObject(Kind.POD, reply.body())
                .objects("details", "causes").stream()
                        .map(cause -> String.valueOf(cause.get("message")))
                        .collect(Collectors.joining("; "));
        return causes.isEmpty() ? reply.message() : causes;
    }

    /** Stops each watch as soon as no thread waits on it. */
    public void close() {
        Stream.concat(watches.values().stream(), ends.values().stream()).forEach(SharedWatch::close);
    }

    private static String manager(String start) {
        return start + "fieldManager=" + FIELD_MANAGER;
    }

    private String path(ClusterObject object) {
        return path(object.kind(), object.name());
    }

    private String path(Kind kind, String name) {
        return ApiPaths.path(kind, namespace, name);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private ClusterObject done(Reply reply, String what, Kind kind, String name) {
        if (reply.isDone()) {
            return ApiPaths.typed(kind, reply.body());
        }
        String problem = "cannot %s %s %s in namespace %s of %s: %s"
                .formatted(what, kind, name, namespace, rest.server(), reply.message());
        throw RequestProblem.of(problem, reply, namespace);
    }
}
