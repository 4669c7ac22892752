package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.rollout.Diagnosis;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Replaces the replicas of a tenant one at a time, and checks each new replica before the next one starts. During a
 * check, a long {@code minReadySeconds} keeps the rollout from advancing. Pausing the Deployment would not work,
 * because a paused Deployment still removes the last old replica.
 */
public record CheckedRollout(Time time, WorkloadWatch watch, ApiServers apiServers) {
    /** How long a replica has to stay ready. */
    private static final Duration OBSERVATION = Duration.ofSeconds(10);
    /** The timeout for a replica that is unready without a known cause. */
    private static final Duration LIMIT = Duration.ofMinutes(8);
    /**
     * How long a new replica may have a diagnosed problem before the rollout fails. The problem may be temporary: for
     * example, an old pod may still occupy the capacity that the replica needs.
     */
    private static final Duration FAULT_GRACE = Duration.ofMinutes(1);

    private static final String NOT_READY = "PodNotReady";
    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * Runs the rollout. Throws with kind {@code COMPONENT_FAILED} if a new replica fails; the remaining old replicas
     * keep serving.
     */
    String run(StepContext context) {
        DesiredObjects desired = context.desired();
        DeploymentView released = new DeploymentView(desired.deployment());
        ClusterObject held = released.held();
        Set<String> checked = new HashSet<>();
        context.applyAll(desired.withDeployment(held).controlPlane());
        while (checked.size() < released.replicas()) {
            List<String> updated = replicas().stream()
                    .filter(pod -> digest(pod).equals(digest(released.template())))
                    .map(PodView::name)
                    .toList();
            checked.retainAll(updated);
            Optional<String> next =
                    updated.stream().filter(pod -> !checked.contains(pod)).findFirst();
            if (next.isPresent()) {
                next.filter(pod -> passes(context, pod)).ifPresent(checked::add);
            } else {
                context.apply(updated.isEmpty() ? held : released.object());
                await(context, desired, found -> found.isObserved() && found.updatedReplicas() > updated.size());
                context.apply(held);
            }
        }
        context.apply(released.object());
        await(context, desired, DeploymentView::isRolledOut);
        return checked.size() + " replicas have passed, and pod " + new LeaderCheck(time, apiServers).await()
                + " runs the controllers";
    }

    /** Throws if the stored template lacks the digest by which its pods are counted, for example after admission. */
    private void await(StepContext context, DesiredObjects desired, Predicate<DeploymentView> done) {
        DeploymentView found = watch.awaitDeployment(desired, done, time.nanoTime() + LIMIT.toNanos());
        if (!digest(found.template()).equals(digest(new DeploymentView(desired.deployment()).template()))) {
            throw context.changedMeanwhile();
        }
    }

    private static Optional<String> digest(PodView pod) {
        return pod.object().annotation(ObjectMetadata.DIGEST_ANNOTATION);
    }

    private List<PodView> replicas() {
        return OutageTolerance.await(time, time.nanoTime() + LIMIT.toNanos(), apiServers::list);
    }
    /**
     * Observes a replica until it has been healthy for a while. Returns false if the pod disappears, for example
     * through an eviction.
     */
    private boolean passes(StepContext context, String name) {
        long begun = time.nanoTime();
        long lastWrong = begun;
        long lastWithoutCause = begun;
        while (time.nanoTime() - lastWrong < OBSERVATION.toNanos()) {
            time.pause(POLL);
            Optional<PodView> pod =
                    replicas().stream().filter(one -> one.name().equals(name)).findFirst();
            if (pod.isEmpty()) {
                return false;
            }
            Optional<Finding> cause = cause(context, pod.get());
            Optional<Finding> wrong = cause.or(() -> unready(pod.get()));
            StepActivity.show(
                    wrong.map(Finding::problem).orElse("pod " + name + " is ready; checking that it stays healthy"));
            lastWrong = wrong.isPresent() ? time.nanoTime() : lastWrong;
            // A cluster autoscaler may need minutes to add a node, so a pod that is not scheduled gets the full limit.
            lastWithoutCause = cause.filter(found -> !found.reason().equals(Diagnosis.NOT_SCHEDULED))
                            .isEmpty()
                    ? time.nanoTime()
                    : lastWithoutCause;
            if (wrong.isPresent()
                    && (lastWrong - begun > LIMIT.toNanos() || lastWrong - lastWithoutCause > FAULT_GRACE.toNanos())) {
                throw new HcpException(
                        ErrorKind.COMPONENT_FAILED,
                        wrong.get().problem(),
                        wrong.get().remedy());
            }
        }
        return true;
    }
    /** Returns the pod's problem, if it has one that is unlikely to resolve itself. */
    private Optional<Finding> cause(StepContext context, PodView pod) {
        if (!pod.isReady()) {
            return Diagnosis.cause(pod);
        }
        Answer answer = apiServers.ask(pod, apiServers.authorities());
        String version = context.spec().kubernetesVersion().toString();
        if (answer.answers() && !answer.version().equals(version)) {
            return Optional.of(new Finding(
                    "WrongVersion",
                    "pod %s runs version %s, not %s".formatted(pod.name(), answer.version(), version),
                    "check which image the registry has under that tag"));
        }
        return answer.ready() && answer.defaultAccount()
                ? Optional.empty()
                : Optional.of(new Finding(
                        NOT_READY,
                        "kube-apiserver in pod " + pod.name() + " does not serve requests",
                        "check its log during the next attempt"));
    }

    private static Optional<Finding> unready(PodView pod) {
        return Optional.of(new Finding(
                        NOT_READY,
                        "pod " + pod.name() + " is not ready",
                        "check its events and logs during the next attempt"))
                .filter(any -> !pod.isReady());
    }
}
