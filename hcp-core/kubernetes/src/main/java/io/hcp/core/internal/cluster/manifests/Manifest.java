package io.hcp.core.internal.cluster.manifests;

/**
 * One object to apply.
 *
 * @param apiVersion its API
 * @param kind its kind
 * @param namespace empty if it names none
 * @param name its name
 * @param text YAML or JSON, which the API server parses; may be a secret
 */
record Manifest(String apiVersion, String kind, String namespace, String name, String text) {
    boolean isDefinition() {
        return kind.equals("CustomResourceDefinition");
    }

    /** Whether other objects can need it before they can be created. */
    boolean isPrerequisite() {
        return isDefinition() || kind.equals("Namespace");
    }

    /** Returns kind, namespace and name, and nothing of the content. */
    @Override
    public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
