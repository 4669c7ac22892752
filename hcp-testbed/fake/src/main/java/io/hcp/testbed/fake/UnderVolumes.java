package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.ClaimView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Simulates the expansion of volumes: the API server's checks, the CSI resizer and the kubelet. All StorageClasses
 * behave alike. Its state is guarded by the monitor of the {@link UnderWorld}.
 */
public final class UnderVolumes {
    private static final Duration RESIZER = Duration.ofSeconds(10);
    private static final Duration KUBELET = Duration.ofSeconds(30);
    private static final String[] REQUEST = {"spec", "resources", "requests", "storage"};

    /** What the StorageClass and its driver do with a larger request. */
    public enum Expansion {
        /** The StorageClass lacks {@code allowVolumeExpansion}. */
        FORBIDDEN,
        /** The kubelet resizes mounted file systems. This is the default. */
        ONLINE,
        /** The kubelet resizes a file system only when a new pod mounts the volume. */
        AT_MOUNT,
        /** The request is accepted, but the volume never grows. */
        STALLED
    }

    private final UnderWorld world;

    /** When the expansion of each claim began, by UID. */
    private final Map<String, Instant> begun = new HashMap<>();

    private Expansion expansion = Expansion.ONLINE;

    UnderVolumes(UnderWorld world) {
        this.world = world;
    }

    /** Sets how volumes are expanded from now on. */
    public void expand(Expansion how) {
        synchronized (world) {
            expansion = how;
            world.entries().touch();
        }
    }

    /** Rejects the changes of a PersistentVolumeClaim that validation or admission rejects. */
    void requireAllowed(ClusterObject before, ClusterObject after) {
        if (!before.kind().equals(Kind.VOLUME_CLAIM)) {
            return;
        }
        ClaimView old = new ClaimView(before);
        ClaimView next = new ClaimView(after);
        int change = Long.compare(bytes(next.request()), bytes(old.request()));
        if (!old.storageClass().equals(next.storageClass())
                || (change != 0 && old.capacity().isEmpty())) {
            throw refused(
                    after, "is invalid: spec is immutable after creation except resources.requests for bound claims");
        }
        if (change < 0 && bytes(next.request()) <= bytes(old.capacity())) {
            throw refused(
                    after, "is invalid: spec.resources.requests.storage: field can not be less than status.capacity");
        }
        if (change > 0 && expansion == Expansion.FORBIDDEN) {
            throw refused(
                    after,
                    "is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions"
                            + " the pvc must support resize");
        }
    }

    private static long bytes(Optional<Quantity> size) {
        return size.map(Quantity::bytes).orElse(0L);
    }

    private static HcpException refused(ClusterObject claim, String why) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "persistentvolumeclaims \"%s\" %s".formatted(claim.name(), why),
                "correct the value");
    }

    /** Reports the capacity of bound claims, and advances their expansion. */
    void settle() {
        Map<String, Instant> before = Map.copyOf(begun);
        begun.clear();
        for (ClusterObject claim : world.entries().all(Kind.VOLUME_CLAIM)) {
            ClaimView view = new ClaimView(claim);
            if (view.isBound()
                    && view.request().isPresent()
                    && claim.object("status", "capacity").isEmpty()) {
                world.entries().place(grown(claim));
            } else if (view.isBound() && bytes(view.capacity()) < bytes(view.request())) {
                String uid = claim.uid().orElse("");
                Instant since = before.getOrDefault(uid, world.time().instant());
                begun.put(uid, since);
                world.entries().writeStatus(claim, expanding(claim, since).object("status"));
            }
        }
    }

    private ClusterObject expanding(ClusterObject claim, Instant since) {
        Instant expanded = since.plus(RESIZER);
        if (expansion == Expansion.STALLED || world.time().instant().isBefore(expanded)) {
            return withCondition(claim, "Resizing");
        }
        boolean resized = world.entries()
                .live(Kind.POD + " " + claim.name().substring(claim.name().indexOf('-') + 1))
                .filter(pod ->
                        world.pods().isScheduled(pod) && !world.machines().isOnLostNode(pod))
                .flatMap(pod -> pod.instant("metadata", "creationTimestamp"))
                .filter(created -> !created.isBefore(expanded)
                        || (expansion == Expansion.ONLINE
                                && !world.time().instant().isBefore(expanded.plus(KUBELET))))
                .isPresent();
        return resized ? grown(claim) : withCondition(claim, "FileSystemResizePending");
    }

    private static ClusterObject withCondition(ClusterObject claim, String type) {
        return claim.with(List.of(Map.of("type", type, "status", "True")), "status", "conditions")
                .with(claim.text(REQUEST).orElseThrow(), "status", "allocatedResources", "storage");
    }

    private static ClusterObject grown(ClusterObject claim) {
        return claim.with(null, "status", "conditions")
                .with(claim.text(REQUEST).orElseThrow(), "status", "capacity", "storage");
    }

    /** Returns the next time at which the status of a claim may change by itself. */
    Instant untilChange() {
        return begun.values().stream()
                .flatMap(since ->
                        Stream.of(since.plus(RESIZER), since.plus(RESIZER).plus(KUBELET)))
                .filter(world.time().instant()::isBefore)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
    }
}
