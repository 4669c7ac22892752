package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.ImageTrialObject;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits until the pod of a Deployment has pulled its images.
 *
 * @param waiting is told what the pod waits for
 */
record TrialPod(UnderCluster cluster, Time time, Consumer<Optional<Finding>> waiting) {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** The kubelet tries again after 10 and after 30 seconds: a registry may fail for a moment. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Set<String> NOT_STARTED = Set.of("StartError", "ContainerCannotRun");

    /**
     * Applies the Deployment and waits.
     *
     * @param drawn the Deployment, whose containers have names that begin with {@link ImageTrialObject#TRIED}
     * @param apply applies it
     * @return what keeps the images from being pulled; empty if they were
     */
    Optional<Finding> await(ClusterObject drawn, UnaryOperator<ClusterObject> apply) {
        long deadline = time.nanoTime() + LIMIT.toNanos();
        Optional<ClusterObject> trial = await(apply.apply(drawn), deadline, TrialPod::hasPod);
        Set<String> wanted = names(drawn.objects("spec", "template", "spec", "containers"));
        Optional<ClusterObject> pod = pods(drawn).stream()
                .filter(found -> !found.isDeleting() && !Members.isOver(found))
                .filter(found -> names(found.objects("spec", "containers")).containsAll(wanted))
                .findFirst();
        if (pod.isEmpty()) {
            return Diagnosis.of(List.of(), Optional.empty(), List.of(), trial).or(() -> Optional.of(late(drawn)));
        }
        Predicate<ClusterObject> told =
                found -> isPulled(found) || Diagnosis.cause(found).isPresent();
        ClusterObject seen = await(pod.get(), deadline, told).orElse(pod.get());
        if (!isPulled(seen)) {
            waiting.accept(Diagnosis.cause(seen));
            seen = await(seen, Math.min(deadline, time.nanoTime() + PATIENCE.toNanos()), TrialPod::isPulled)
                    .orElse(seen);
        }
        return isPulled(seen) ? Optional.empty() : Diagnosis.cause(seen).or(() -> Optional.of(late(drawn)));
    }

    private static Finding late(ClusterObject trial) {
        return new Finding(
                "ImagesNotPulled",
                "the pod of %s, which pulls new images, did not start within %s".formatted(trial.id(), LIMIT),
                "see whether the under cluster makes pods, and what its events tell");
    }

    /** Names and not images: others may add containers, and take images from elsewhere. */
    private static Set<String> names(List<Map<String, Object>> containers) {
        return containers.stream()
                .map(container -> String.valueOf(container.get("name")))
                .collect(Collectors.toSet());
    }

    private List<ClusterObject> pods(ClusterObject trial) {
        Map<String, String> labels = new TreeMap<>();
        trial.object("spec", "selector", "matchLabels").forEach((key, value) -> labels.put(key, String.valueOf(value)));
        return cluster.objects().list(Kind.POD, labels);
    }

    private Optional<ClusterObject> await(ClusterObject known, long deadline, Predicate<ClusterObject> done) {
        if (known.label(ObjectMetadata.TENANT_LABEL).isEmpty()) {
            return poll(known, deadline, done);
        }
        return cluster.objects()
                .await(
                        known.kind(),
                        known.name(),
                        Optional.of(known),
                        time.left(deadline),
                        found -> found.filter(done).isPresent());
    }

    /** Only the objects of tenants are watched. */
    private Optional<ClusterObject> poll(ClusterObject known, long deadline, Predicate<ClusterObject> done) {
        Optional<ClusterObject> seen = Optional.of(known);
        while (seen.filter(done).isEmpty() && !time.left(deadline).isZero()) {
            time.pause(POLL);
            seen = cluster.objects().get(known.kind(), known.name());
        }
        return seen;
    }

    /** Whether its pod is there, or is refused. */
    private static boolean hasPod(ClusterObject trial) {
        return Members.isObserved(trial)
                && (trial.number("status", "updatedReplicas") > 0
                        || Members.condition(trial, "ReplicaFailure", "True").isPresent());
    }

    private static boolean isPulled(ClusterObject pod) {
        List<Map<String, Object>> statuses = Members.containerStatuses(pod).stream()
                .filter(status -> String.valueOf(status.get("name")).startsWith(ImageTrialObject.TRIED))
                .toList();
        return !statuses.isEmpty()
                && statuses.stream().allMatch(status -> hasStarted(new ClusterObject(Kind.POD, status)));
    }

    private static boolean hasStarted(ClusterObject container) {
        return !container.object("state", "running").isEmpty()
                || Stream.of("state", "lastState")
                        .flatMap(state -> container.text(state, "terminated", "reason").stream())
                        .anyMatch(reason -> !NOT_STARTED.contains(reason));
    }
}
