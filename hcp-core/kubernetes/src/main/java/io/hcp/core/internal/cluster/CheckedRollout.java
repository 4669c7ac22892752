package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the replicas of a tenant one at a time, and checks each before the next one starts. The Deployment is held by a long {@code
 * minReadySeconds}: a paused one would still remove the last old replica.
 */
record CheckedRollout(StepContext step) {
    /** Below the least progress deadline, as the API demands. */
    private static final int HOLD_SECONDS = 599;

    /** How long a replica has to stay ready. */
    private static final Duration OBSERVATION = Duration.ofSeconds(10);

    /** For a replica that gives no reason. */
    private static final Duration LIMIT = Duration.ofMinutes(8);

    /** For a reason that may pass: a former pod may still take the room. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String NOT_READY = "PodNotReady";
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Throws with kind {@code COMPONENT_FAILED} if a replica fails; the old ones that are left go on serving. */
    void run() {
        DesiredObjects desired = step.desired(step.nextRollout());
        ClusterObject released = desired.deployment();
        ClusterObject held = released.with(HOLD_SECONDS, "spec", "minReadySeconds");
        Rollout rollout = new Rollout(step.cache(), step.cluster(), step.time());
        Set<String> checked = new HashSet<>();
        step.applying().apply(held);
        while (checked.size() < released.number("spec", "replicas")) {
            List<ClusterObject> fresh = fresh(released);
            checked.retainAll(fresh.stream().map(ClusterObject::name).toList());
            Optional<ClusterObject> next =
                    fresh.stream().filter(pod -> !checked.contains(pod.name())).findFirst();
            if (next.isPresent()) {
                if (passes(next.get().name())) {
                    checked.add(next.get().name());
                }
            } else {
                step.applying().apply(fresh.isEmpty() ? held : released);
                rollout.awaitWorkload(
                        released,
                        desired.statefulSet(),
                        found -> Members.isObserved(found) && found.number("status", "updatedReplicas") > fresh.size(),
                        step.time().nanoTime() + LIMIT.toNanos());
                step.applying().apply(held);
            }
        }
        step.applying().apply(released);
    }

    private List<ClusterObject> fresh(ClusterObject deployment) {
        Optional<String> digest =
                deployment.text("spec", "template", "metadata", "annotations", ObjectMetadata.DIGEST_ANNOTATION);
        return replicas().stream()
                .filter(pod -> pod.annotation(ObjectMetadata.DIGEST_ANNOTATION).equals(digest))
                .toList();
    }

    private List<ClusterObject> replicas() {
        return OutageTolerance.await(
                step.time(),
                step.time().nanoTime() + LIMIT.toNanos(),
                new Replicas(step.cache(), step.cluster())::list);
    }

    /** Returns false if the pod has gone, as by an eviction. */
    private boolean passes(String name) {
        Time time = step.time();
        long begun = time.nanoTime();
        long lastWrong = begun;
        long lastWithoutCause = begun;
        while (time.nanoTime() - lastWrong < OBSERVATION.toNanos()) {
            time.pause(POLL);
            Optional<ClusterObject> pod =
                    replicas().stream().filter(one -> one.name().equals(name)).findFirst();
            if (pod.isEmpty()) {
                return false;
            }
            Optional<Finding> cause = cause(pod.get());
            Optional<Finding> wrong = cause.or(() -> unready(pod.get()));
            StepActivity.show(wrong.map(Finding::problem).orElse("pod " + name + " is ready, and is observed"));
            lastWrong = wrong.isPresent() ? time.nanoTime() : lastWrong;
            lastWithoutCause = cause.isEmpty() ? time.nanoTime() : lastWithoutCause;
            if (wrong.isPresent()
                    && (lastWrong - begun > LIMIT.toNanos() || lastWrong - lastWithoutCause > PATIENCE.toNanos())) {
                throw new HcpException(
                        ErrorKind.COMPONENT_FAILED,
                        wrong.get().problem(),
                        wrong.get().remedy());
            }
        }
        return true;
    }

    /** Returns what does not pass by waiting. */
    private Optional<Finding> cause(ClusterObject pod) {
        if (!Members.isReady(pod)) {
            return Diagnosis.cause(pod);
        }
        Replicas replicas = new Replicas(step.cache(), step.cluster());
        Answer answer = replicas.ask(pod, replicas.authorities());
        String wanted = step.approved().spec().kubernetesVersion().toString();
        if (answer.answers() && !answer.version().equals(wanted)) {
            return Optional.of(new Finding(
                    "WrongVersion",
                    "pod %s runs version %s, not %s".formatted(pod.name(), answer.version(), wanted),
                    "see which image the registry has under that tag"));
        }
        return answer.ready() && answer.defaultAccount()
                ? Optional.empty()
                : Optional.of(new Finding(
                        NOT_READY,
                        "kube-apiserver in pod " + pod.name() + " does not serve requests",
                        "look at its log during the next attempt"));
    }

    private static Optional<Finding> unready(ClusterObject pod) {
        return Optional.of(new Finding(
                        NOT_READY,
                        "pod " + pod.name() + " is not ready",
                        "look at its events and logs during the next attempt"))
                .filter(any -> !Members.isReady(pod));
    }
}
