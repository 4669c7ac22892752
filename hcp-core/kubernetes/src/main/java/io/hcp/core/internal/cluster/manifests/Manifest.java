package io.hcp.core.internal.cluster.manifests;

/**
 * One object to apply.
 *
 * @param namespace empty if the manifest sets none
 * @param text YAML or JSON, which the API server parses; may contain secrets
 */
record Manifest(String apiVersion, String kind, String namespace, String name, String text) {
    boolean isCrd() {
        return kind.equals("CustomResourceDefinition");
    }

    /** Whether other objects may depend on this object, so that it must be created first. */
    boolean isPrerequisite() {
        return isCrd() || kind.equals("Namespace");
    }

    /** Returns kind, namespace and name, but no content. */
    @Override
    public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
