package io.hcp.clusterapi;

/** A condition, without the time and the generation that are added when it is written. */
record StatusCondition(String type, String status, String reason, String message) {
    static StatusCondition read(Fields stored) {
        return new StatusCondition(
                stored.text("type").orElse(""),
                stored.text("status").orElse("Unknown"),
                stored.text("reason").orElse("Unknown"),
                stored.text("message").orElse(""));
    }

    /** Returns a condition whose reason follows the convention of Cluster API: {@code Paused} or {@code NotPaused}. */
    static StatusCondition of(String type, boolean isTrue) {
        return new StatusCondition(type, isTrue ? "True" : "False", isTrue ? type : "Not" + type, "");
    }

    boolean isTrue() {
        return status.equals("True");
    }

    StatusCondition as(String otherType) {
        return new StatusCondition(otherType, status, reason, message);
    }

    StatusCondition withMessage(String text) {
        return new StatusCondition(type, status, reason, text);
    }
}
