package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.NodeView;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Simulates nodes that can fail, and what Kubernetes then does. Once a node was added here, pods are spread over these
 * nodes, and each etcd volume is local to its node. Its state is guarded by the monitor of the {@link UnderWorld}.
 */
public final class UnderMachines {

    /** The time after which Kubernetes marks a silent node and its pods as not ready. */
    public static final Duration GRACE = Duration.ofSeconds(50);

    /** The time after which Kubernetes evicts the replicas of a silent node. */
    private static final Duration EVICTION = GRACE.plusSeconds(30);

    private static final String HOSTNAME = "kubernetes.io/hostname";

    private final UnderWorld world;
    private final Set<String> added = new TreeSet<>();
    private final Map<String, Instant> lost = new TreeMap<>();
    private final List<StatusWrite> statusWrites = new ArrayList<>();

    /** A write of a pod's status by the library, with all pods as they were before it. */
    public record StatusWrite(FakeUnderCluster writer, ClusterObject pod, List<ClusterObject> podsBefore) {}

    UnderMachines(UnderWorld world) {
        this.world = world;
    }

    /** Adds a ready node, or brings a lost one back. Its kubelet then reports the status of its pods again. */
    public void start(String node) {
        synchronized (world) {
            added.add(node);
            lost.remove(node);
            place(ClusterObject.named(Kind.NODE, "", node).with(Map.of(HOSTNAME, node), "metadata", "labels"), "True");
        }
    }

    private void place(ClusterObject node, String ready) {
        Map<String, String> condition =
                Map.of("type", "Ready", "status", ready, "lastTransitionTime", now().toString());
        world.entries().place(node.with(List.of(condition), "status", "conditions"));
    }

    /** Makes a node silent. Its pods keep their status until {@link #GRACE} has passed, and cannot terminate. */
    public void lose(String node) {
        synchronized (world) {
            lost.putIfAbsent(node, now());
            world.entries().touch();
        }
    }

    /** Returns the library's writes of pod statuses, in order. */
    public List<StatusWrite> statusWrites() {
        synchronized (world) {
            return List.copyOf(statusWrites);
        }
    }

    ClusterObject writeStatus(FakeUnderCluster writer, ClusterObject pod) {
        synchronized (world) {
            List<ClusterObject> before = world.list(Kind.POD, Map.of());
            ClusterObject stored = world.api().replace(pod, true);
            statusWrites.add(new StatusWrite(writer, stored, before));
            return stored;
        }
    }

    boolean exist() {
        return !added.isEmpty();
    }

    boolean isOnLostNode(ClusterObject pod) {
        synchronized (world) {
            return !lost.isEmpty()
                    && new PodView(pod).node().filter(lost::containsKey).isPresent();
        }
    }

    /** Whether a deleted pod stays, because its kubelet cannot confirm that its containers have ended. */
    boolean keepsTerminating(ClusterObject pod) {
        return pod.kind().equals(Kind.POD)
                && isOnLostNode(pod)
                && nodes().anyMatch(node -> isOn(pod, node.name()) && !node.isOutOfService());
    }

    private static boolean isOn(ClusterObject pod, String node) {
        return new PodView(pod).node().equals(Optional.of(node));
    }

    private Stream<NodeView> nodes() {
        return world.entries().all(Kind.NODE).stream().map(NodeView::new);
    }

    private Instant now() {
        return world.time().instant();
    }

    Instant untilChange() {
        return lost.values().stream()
                .flatMap(since -> Stream.of(since.plus(GRACE), since.plus(EVICTION)))
                .filter(now()::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Runs the node controller, the garbage collector of pods, and the scheduler. */
    void settle() {
        if (!exist()) {
            return;
        }
        nodes().filter(node -> node.readySince().isPresent() && isLostFor(node.name(), GRACE))
                .forEach(node -> place(node.object(), "Unknown"));
        for (ClusterObject object : world.entries().all(Kind.POD)) {
            PodView pod = new PodView(object);
            String node = pod.node().orElse("");
            boolean stopped = pod.isDeleting() && !new TerminatingReplicas(world).isDraining(object);
            boolean ended = (stopped || isOnLostNode(object)) && !keepsTerminating(object);
            if (ended || (pod.isReplica() && !pod.isDeleting() && isLostFor(node, EVICTION))) {
                world.entries().remove(object);
            } else if (UnderBudgets.isReady(object) && isLostFor(node, GRACE)) {
                world.entries().place(pod.markedUnready("NodeNotReady", "", now()));
            } else if (node.isEmpty()) {
                choose(object).ifPresent(chosen -> world.entries().place(object.with(chosen, "spec", "nodeName")));
            }
        }
    }

    private boolean isLostFor(String node, Duration time) {
        Instant since = lost.get(node);
        return since != null && !now().isBefore(since.plus(time));
    }

    /** Returns the node with the fewest pods of the same workload. An etcd member needs a node of its own. */
    Optional<String> choose(ClusterObject object) {
        PodView pod = new PodView(object);
        List<String> taken = world.entries().all(Kind.POD).stream()
                .map(PodView::new)
                .filter(other ->
                        other.isActive() && other.tenant().equals(pod.tenant()) && other.isMember() == pod.isMember())
                .filter(other -> other.object().label("pod-template-hash").equals(object.label("pod-template-hash")))
                .flatMap(other -> other.node().stream())
                .toList();
        Optional<String> volume = world.entries()
                .live(Kind.VOLUME_CLAIM + " data-" + pod.name())
                .flatMap(claim -> claim.text("spec", "volumeName"));
        return nodes().filter(node -> node.accepts(pod))
                .map(NodeView::name)
                .filter(node -> volume.map(name -> name.equals(volumeOn(node)))
                        .orElse(!pod.isMember() || !taken.contains(node)))
                .min(Comparator.comparingInt(node -> Collections.frequency(taken, node)));
    }

    private static String volumeOn(String node) {
        return "disk-of-" + node;
    }

    /** Returns a claim that is bound to a local volume on the pod's node. */
    ClusterObject bind(ClusterObject claim, ClusterObject pod) {
        return new PodView(pod)
                .node()
                .filter(added::contains)
                .map(node -> {
                    Map<String, Object> rule = Map.of("key", HOSTNAME, "operator", "In", "values", List.of(node));
                    world.entries()
                            .place(ClusterObject.named(Kind.VOLUME, "", volumeOn(node))
                                    .with(
                                            List.of(Map.of("matchExpressions", List.of(rule))),
                                            "spec",
                                            "nodeAffinity",
                                            "required",
                                            "nodeSelectorTerms"));
                    return claim.with(volumeOn(node), "spec", "volumeName");
                })
                .orElse(claim);
    }
}
