package io.hcp.core.internal.cluster.rotation;

import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.worker.NodeKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Distributes the keys of a rotation to a tenant's nodes, with one Job per node. Progress is recorded in an annotation
 * on each Node, so the work resumes after an interruption.
 */
public record NodeUpdates(TenantConnection api, NodeKeys keys) {
    private static final String NODES = "/api/v1/nodes";
    private static final Duration POLL = Duration.ofSeconds(2);

    /** A Job that has no pod after this time counts as rejected by admission or a quota. */
    private static final Duration ADMISSION = Duration.ofSeconds(45);

    /** How long to wait for a Job. This is slightly longer than the Job's own deadline. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    /** If this many node updates fail before any has succeeded, the remaining nodes are skipped. */
    private static final int ENOUGH_FAILURES = 3;

    /**
     * Returns the sorted names of the nodes that lack the update. Nodes created after {@code since} count as up to
     * date.
     */
    public List<String> outdated(Instant since) {
        return api
                .listMetadata(
                        NODES,
                        node -> Optional.of(Models.text(node, "metadata", "name"))
                                .filter(name -> isOutdated(node, since)))
                .stream()
                .flatMap(Optional::stream)
                .sorted()
                .toList();
    }

    private boolean isOutdated(Map<?, ?> node, Instant since) {
        String created = Models.text(node, "metadata", "creationTimestamp");
        return !Models.text(node, "metadata", "annotations", NodeKeys.ANNOTATION)
                        .equals(keys.id())
                && (created.isEmpty() || !Instant.parse(created).isAfter(since));
    }

    /**
     * Stores the script that updates a node's keys in the tenant cluster. Administrators can also run the script by
     * hand.
     */
    public void publish() {
        api.apply(keys.script().path(), Models.read(keys.script().json()));
    }

    /**
     * Runs the update Job on each of these nodes, and returns the nodes that were updated. Nodes are updated one at a
     * time until the first success, and then in batches of 10% of the nodes. With {@link OldKubelets}, all are updated
     * one at a time.
     */
    public List<String> run(List<String> nodes, Time time) {
        List<String> updated = new ArrayList<>();
        Deque<String> waiting = new ArrayDeque<>(nodes);
        int failures = 0;
        Set<String> disruptive = keys.renew() ? OldKubelets.names(api) : Set.of();
        while (!waiting.isEmpty() && (failures < ENOUGH_FAILURES || !updated.isEmpty())) {
            StepActivity.show("%d of %d nodes are updated".formatted(updated.size(), nodes.size()));
            int size = Math.min(
                    waiting.size(), updated.isEmpty() || !disruptive.isEmpty() ? 1 : Math.max(1, nodes.size() / 10));
            List<String> next = Stream.generate(waiting::remove).limit(size).toList();
            Set<String> readyPods =
                    disruptive.contains(next.get(0)) ? OldKubelets.readyPods(api, next.get(0)) : Set.of();
            List<String> batch = next.stream().filter(this::start).toList();
            long begun = time.nanoTime();
            for (String node : batch) {
                if (await(node, begun, time) && record(node)) {
                    updated.add(node);
                    OldKubelets.awaitReady(api, node, readyPods, time);
                } else {
                    failures++;
                }
            }
        }
        return updated;
    }

    /**
     * Creates the node's Job unless it already exists. A failed Job is kept for an hour. This preserves its log, and
     * keeps each retry from restarting the kubelet again.
     */
    private boolean start(String node) {
        if (api.get(NODES + "/" + node).filter(NodeUpdates::canRunJobs).isEmpty()) {
            return false;
        }
        TenantObject job = keys.job(node);
        return api.get(job.path()).isPresent()
                || api.send("POST", job.collection(), job.json()).isSuccess();
    }

    private static boolean canRunJobs(Map<String, Object> node) {
        return hasCondition(node, "Ready")
                && !Models.text(node, "metadata", "labels", "kubernetes.io/os").equals("windows");
    }

    static boolean hasCondition(Map<?, ?> object, String type) {
        return object.get("status") instanceof Map<?, ?> status
                && Models.maps(status, "conditions").stream()
                        .anyMatch(condition ->
                                type.equals(condition.get("type")) && "True".equals(condition.get("status")));
    }

    private boolean await(String node, long begun, Time time) {
        AtomicBoolean admitted = new AtomicBoolean();
        return hasCondition(
                Poller.every(time, POLL)
                        .until(() -> api.get(keys.job(node).path()).orElse(Map.of()), job -> {
                            if (job.get("status") instanceof Map<?, ?> status
                                    && (status.containsKey("active") || status.containsKey("succeeded"))) {
                                admitted.set(true);
                            }
                            return hasCondition(job, "Complete")
                                    || hasCondition(job, "Failed")
                                    || time.nanoTime() - begun > (admitted.get() ? LIMIT : ADMISSION).toNanos();
                        }),
                "Complete");
    }

    private boolean record(String node) {
        Map<String, ?> patch = Map.of("metadata", Map.of("annotations", Map.of(NodeKeys.ANNOTATION, keys.id())));
        boolean recorded = api.merge(NODES + "/" + node, patch).isSuccess();
        if (recorded) {
            api.delete(keys.job(node).path() + "?propagationPolicy=Background");
        }
        return recorded;
    }
}
