package io.hcp.core.internal.usage;

/**
 * A version of a resource that was requested from an API server, and that a later minor does not serve.
 *
 * @param apiVersion for example {@code storage.k8s.io/v1beta1}
 * @param resource for example {@code volumeattributesclasses}
 * @param removedIn the minor, for example 37
 */
public record DeprecatedApi(String apiVersion, String resource, int removedIn) {
    /** {@return the path of the resource's collection} */
    public String path() {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion + "/" + resource;
    }
}
