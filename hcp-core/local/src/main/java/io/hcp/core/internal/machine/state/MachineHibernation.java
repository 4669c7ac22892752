package io.hcp.core.internal.machine.state;

import io.hcp.api.Condition;
import io.hcp.core.internal.gateway.Processes;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.codec.GoDuration;
import io.hcp.core.internal.spec.value.SleepTimes;
import io.hcp.core.internal.time.Time;
import java.time.Instant;
import java.util.Optional;

/** Determines whether a local tenant hibernates. It does if its spec asks for that, and none of its processes run. */
public record MachineHibernation(Processes processes, Time time) {
    /** Returns condition {@code Hibernated} if the tenant sleeps. */
    public Optional<Condition> condition(TenantRecord tenant) {
        SleepTimes times = new SleepTimes(tenant.spec());
        Instant now = time.instant();
        if (!times.isAsleep(now)
                || !tenant.bootstrapped()
                || tenant.deleting()
                || !processes.running().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(HibernationTexts.asleep(times.nextChange(now)
                .map(next -> "it wakes at " + next)
                .orElse("if it has nodes, wake it at least every " + GoDuration.format(times.longestSleep())
                        + ", or the certificates of their kubelets may expire")));
    }
}
