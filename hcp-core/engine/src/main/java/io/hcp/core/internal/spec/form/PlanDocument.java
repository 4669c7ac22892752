package io.hcp.core.internal.spec.form;

import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.yaml.JsonText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes plans as machine-readable documents. The documents cannot be parsed back into plans, so only the original
 * {@link Plan} object can be applied.
 */
public final class PlanDocument {
    private PlanDocument() {}

    /** Returns a plan as JSON, see {@link io.hcp.core.Plans#toJson}. */
    public static String toJson(Plan plan) {
        return JsonText.write(write(plan));
    }

    /** Returns a plan as a tree of maps, lists and scalars. */
    public static Map<String, Object> write(Plan plan) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("tenant", plan.wanted().name());
        tree.put("kind", plan.kind().name());
        tree.put("createsTenant", plan.createsTenant());
        tree.put("digest", plan.digest());
        tree.put("apiGap", duration(plan.apiGap()));
        tree.put("changes", plan.changes().stream().map(PlanDocument::change).toList());
        tree.put("steps", plan.steps().stream().map(PlanDocument::step).toList());
        tree.put(
                "obstacles",
                plan.obstacles().stream().map(PlanDocument::blocker).toList());
        tree.put("wanted", TenantSchema.TENANT.write(plan.wanted()));
        return tree;
    }

    /** Returns the plan of a datastore as a tree of maps, lists and scalars. */
    public static Map<String, Object> ofDataStore(DataStorePlan plan) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("dataStore", plan.dataStore());
        tree.put("interruptsTenants", plan.interruptsTenants());
        tree.put("changes", plan.changes().stream().map(PlanDocument::change).toList());
        tree.put("steps", plan.steps().stream().map(PlanDocument::step).toList());
        tree.put(
                "obstacles",
                plan.obstacles().stream().map(PlanDocument::blocker).toList());
        return tree;
    }

    private static Map<String, Object> change(FieldChange change) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("path", change.path());
        change.before().ifPresent(before -> tree.put("before", before));
        change.after().ifPresent(after -> tree.put("after", after));
        return tree;
    }

    private static Map<String, Object> step(PlanStep step) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("id", step.id());
        tree.put("reason", step.reason());
        tree.put("after", step.after().stream().sorted().toList());
        step.component().ifPresent(component -> tree.put("component", component.toString()));
        tree.put("expected", duration(step.expected()));
        step.irreversible().ifPresent(reason -> tree.put("irreversible", reason));
        return tree;
    }

    private static Map<String, Object> blocker(Obstacle blocker) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("kind", blocker.kind().name());
        tree.put("problem", blocker.problem());
        tree.put("remedy", blocker.remedy());
        return tree;
    }

    private static Object duration(Duration duration) {
        return Codecs.DURATION.write(duration);
    }
}
