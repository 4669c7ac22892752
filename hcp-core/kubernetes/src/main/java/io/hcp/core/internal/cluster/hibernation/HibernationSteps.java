package io.hcp.core.internal.cluster.hibernation;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.deletion.PodRemoval;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.request.Schedule;
import io.hcp.core.internal.cluster.request.Scheduled;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.RequestWait;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.plan.HibernationTexts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps with which a tenant falls asleep and wakes. The workloads are deleted instead of scaled, so that the ordinary
 * plan for missing workloads starts them again, with its checks of the data.
 */
public record HibernationSteps(IssuingClock clock, TenantReader reader, PodRemoval pods) {
    private static final Duration WRITE = Duration.ofMillis(100);

    /** How long to wait for any process to start a snapshot. */
    private static final Duration SNAPSHOT_START = Duration.ofMinutes(2);

    private static final Duration SNAPSHOT_END = Duration.ofHours(1);

    ClusterStep wake() {
        return ClusterStep.of("wake", WRITE, context -> {
            TenantControlPlane spec = context.plannedSpec();
            reader.resource().edit(context.lease(), tenant -> HibernationState.awake(tenant, spec, clock.serverTime()));
            return "the tenant's pods may start";
        });
    }

    ClusterStep keepAwake() {
        return ClusterStep.of("keep awake", WRITE, context -> {
            reader.resource().edit(context.lease(), tenant -> HibernationState.keptAwake(tenant, clock.serverTime()));
            return "see annotation " + HibernationState.AWAKE_UNTIL;
        });
    }

    ClusterStep fallAsleep() {
        return ClusterStep.of(HibernationTexts.FALL_ASLEEP, WRITE, context -> {
            reader.resource().edit(context.lease(), tenant -> {
                Instant now = clock.serverTime();
                if (!HibernationState.of(tenant).shouldSleep(context.spec(), now)) {
                    throw context.changedMeanwhile();
                }
                return HibernationState.asleep(tenant, context.spec(), now);
            });
            return "marked the tenant as hibernated";
        });
    }

    ClusterStep stopReplicas() {
        return ClusterStep.of("stop replicas", Duration.ofSeconds(3), context -> {
            pods.deleteBudgets(context.lease(), Map.of(ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.CONTROL_PLANE));
            return pods.stopReplicas(context.lease(), true);
        });
    }

    /** A snapshot that fails does not keep the tenant awake. Its schedule then reports the tenant as overdue. */
    ClusterStep takeSnapshots() {
        return ClusterStep.of("take scheduled snapshots", WRITE, context -> {
            String tenant = reader.names().tenant();
            Optional<Instant> since =
                    HibernationState.of(reader.resource().require().object()).since();
            List<ClusterObject> requests = OptionalRequest.<List<ClusterObject>>orElse(
                            List.of(), () -> reader.objects().list(Kind.SNAPSHOT_SCHEDULE, Map.of()))
                    .stream()
                    .map(Schedule::new)
                    .filter(schedule -> schedule.isFor(tenant))
                    .map(schedule -> schedule.last(tenant, since, clock.serverTime()))
                    .map(Scheduled::atHibernation)
                    .toList();
            return requests.isEmpty()
                    ? "no schedule covers the tenant"
                    : requests.stream().map(request -> take(context, request)).collect(Collectors.joining(", "));
        });
    }

    private String take(StepContext context, ClusterObject desired) {
        ClusterObjects objects = reader.objects();
        ClusterObject request =
                objects.get(Kind.SNAPSHOT, desired.name()).orElseGet(() -> objects.create(context.lease(), desired));
        RequestWait wait = new RequestWait(objects, request, () -> requireAsleep(context));
        boolean isDone = wait.waitWhile(Request::isUntouched, SNAPSHOT_START)
                .filter(started -> !started.isUntouched())
                .flatMap(started -> wait.waitWhile(Request::isOpen, SNAPSHOT_END))
                .filter(Request::isDone)
                .isPresent();
        return request.id() + (isDone ? " is done" : " is not done");
    }

    /** Lets a request to wake end the wait for a snapshot. */
    private void requireAsleep(StepContext context) {
        HibernationState state = HibernationState.of(reader.resource().require().object());
        if (!state.shouldSleep(context.spec(), clock.serverTime())) {
            throw context.changedMeanwhile();
        }
    }

    ClusterStep stopMembers() {
        return ClusterStep.of("stop members", Duration.ofSeconds(3), context -> {
            if (reader.workloads().claims().stream().anyMatch(ClusterObject::isDeleting)) {
                throw context.changedMeanwhile(); // The volume would be deleted with its pod.
            }
            pods.stopMembers(context.lease());
            return "no pod is left";
        });
    }
}
