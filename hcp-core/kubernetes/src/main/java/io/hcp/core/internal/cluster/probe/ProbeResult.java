package io.hcp.core.internal.cluster.probe;

import io.hcp.api.Condition;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.form.Models;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The result of the latest probes of a tenant's address.
 *
 * @param reached whether the tenant has ever answered this process, which cannot reach every address
 * @param missed how many probes in a row got no answer
 * @param condition the {@code ApiReachable} condition to report; empty if there is no problem
 * @param changed the objects in the tenant that are missing or were edited
 */
public record ProbeResult(boolean reached, int missed, Optional<Condition> condition, List<TenantObject> changed) {
    static final ProbeResult NONE = new ProbeResult(false, 0, Optional.empty(), List.of());

    /**
     * The number of consecutive unanswered probes after which a tenant counts as down. One is not enough, because a
     * single probe may hit a terminating replica.
     */
    private static final int SILENT = 2;

    boolean answers() {
        return reached && missed == 0;
    }

    public boolean missedLast() {
        return reached && missed > 0;
    }
    /** Whether a tenant that answered before has stopped answering. */
    public boolean isSilent() {
        return reached && missed >= SILENT;
    }

    boolean isNeverReached() {
        return !reached && missed >= SILENT;
    }

    ProbeResult withMiss() {
        return new ProbeResult(reached, missed + 1, condition, changed);
    }

    ProbeResult with(Optional<Condition> reach) {
        return new ProbeResult(reached, missed, reach, changed);
    }

    ProbeResult repaired() {
        return new ProbeResult(reached, missed, condition, List.of());
    }
    /**
     * Returns {@code objects}, with each object that the probe found changed marked to be overwritten when it is
     * written.
     */
    public List<TenantObject> repairing(List<TenantObject> objects) {
        return objects.stream()
                .map(object -> changed.contains(object) ? object.asRepaired() : object)
                .toList();
    }

    public List<String> changedRoles() {
        return names(TenantObject::keep);
    }

    public List<String> changedOthers() {
        return names(object -> !object.keep());
    }

    private List<String> names(Predicate<TenantObject> which) {
        return changed.stream()
                .filter(which)
                .map(object -> Models.read(object.json()).get("kind") + " " + object.name())
                .toList();
    }
}
