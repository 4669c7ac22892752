package io.hcp.api.model;

/** How a label is compared with the values of a requirement. */
public enum SelectorOperator {
    /** It has one of the values. */
    IN("In"),
    /** It is absent, or has none of the values. */
    NOT_IN("NotIn"),
    /** It is present. */
    EXISTS("Exists"),
    /** It is absent. */
    DOES_NOT_EXIST("DoesNotExist"),
    /** It is a greater number; only for nodes. */
    GT("Gt"),
    /** It is a smaller number; only for nodes. */
    LT("Lt");

    private final String text;

    SelectorOperator(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code In}. */
    @Override
    public String toString() {
        return text;
    }
}
