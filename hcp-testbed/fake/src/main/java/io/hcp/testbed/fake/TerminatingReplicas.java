package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Simulates the graceful shutdown of the replicas that a rollout or a scale-down removes. Their Deployment no longer
 * counts them, but their API servers still serve open connections. Callers must synchronize on the {@link UnderWorld}.
 */
record TerminatingReplicas(UnderWorld world) {
    /** About as long as a real replica needs to drain its connections. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(17);

    /** Deletes a pod of a Deployment. Only a ready replica has connections to drain. */
    void terminate(ClusterObject pod) {
        if (new PodView(pod).isReplica() && UnderBudgets.isReady(pod)) {
            world.entries().place(pod.with(world.time().instant().toString(), "metadata", "deletionTimestamp"));
        } else {
            world.entries().remove(pod);
        }
    }

    /** Removes the replicas that have finished their shutdown. */
    void settle() {
        all().filter(pod -> !isDraining(pod)).forEach(world.entries()::remove);
    }

    boolean isDraining(ClusterObject pod) {
        return isTerminating(pod) && world.time().instant().isBefore(end(pod));
    }

    Instant untilChange() {
        return all().filter(this::isDraining)
                .map(TerminatingReplicas::end)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private Stream<ClusterObject> all() {
        return world.entries().all(Kind.POD).stream().filter(TerminatingReplicas::isTerminating);
    }

    private static boolean isTerminating(ClusterObject pod) {
        return pod.isDeleting()
                && new PodView(pod).isReplica()
                && pod.texts("metadata", "finalizers").isEmpty();
    }

    private static Instant end(ClusterObject pod) {
        return Instant.parse(pod.text("metadata", "deletionTimestamp").orElseThrow())
                .plus(SHUTDOWN);
    }
}
