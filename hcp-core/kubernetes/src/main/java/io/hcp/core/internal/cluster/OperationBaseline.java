package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.spec.AssignedEndpoint;
import java.util.Map;
import java.util.Optional;

/**
 * How a tenant stood when an operation began, and which description the operation carries out: the one in the tenant's
 * object can be another one by the time that something is told of it. Pure.
 *
 * @param served whether the tenant was said to be ready
 * @param generation of the object that the operation was planned from; 0 if there was none
 * @param wanted what is carried out; empty if nothing is, since the tenant cannot be reconciled
 * @param carried the spec that was stored for that description; empty as long as there is none
 * @param refusal why that is not the description in the tenant's object but the one that was carried out before
 */
record OperationBaseline(
        boolean served,
        long generation,
        Optional<TenantControlPlane> wanted,
        Optional<Map<String, Object>> carried,
        Optional<Finding> refusal) {
    static final OperationBaseline NONE =
            new OperationBaseline(false, 0, Optional.empty(), Optional.empty(), Optional.empty());

    static OperationBaseline of(Optional<OwnObject> found) {
        return found.map(OwnObject::object)
                .map(object -> new OperationBaseline(
                        isReady(object), generation(object), Optional.empty(), Optional.empty(), Optional.empty()))
                .orElse(NONE);
    }

    /** Returns how the tenant stands while a description is carried out, which the present object may have or not. */
    OperationBaseline carryingOut(
            TenantControlPlane description, Optional<Finding> instead, Optional<ClusterObject> present) {
        Optional<Map<String, Object>> known = carried.filter(before -> wanted.equals(Optional.of(description)));
        // Each step calls this, and few change the spec: one that is known is not parsed again.
        Optional<Map<String, Object>> spec = present.filter(object -> !known.equals(Optional.of(object.object("spec"))))
                .filter(object -> describes(object, description))
                .map(object -> object.object("spec"))
                .or(() -> known);
        return new OperationBaseline(served, generation, Optional.of(description), spec, instead);
    }

    /** Returns how the tenant stands with the same work to do. */
    OperationBaseline from(Optional<OwnObject> found) {
        OperationBaseline now = of(found);
        return new OperationBaseline(now.served, now.generation, wanted, carried, refusal);
    }

    /** Returns why the object's description is not carried out; one that somebody has written since then is another one. */
    Optional<Finding> refusalOf(ClusterObject object) {
        return refusal.filter(finding -> generation == generation(object));
    }

    /** Whether the operation carries out what the object says. */
    boolean carriesOut(ClusterObject object) {
        return wanted.isPresent() && isAbout(object);
    }

    private static boolean isReady(ClusterObject object) {
        return object.objects("status", "conditions").stream()
                .anyMatch(condition ->
                        Condition.READY.equals(condition.get("type")) && "True".equals(condition.get("status")));
    }

    private static long generation(ClusterObject object) {
        return object.number("metadata", "generation");
    }

    /** Returns the latest generation that was carried out or refused; 0 if none of the object's is known to be. */
    long observed(ClusterObject object) {
        return isAbout(object) || refusalOf(object).isPresent()
                ? generation(object)
                : object.number("status", "observedGeneration");
    }

    /** Whether the object says what the operation carries out. */
    boolean isAbout(ClusterObject object) {
        return wanted.map(description -> describes(object, description)).orElse(generation == generation(object));
    }

    private static boolean describes(ClusterObject object, TenantControlPlane description) {
        try {
            return AssignedEndpoint.isSame(new OwnObject(object).spec(), description);
        } catch (HcpException unreadable) {
            return false;
        }
    }
}
