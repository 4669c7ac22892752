package io.hcp.testbed.fake;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads and writes the Kubernetes objects of an {@link UnderWorld} on behalf of one simulated JVM. */
final class FakeUnderObjects implements ClusterObjects {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * The upper limit of the poll interval. Each poll advances the virtual time, so without this limit a long wait
     * would time out before other threads can act.
     */
    private static final Duration LONGEST_POLL = Duration.ofMinutes(10);

    private final FakeUnderCluster cluster;
    private final UnderWorld world;

    FakeUnderObjects(FakeUnderCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
    }

    @Override
    public Optional<ClusterObject> get(Kind kind, String name) {
        note("get", kind);
        return readStored(kind, name);
    }

    @Override
    public List<ClusterObject> list(Kind kind, Map<String, String> labels) {
        note("list", kind);
        return cluster.read(() -> world.list(kind, labels));
    }

    @Override
    public List<ClusterObject> events(Kind kind, String name) {
        return list(Kind.EVENT, Map.of()).stream()
                .filter(event -> event.text("involvedObject", "kind").equals(Optional.of(kind.name())))
                .filter(event -> event.text("involvedObject", "name").equals(Optional.of(name)))
                .toList();
    }

    @Override
    public List<ClusterObject> listMetadata(Kind kind, Map<String, String> labels) {
        note("list", kind);
        return cluster.read(() -> world.listMetadata(kind, labels));
    }

    @Override
    public Optional<ClusterObject> await(
            Kind kind,
            String name,
            Optional<ClusterObject> known,
            Duration limit,
            Predicate<Optional<ClusterObject>> condition) {
        long begun = world.time().nanoTime();
        long deadline = begun + Time.nanos(limit);
        if (known.isEmpty()) {
            note("get", kind);
        }
        Optional<ClusterObject> seen = known.or(() -> readStored(kind, name));
        if (!condition.test(seen)) {
            note("watch", kind);
        }
        while (!condition.test(seen) && world.time().nanoTime() < deadline) {
            world.waiting().pause(poll(world.time().nanoTime() - begun));
            Optional<ClusterObject> now = readStored(kind, name);
            boolean unwatched = now.filter(
                            object -> object.label(ObjectMetadata.TENANT_LABEL).isEmpty())
                    .isPresent();
            // The real watch reports only objects with a tenant label. Other objects are seen at the timeout.
            if (!unwatched || world.time().nanoTime() >= deadline) {
                seen = now;
            }
        }
        return seen;
    }

    /** Returns the poll interval, which grows after a minute of waiting. */
    private Duration poll(long waited) {
        return waited < TIMEOUT.toNanos() ? POLL : Duration.ofNanos(Math.min(waited / 20, LONGEST_POLL.toNanos()));
    }

    @Override
    public boolean awaitEnd(ClusterObject object, Duration limit) {
        Predicate<Optional<ClusterObject>> ended =
                seen -> !seen.flatMap(ClusterObject::uid).equals(object.uid());
        return ended.test(await(object.kind(), object.name(), Optional.of(object), limit, ended));
    }

    private Optional<ClusterObject> readStored(Kind kind, String name) {
        return cluster.read(() -> world.get(kind, name));
    }

    private void note(String verb, Kind kind) {
        var _ = ask(verb, kind, () -> true);
    }

    private <T> T ask(String verb, Kind kind, Supplier<T> body) {
        return cluster.ask(verb + " " + kind, body);
    }

    @Override
    public ClusterObject create(Lease lease, ClusterObject object) {
        return ask(
                "create",
                object.kind(),
                () -> cluster.write(lease, () -> world.api().create(object)));
    }

    @Override
    public ClusterObject apply(Lease lease, ClusterObject fields) {
        return ask(
                "apply",
                fields.kind(),
                () -> cluster.write(lease, () -> world.api().apply(fields, true)));
    }

    @Override
    public Optional<ClusterObject> dryRun(ClusterObject fields) {
        return ask("dryRun", fields.kind(), () -> cluster.read(() -> world.dryRun(fields)));
    }

    @Override
    public void requireAccepted(ClusterObject fields) {
        var _ = ask(
                "dryRun",
                fields.kind(),
                () -> cluster.read(() -> {
                    synchronized (world) {
                        return world.api().dryRun(fields);
                    }
                }));
    }

    @Override
    public ClusterObject replace(Lease lease, ClusterObject object) {
        return ask(
                "replace",
                object.kind(),
                () -> cluster.write(lease, () -> world.api().replace(object, false)));
    }

    @Override
    public ClusterObject replaceStatus(Lease lease, ClusterObject object) {
        return ask(
                "replaceStatus",
                object.kind(),
                () -> cluster.write(lease, () -> world.api().replace(object, true)));
    }

    @Override
    public ClusterObject createAsUser(ClusterObject object) {
        return asUser("create", object, () -> world.api().create(object));
    }

    @Override
    public ClusterObject replaceAsUser(ClusterObject object) {
        return asUser("replace", object, () -> world.api().replace(object, false));
    }

    @Override
    public void deleteAsUser(ClusterObject object) {
        var _ = asUser("delete", object, () -> world.api().delete(object));
    }

    private <T> T asUser(String verb, ClusterObject object, Supplier<T> write) {
        return ask(
                verb,
                object.kind(),
                () -> cluster.read(() -> {
                    synchronized (world) {
                        return write.get();
                    }
                }));
    }

    @Override
    public ClusterObject replacePodStatus(ClusterObject pod) {
        return ask(
                "replaceStatus",
                pod.kind(),
                () -> cluster.read(() -> world.machines().writeStatus(cluster, pod)));
    }

    @Override
    public Optional<ClusterObject> delete(Lease lease, ClusterObject object) {
        return ask(
                "delete",
                object.kind(),
                () -> cluster.send(
                        lease,
                        "delete",
                        object.kind(),
                        () -> cluster.write(lease, () -> world.api().delete(object))));
    }

    @Override
    public void deleteAll(Lease lease, Kind kind, Map<String, String> labels) {
        deleteAll(lease, kind, labels, DeletionPropagation.BACKGROUND);
    }

    @Override
    public void orphanAll(Lease lease, Kind kind, Map<String, String> labels) {
        deleteAll(lease, kind, labels, DeletionPropagation.ORPHAN);
    }

    /** Deletes the objects one by one, as the API server does, so that a crash can fall between two deletions. */
    private void deleteAll(Lease lease, Kind kind, Map<String, String> labels, DeletionPropagation mode) {
        note("deletecollection", kind);
        if (labels.isEmpty()) {
            throw new IllegalArgumentException(
                    "an empty label selector would delete every " + kind + " in the namespace");
        }
        cluster.send(lease, "deletecollection", kind, () -> {
            for (ClusterObject object : cluster.read(() -> world.list(kind, labels))) {
                cluster.write(lease, () -> world.api().delete(object, mode));
            }
            return true;
        });
    }

    @Override
    public void deleteUnchanged(Lease lease, ClusterObject object) {
        var _ = ask(
                "delete",
                object.kind(),
                () -> cluster.write(lease, () -> {
                    world.api().deleteUnchanged(object);
                    return true;
                }));
    }

    @Override
    public void end(Lease lease, ClusterObject pod, Duration grace) {
        if (grace.toSeconds() < 1) {
            throw new IllegalArgumentException("pod " + pod.name() + " is force-deleted, although it may still run");
        }
        var _ = delete(lease, pod);
    }

    @Override
    public Optional<String> evict(Lease lease, ClusterObject pod) {
        return ask("evict", pod.kind(), () -> cluster.write(lease, () -> world.evict(pod)));
    }
}
