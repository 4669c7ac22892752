package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates the Kubernetes controllers of the under cluster (management cluster), which create pods and volumes and
 * assign addresses to Services.
 */
final class UnderControllers {
    private static final String TEMPLATE_HASH = "pod-template-hash";
    private static final Kind REPLICA_SET = new Kind("apps/v1", "ReplicaSet", "replicasets", true);

    private final UnderWorld world;
    private final UnderPods pods;
    private final TerminatingReplicas terminating;
    private final UnderStatefulSets statefulSets;
    private final UnderBudgets budgets;
    private final UnderGarbage garbage;
    private final UnderServices services;
    private long settledAt = -1;
    private Instant settledUntil = Instant.MIN;

    UnderControllers(UnderWorld world) {
        this.world = world;
        this.pods = new UnderPods(world);
        this.terminating = new TerminatingReplicas(world);
        this.statefulSets = new UnderStatefulSets(world, pods);
        this.budgets = new UnderBudgets(world);
        this.garbage = new UnderGarbage(world);
        this.services = new UnderServices(world.entries());
    }

    UnderPods pods() {
        return pods;
    }

    UnderBudgets budgets() {
        return budgets;
    }

    UnderServices services() {
        return services;
    }

    ClusterObject defaults(ClusterObject object) {
        if (object.kind().equals(Kind.TENANT) || object.kind().equals(Kind.DATA_STORE)) {
            return object.object("status").isEmpty() ? object.with(0L, "status", "observedGeneration") : object;
        }
        return object.kind().equals(Kind.SERVICE) ? services.defaults(object) : object;
    }

    /** Runs all controllers once. This method is called on every read, so it returns early if nothing has changed. */
    void settle() {
        if (world.entries().changes() == settledAt && world.time().instant().isBefore(settledUntil)) {
            return;
        }
        long before = world.entries().changes();
        garbage.collect();
        terminating.settle();
        world.machines().settle();
        statefulSets.letClaimsGo();
        workloads(Kind.DEPLOYMENT).forEach(pods::adopt);
        workloads(Kind.STATEFUL_SET).forEach(pods::adopt);
        workloads(Kind.DEPLOYMENT).forEach(this::deployment);
        reportOrphans();
        workloads(Kind.STATEFUL_SET).forEach(statefulSets::settle);
        statefulSets.settleOrphans(workloads(Kind.STATEFUL_SET));
        world.volumes().settle();
        budgets.settle();
        settledAt = world.entries().changes() == before ? before : -1;
        settledUntil = Collections.min(List.of(
                pods.untilChange(),
                terminating.untilChange(),
                world.machines().untilChange(),
                world.volumes().untilChange()));
    }

    /** A kubelet also reports the readiness of a replica that has no Deployment, for example when its node returns. */
    private void reportOrphans() {
        if (world.machines().exist()) {
            List.copyOf(world.entries().pods().orphans()).stream()
                    .map(PodView::new)
                    .filter(pod -> pod.isReplica() && pod.isActive() && !pod.isReady())
                    .forEach(pod -> pods.writeReadiness(pod.object(), pods.hasStarted(pod.object())));
        }
    }

    /**
     * Returns the workloads of a kind whose pods the controller manages, which are all those that are not being
     * deleted.
     */
    private List<ClusterObject> workloads(Kind kind) {
        return world.entries().all(kind).stream()
                .filter(workload -> !workload.isDeleting())
                .toList();
    }

    static String hash(ClusterObject workload) {
        return Integer.toHexString(workload.object("spec", "template").hashCode());
    }

    private void deployment(ClusterObject deployment) {
        String hash = hash(deployment);
        String replicaSet = deployment.name() + "-" + hash;
        int desired = (int) deployment.number("spec", "replicas");
        List<ClusterObject> fresh = new ArrayList<>();
        List<ClusterObject> old = new ArrayList<>();
        pods.of(deployment).stream()
                .filter(pod -> !pod.isDeleting())
                .forEach(pod -> (pod.label(TEMPLATE_HASH).equals(Optional.of(hash)) ? fresh : old).add(pod));
        if (deployment.text("spec", "strategy", "type").equals(Optional.of("Recreate"))) {
            old.forEach(world.entries()::remove);
            old.clear();
        }
        old.forEach(pod -> pods.writeReadiness(pod, pods.hasStarted(pod)));
        List<ClusterObject> ready = fresh.stream()
                .filter(pod -> pods.writeReadiness(pod, pods.hasStarted(pod)))
                .toList();
        int available = (int)
                ready.stream().filter(pod -> pods.isAvailable(pod, deployment)).count();
        // This simulates a rolling update with maxSurge 1 and maxUnavailable 0. One old pod is removed for each new
        // pod that is available.
        int left = Math.max(0, Math.min(old.size(), desired - available));
        old.stream()
                .sorted(Comparator.comparing(pod -> !pods.hasStarted(pod)))
                .skip(left)
                .forEach(terminating::terminate);
        if (available >= desired) {
            fresh.stream().skip(desired).forEach(terminating::terminate);
        }
        int made = Math.min(fresh.size(), desired);
        Optional<String> refusal = Optional.empty();
        while (refusal.isEmpty() && made < desired && (made == 0 || made + left <= desired)) {
            refusal = pods.make(deployment, replicaSet + "-" + world.entries().next(), Map.of(TEMPLATE_HASH, hash));
            made += refusal.isEmpty() ? 1 : 0;
        }
        refusal.ifPresent(why -> pods.recordFailedCreate(REPLICA_SET, replicaSet, "Error creating: " + why));
        writeStatus(deployment, new Counts(made, left, ready.size(), available), refusal);
    }

    private record Counts(long updated, long old, long ready, long available) {}

    private void writeStatus(ClusterObject deployment, Counts counts, Optional<String> refusal) {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("observedGeneration", deployment.number("metadata", "generation"));
        status.put("replicas", counts.updated() + counts.old());
        status.put("updatedReplicas", counts.updated());
        status.put("readyReplicas", counts.ready());
        status.put("availableReplicas", counts.available());
        refusal.map(why -> firstFailure(deployment, why))
                .ifPresent(why -> status.put(
                        "conditions",
                        List.of(Map.of(
                                "type",
                                "ReplicaFailure",
                                "status",
                                "True",
                                "reason",
                                "FailedCreate",
                                "message",
                                why))));
        world.entries().writeStatus(deployment, status);
    }

    /**
     * Returns the message for the Deployment's {@code ReplicaFailure} condition. The existing message is kept as long
     * as pods are rejected for the same reason, so it keeps naming the first rejected pod.
     */
    private static String firstFailure(ClusterObject deployment, String message) {
        return deployment.objects("status", "conditions").stream()
                .map(condition -> String.valueOf(condition.get("message")))
                .filter(before -> UnderPods.cause(before).equals(UnderPods.cause(message)))
                .findFirst()
                .orElse(message);
    }
}
