package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.plan.HibernationTexts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Derives Kubernetes Events from a status update: one for each condition whose status or reason has changed. The reason
 * {@code Progressing} produces no Event, because steps follow each other within seconds. A step that has to wait
 * reports a more specific reason, which does produce an Event. No I/O.
 */
final class StatusEvents {
    /**
     * An event to publish.
     *
     * @param warning true for type {@code Warning}, false for {@code Normal}
     * @param message includes the remedy, if there is one
     */
    record StatusEvent(boolean warning, String reason, String message) {}

    private static final List<String> REPORTED_CONDITIONS = List.of(
            Condition.READY,
            Condition.RECONCILED,
            Condition.CERTIFICATES_VALID,
            Condition.WITHIN_QUOTA,
            Condition.DATASTORE_HAS_SPACE,
            Condition.DATASTORE_MEMBERS_READY,
            Condition.API_REACHABLE,
            Condition.KMS_AVAILABLE,
            Condition.MANIFESTS_APPLIED,
            Condition.STORED_OBJECTS_ENCRYPTED,
            Condition.SECRETS_ISOLATED);

    private StatusEvents() {}

    /**
     * Returns the Events for a status change, at most one per reason. If {@code Ready} has changed, no Event is created
     * for other conditions that became true.
     */
    static List<StatusEvent> between(ClusterObject before, ClusterObject after) {
        List<StatusEvent> events = new ArrayList<>();
        Set<String> reasons = new HashSet<>();
        boolean readyChanged = false;
        for (String type : REPORTED_CONDITIONS) {
            Optional<Map<String, Object>> now = condition(after, type);
            if (now.isEmpty()
                    || isUnderWay(now.get())
                    || summary(condition(before, type)).equals(summary(now))) {
                continue;
            }
            boolean holds = "True".equals(now.get().get("status"));
            if (holds
                    && type.equals(Condition.CERTIFICATES_VALID)
                    && condition(before, type).isEmpty()) {
                continue; // The valid certificates of a new tenant need no Event.
            }
            String reason = String.valueOf(now.get().get("reason"));
            if (reasons.add(reason) && !(holds && readyChanged)) {
                events.add(new StatusEvent(
                        !holds && isWarning(reason),
                        reason,
                        String.valueOf(now.get().get("message"))));
            }
            readyChanged |= type.equals(Condition.READY);
        }
        return events;
    }

    private static boolean isWarning(String reason) {
        return !reason.equals("Deleting") && !reason.equals(HibernationTexts.REASON);
    }

    private static boolean isUnderWay(Map<String, Object> condition) {
        return "Progressing".equals(condition.get("reason"));
    }

    private static String summary(Optional<Map<String, Object>> condition) {
        return condition
                .map(found -> found.get("status") + " " + found.get("reason"))
                .orElse("");
    }

    private static Optional<Map<String, Object>> condition(ClusterObject object, String type) {
        return object.objects("status", "conditions").stream()
                .filter(condition -> type.equals(condition.get("type")))
                .findFirst();
    }
}
