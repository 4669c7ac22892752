package io.hcp.clusterapi;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Supplier;

/** What the provider's requests to both clusters have in common. */
final class Requests {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private Requests() {}

    /** Applies an object server-side, and takes over fields that others have changed. */
    @CanIgnoreReturnValue
    static <T> T apply(Resource<T> resource) {
        return resource.fieldManager(Kinds.PROVIDER).forceConflicts().serverSideApply();
    }

    /** Returns the API server's reason for a failure, or else that of the client. It never has a request's body. */
    static String reason(KubernetesClientException failure) {
        return Optional.ofNullable(failure.getStatus()).map(Status::getMessage).orElseGet(failure::getMessage);
    }

    /** Runs requests in a namespace, and turns a lack of permissions into a remedy. */
    static <T> T permitted(String namespace, String role, Supplier<T> requests) {
        try {
            return requests.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            throw new BlockedException(
                    "Forbidden",
                    reason(e),
                    "bind ClusterRole %s to the provider in namespace %s".formatted(role, namespace));
        }
    }

    @CanIgnoreReturnValue
    static GenericKubernetesResource merge(EditReplacePatchable<GenericKubernetesResource> resource, Fields patch) {
        return resource.patch(PatchContext.of(PatchType.JSON_MERGE), JSON.asJson(patch.values()));
    }
}
