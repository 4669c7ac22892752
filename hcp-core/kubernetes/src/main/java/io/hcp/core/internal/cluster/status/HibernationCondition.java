package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.SleepTimes;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Computes condition {@code Hibernated}. No I/O. */
public final class HibernationCondition {
    private static final String UNFINISHED =
            "it stays awake until its changes are applied, and while a rotation, upgrade, move, restore or adoption is unfinished or a claim of its etcd is being deleted";

    private HibernationCondition() {}

    public static Optional<Condition> of(ClusterObject tenant, Instant now) {
        HibernationState state = HibernationState.of(tenant);
        Map<String, Object> lifecycle = tenant.object("spec", "lifecycle");
        if (tenant.isDeleting()
                || (state.since().isEmpty()
                        && !lifecycle.containsKey("hibernated")
                        && !lifecycle.containsKey("awakeHours"))) {
            return Optional.empty();
        }
        Optional<TenantControlPlane> spec =
                new TenantResource(tenant).recordIfIntact().map(TenantRecord::spec);
        if (state.since().isPresent()) {
            return Optional.of(HibernationTexts.asleep(spec.filter(known -> state.shouldSleep(known, now))
                    .flatMap(known -> state.nextChange(known, now))
                    .map(next -> "it wakes at " + next + " at the latest")
                    .orElse("the next reconcile wakes it")));
        }
        return spec.filter(known -> new SleepTimes(known).isAsleep(now))
                .map(any -> new Condition(
                        Condition.HIBERNATED,
                        Condition.Status.FALSE,
                        "KeptAwake",
                        state.isKeptAwake(now)
                                ? "annotation %s keeps it awake until %s"
                                        .formatted(
                                                HibernationState.AWAKE_UNTIL,
                                                state.awakeUntil().orElseThrow())
                                : UNFINISHED));
    }
}
