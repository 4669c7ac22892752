package io.hcp.api.model;

/** What becomes of a pod that cannot meet a topology spread constraint. */
public enum UnsatisfiableAction {
    /** It waits. */
    DO_NOT_SCHEDULE("DoNotSchedule"),
    /** It runs where the skew is smallest. */
    SCHEDULE_ANYWAY("ScheduleAnyway");

    private final String text;

    UnsatisfiableAction(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code DoNotSchedule}. */
    @Override
    public String toString() {
        return text;
    }
}
