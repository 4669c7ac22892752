package io.hcp.core.internal.cluster.gateway;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.yaml.JsonText;
import java.util.Map;
import java.util.Optional;

/** Requests to the API server of one tenant, as its first administrator. */
public interface TenantConnection {
    /**
     * Sends a request.
     *
     * @param method the HTTP method; {@code PATCH} is a server-side apply
     * @param path with its query
     * @param body JSON, or YAML for {@code PATCH}; empty for none
     * @return the answer, whatever its status
     * @throws HcpException with kind {@code TENANT_API} if there is no answer
     */
    HttpAnswer send(String method, String path, String body);

    /** {@return the object or list at a path; empty if there is none} */
    default Optional<Map<String, Object>> get(String path) {
        HttpAnswer answer = send("GET", path, "");
        return answer.isNotFound() ? Optional.empty() : Optional.of(require(answer, "GET " + path));
    }

    /** {@return an object as it is stored after creating it in a collection} */
    @CanIgnoreReturnValue
    default Map<String, Object> create(String collection, Map<String, ?> object) {
        return require(send("POST", collection, JsonText.write(object)), "POST " + collection);
    }

    /** Creates or updates the object at a path. */
    default void apply(String path, Map<String, ?> object) {
        String query = "?force=true&fieldManager=" + ClusterObjects.FIELD_MANAGER;
        require(send("PATCH", path + query, JsonText.write(object)), "PATCH " + path);
    }

    /** Deletes the object at a path, if there is one. */
    default void delete(String path) {
        HttpAnswer answer = send("DELETE", path, "");
        if (!answer.isNotFound()) {
            require(answer, "DELETE " + path);
        }
    }

    @CanIgnoreReturnValue
    private static Map<String, Object> require(HttpAnswer answer, String request) {
        if (!answer.isSuccess()) {
            throw new HcpException(
                    ErrorKind.TENANT_API,
                    request + " failed in the tenant: " + answer.problem(),
                    "look at the tenant's admission policies and webhooks, and at the log of kube-apiserver");
        }
        return Models.read(answer.text());
    }
}
