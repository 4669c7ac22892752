package io.hcp.core.internal.cluster.hibernation;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.adoption.OpenAdoption;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.provisioning.SleepChange;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rotation.RotationPlanner;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.spec.value.SleepTimes;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Decides whether a tenant wakes, falls asleep or stays asleep. A tenant falls asleep only at the end of a plan that has
 * applied its spec, and wakes for all work that needs pods. So no other feature has to work without pods.
 */
public final class HibernationPlanner {
    private final IssuingClock clock;
    private final TenantReader reader;
    private final RotationPlanner rotation;
    private final HibernationSteps steps;

    /** The time of the first plan since the last call of {@link #due}. */
    private final AtomicReference<Optional<Instant>> plannedAt = new AtomicReference<>(Optional.empty());

    public HibernationPlanner(
            IssuingClock clock, TenantReader reader, RotationPlanner rotation, HibernationSteps steps) {
        this.clock = clock;
        this.reader = reader;
        this.rotation = rotation;
        this.steps = steps;
    }

    /** Returns the part of a plan for this spec, whose defaults are resolved. */
    public SleepChange pending(TenantControlPlane spec, StoredTenant stored, RequestedChanges others) {
        Optional<ClusterObject> tenant = stored.resource().map(TenantResource::object);
        HibernationState state = tenant.map(HibernationState::of).orElse(HibernationState.AWAKE);
        Instant now = clock.serverTime();
        plannedAt.updateAndGet(earlier -> earlier.or(() -> Optional.of(now)));
        boolean shouldSleep = state.shouldSleep(spec, now) && !hasRefusedRequest(tenant);
        boolean maySleep = shouldSleep && !hasUnfinishedWork(spec, stored, others, now);
        if (state.since().isEmpty()) {
            boolean wasWoken = state.awakeUntil().isPresent() && new SleepTimes(spec).isAsleep(now);
            return new SleepChange(false, plan -> {}, plan -> {
                if (wasWoken && plan.hasAny(StepIds.AWAIT_ROLLOUT)) {
                    planKeepAwake(plan);
                } else if (maySleep) {
                    planSleep(plan);
                }
            });
        }
        if (maySleep && state.hasRun(spec) && stored.isWhole()) {
            StoredTenant running = reader.withWorkloadsOfPods(stored);
            return new SleepChange(
                    true,
                    plan -> {},
                    plan -> planStop(
                            plan,
                            running.deployment().isPresent(),
                            running.etcd().isPresent()));
        }
        if (!new SleepTimes(spec).isAsleep(now)) {
            return waking("its spec no longer asks for hibernation, or its awake hours have started", plan -> {});
        }
        String reason = shouldSleep || state.isKeptAwake(now) || hasRefusedRequest(tenant)
                ? "a change or a request needs its pods"
                : "its kubelets must be able to renew their certificates";
        return waking(reason + "; it hibernates again afterwards", this::planKeepAwake);
    }

    private SleepChange waking(String reason, Consumer<ClusterPlanBuilder> last) {
        return new SleepChange(false, plan -> plan.add(steps.wake(), reason), last);
    }

    private void planKeepAwake(ClusterPlanBuilder plan) {
        plan.add(steps.keepAwake(), "its kubelets need some minutes with the API, however long the pods took to start");
    }

    /** Returns the part of a plan that needs the tenant's pods in any case. */
    public SleepChange awake(StoredTenant stored) {
        return stored.resource()
                        .filter(tenant -> HibernationState.isAsleep(tenant.object()))
                        .isPresent()
                ? waking("the plan needs its pods", plan -> {})
                : SleepChange.NONE;
    }

    /** A plan for the last accepted spec must not keep a tenant asleep that the refused spec may want to wake. */
    private boolean hasRefusedRequest(Optional<ClusterObject> accepted) {
        Function<ClusterObject, Object> lifecycle = object -> object.object("spec", "lifecycle");
        return reader.resource().refusal().isPresent()
                && !accepted.map(lifecycle).equals(reader.resource().seen().map(lifecycle));
    }

    private boolean hasUnfinishedWork(
            TenantControlPlane spec, StoredTenant stored, RequestedChanges others, Instant now) {
        return others.upgrade().isPresent()
                || spec.dataStore().moveFrom().isPresent()
                || OpenAdoption.of(stored).isPresent()
                || !stored.volumes().deleted().isEmpty()
                || RotationText.of(stored.secrets())
                        .filter(last -> !last.isDone())
                        .isPresent()
                || stored.resource()
                        .filter(tenant -> hasUnfinishedWork(tenant, now))
                        .isPresent();
    }

    private boolean hasUnfinishedWork(TenantResource tenant, Instant now) {
        return !DataLocation.of(tenant.object()).copies().isEmpty()
                || tenant.recoverFrom().isPresent()
                || (tenant.isBootstrapped()
                        && rotation.due()
                                .filter(due -> !due.isAfter(now.plusSeconds(1)))
                                .isPresent());
    }

    private void planSleep(ClusterPlanBuilder plan) {
        plan.add(steps.fallAsleep(), HibernationTexts.toFallAsleep(plan.spec()));
        planStop(plan, true, plan.spec().dataStore().name().isEmpty());
    }

    private void planStop(ClusterPlanBuilder plan, boolean hasReplicas, boolean hasMembers) {
        if (hasReplicas) {
            plan.add(steps.stopReplicas(), "the tenant hibernates; its Services and their addresses stay");
        }
        if (hasReplicas || hasMembers) {
            plan.add(steps.takeSnapshots(), "one for each schedule; it counts as current while the tenant hibernates");
        }
        if (hasMembers) {
            plan.add(steps.stopMembers(), "the tenant hibernates; its volumes stay");
        }
    }

    /**
     * Returns when the tenant may next have to wake or hibernate. That is a past time if the moment came while the last
     * plan ran. Sends no request.
     */
    public Optional<Instant> due(TenantResource tenant) {
        Instant from = plannedAt.getAndSet(Optional.empty()).orElseGet(clock::serverTime);
        return HibernationState.of(tenant.object()).nextChange(tenant.spec(), from);
    }
}
