package io.hcp.testbed.fake;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates the StatefulSet controller, for the pod management policy {@code Parallel} and the update strategy
 * {@code OnDelete}. It creates missing pods and PersistentVolumeClaims. It deletes surplus pods, but never their
 * PersistentVolumeClaims.
 */
final class UnderStatefulSets {
    private static final String REVISION = "controller-revision-hash";
    private static final String DATA_CLAIM = "data-";
    private static final String CLAIM_FINALIZER = "kubernetes.io/pvc-protection";

    /** The mutable fields of a StatefulSet's spec. */
    private static final Set<String> MUTABLE = Set.of(
            "replicas",
            "ordinals",
            "template",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");

    private final UnderWorld world;
    private final UnderPods pods;

    UnderStatefulSets(UnderWorld world, UnderPods pods) {
        this.world = world;
        this.pods = pods;
    }

    /** Rejects a change of a StatefulSet's immutable fields. */
    static void requireMutable(ClusterObject before, ClusterObject after) {
        if (before.kind().equals(Kind.STATEFUL_SET) && !fixed(before).equals(fixed(after))) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "StatefulSet.apps \"%s\" is invalid: spec: Forbidden: updates to statefulset spec for fields other than %s are forbidden"
                            .formatted(before.name(), MUTABLE.stream().sorted().toList()),
                    "change only the mutable fields");
        }
    }

    private static Map<String, Object> fixed(ClusterObject set) {
        Map<String, Object> fixed = new LinkedHashMap<>(set.object("spec"));
        fixed.keySet().removeAll(MUTABLE);
        return fixed;
    }

    /**
     * Finishes the deletion of terminating PersistentVolumeClaims. A claim stays as long as a pod uses it, or it has a
     * finalizer of another controller.
     */
    void letClaimsGo() {
        for (ClusterObject claim : world.entries().all(Kind.VOLUME_CLAIM)) {
            boolean used = world.entries().all(Kind.POD).stream()
                    .anyMatch(pod -> claim.name().equals(DATA_CLAIM + pod.name()) && pods.isScheduled(pod));
            if (claim.isDeleting() && !used) {
                List<String> left = claim.texts("metadata", "finalizers").stream()
                        .filter(finalizer -> !finalizer.equals(CLAIM_FINALIZER))
                        .toList();
                if (left.isEmpty()) {
                    world.entries().remove(claim);
                }
            }
        }
    }

    void settle(ClusterObject set) {
        int desired = (int) set.number("spec", "replicas");
        String hash = UnderControllers.hash(set);
        pods.of(set).stream().filter(pod -> ordinal(pod) >= desired).forEach(world.entries()::remove);
        for (int i = 0; i < desired; i++) {
            String name = set.name() + "-" + i;
            if (pods.of(set).stream().noneMatch(pod -> pod.name().equals(name)) && !world.isAbsent(name)) {
                claimInTheWay(set, name)
                        .or(() -> pods.make(set, name, Map.of(REVISION, hash)))
                        .ifPresent(why -> pods.recordFailedCreate(
                                Kind.STATEFUL_SET,
                                set.name(),
                                "Create Pod %s in StatefulSet %s failed error: %s".formatted(name, set.name(), why)));
            }
        }
        // The controller also recreates the missing claims of pending pods.
        pods.of(set).stream().filter(pod -> !pods.isScheduled(pod)).forEach(pod -> claimInTheWay(set, pod.name()));
        writeStatus(set, desired, hash);
    }

    private static int ordinal(ClusterObject pod) {
        return Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
    }

    /**
     * Creates a pod's missing PersistentVolumeClaims. Returns an error message if one of the claims is still
     * terminating, which prevents the creation of the pod.
     */
    @CanIgnoreReturnValue
    private Optional<String> claimInTheWay(ClusterObject set, String pod) {
        Optional<String> inTheWay = Optional.empty();
        for (Map<String, Object> tree : set.objects("spec", "volumeClaimTemplates")) {
            ClusterObject template = new ClusterObject(Kind.VOLUME_CLAIM, tree);
            String name = template.name() + "-" + pod;
            Optional<ClusterObject> there = claim(name);
            if (there.isEmpty()) {
                Map<String, Object> labels = new LinkedHashMap<>(template.object("metadata", "labels"));
                labels.putAll(set.object("spec", "selector", "matchLabels"));
                world.entries()
                        .place(ClusterObject.named(Kind.VOLUME_CLAIM, set.namespace(), name)
                                .with("uid-" + world.entries().next(), "metadata", "uid")
                                .with(labels, "metadata", "labels")
                                .with(List.of(CLAIM_FINALIZER), "metadata", "finalizers")
                                .with(template.object("spec"), "spec")
                                .with("Pending", "status", "phase"));
            } else if (there.get().isDeleting()) {
                inTheWay = Optional.of("pvc " + name + " is being deleted");
            }
        }
        return inTheWay;
    }

    private Optional<ClusterObject> claim(String name) {
        return world.entries().all(Kind.VOLUME_CLAIM).stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst();
    }

    /**
     * Binds the PersistentVolumeClaims of scheduled pods, as the volume binding mode {@code WaitForFirstConsumer} does.
     */
    private void bindClaims(List<ClusterObject> members) {
        members.stream()
                .filter(pods::isScheduled)
                .forEach(pod -> claim(DATA_CLAIM + pod.name())
                        .filter(claim -> claim.text("status", "phase").equals(Optional.of("Pending")))
                        .ifPresent(claim -> world.entries()
                                .place(world.machines().bind(claim, pod).with("Bound", "status", "phase"))));
    }

    /** Writes the status of a StatefulSet and its pods. An etcd pod is only ready if its etcd cluster has a quorum. */
    private void writeStatus(ClusterObject set, int desired, String hash) {
        List<ClusterObject> members = pods.of(set);
        bindClaims(members);
        long ready = runMembers(set.name(), members, desired);
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("observedGeneration", set.number("metadata", "generation"));
        status.put("replicas", (long) members.size());
        status.put("readyReplicas", ready);
        status.put(
                "updatedReplicas",
                members.stream()
                        .filter(pod -> pod.label(REVISION).equals(Optional.of(hash)))
                        .count());
        status.put("updateRevision", hash);
        // With the OnDelete strategy, Kubernetes never updates currentRevision.
        status.put("currentRevision", set.text("status", "currentRevision").orElse(hash));
        world.entries().writeStatus(set, status);
    }

    /** Starts and stops the etcd members, and writes the status of their pods. Returns how many pods are ready. */
    private long runMembers(String set, List<ClusterObject> members, int desired) {
        world.ownEtcds().settle(set, members.stream().filter(pods::isUp).toList(), claims(set, desired));
        return members.stream()
                .filter(pod -> pods.writeReadiness(
                        pod, pods.isUp(pod) && world.ownEtcds().serves(set, pod)))
                .count();
    }

    /** An etcd member without a StatefulSet also ends with its pod, and is ready only with a quorum. */
    void settleOrphans(List<ClusterObject> sets) {
        Set<String> unmanaged = Stream.concat(
                        world.ownEtcds().services(),
                        world.entries().pods().orphans().stream()
                                .filter(OwnEtcds::isMember)
                                .map(UnderStatefulSets::setOf))
                .collect(Collectors.toCollection(TreeSet::new));
        sets.forEach(set -> unmanaged.remove(set.name()));
        for (String set : unmanaged) {
            List<ClusterObject> members = world.entries().all(Kind.POD).stream()
                    .filter(pod -> setOf(pod).equals(set) && OwnEtcds.isMember(pod))
                    .toList();
            int count = members.stream().mapToInt(pod -> ordinal(pod) + 1).max().orElse(0);
            var _ = runMembers(set, members, count);
        }
    }

    private static String setOf(ClusterObject pod) {
        return pod.name().replaceFirst("-\\d+$", "");
    }

    /** Returns the UID of each etcd member's PersistentVolumeClaim, by pod name. */
    private Map<String, String> claims(String set, int members) {
        Map<String, String> claims = new LinkedHashMap<>();
        for (int i = 0; i < members; i++) {
            String name = set + "-" + i;
            claim(DATA_CLAIM + name)
                    .ifPresent(claim -> claims.put(name, claim.uid().orElse("")));
        }
        return claims;
    }
}
