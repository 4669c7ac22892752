package io.hcp.cli;

/** A tenant or a datastore that an argument names. As with kubectl, {@code datastore/NAME} selects the kind. */
record Subject(boolean isDataStore, String name) {
    static final String LABEL = "NAME";
    static final String DESCRIPTION = "Name of a tenant, or datastore/NAME.";
    private static final String PREFIX = "datastore/";

    static Subject parse(String argument) {
        return argument.startsWith(PREFIX)
                ? new Subject(true, argument.substring(PREFIX.length()))
                : new Subject(false, argument);
    }

    /** Returns the kind and the name for a sentence: {@code tenant "acme"}. */
    @Override
    public String toString() {
        return (isDataStore ? "datastore" : "tenant") + " \"" + name + "\"";
    }
}
