package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.EncryptedResource;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.progress.StepActivity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Re-encrypts a tenant's objects by sending an empty patch for each. The API server rewrites an unchanged object only
 * if it is encrypted with a key other than the current write key.
 */
public record ReEncryption(TenantConnection api) {

    /** How many objects were checked, and how many of them the API server stored again. */
    public record Result(int objects, int rewritten) {}

    private record Listed(String path, String resourceVersion) {}

    /** A resource name, and the path prefix of its API group and version. */
    private record Served(String prefix, String name) {
        String path(Map<?, ?> object) {
            String namespace = Models.text(object, "metadata", "namespace");
            String encoded = URLEncoder.encode(Models.text(object, "metadata", "name"), StandardCharsets.UTF_8)
                    .replace("+", "%20");
            return prefix + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/" + name + "/" + encoded;
        }
    }

    /**
     * Rewrites all objects of these resources.
     *
     * @param resources resource names as in an EncryptionConfiguration
     *
     * @throws HcpException with kind {@code BLOCKED} if the tenant rejects some objects, after all others are rewritten
     */
    public Result run(List<String> resources) {
        int count = 0;
        int rewritten = 0;
        List<EncryptedResource> desired =
                resources.stream().map(EncryptedResource::of).toList();
        List<String> custom = api.listMetadata(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd -> Models.text(crd, "metadata", "name"));
        Map<EncryptedResource, Served> served = served(desired);
        List<String> refused = custom.stream()
                .filter(name -> desired.stream().anyMatch(one -> one.covers(EncryptedResource.of(name))))
                .filter(name -> !served.containsKey(EncryptedResource.of(name)))
                .map(name -> "objects of CustomResourceDefinition " + name + ", which has no served version")
                .collect(Collectors.toCollection(ArrayList::new));
        for (Served resource : served.values()) {
            // List all names before patching any object, because the list's continue token expires within minutes.
            for (Listed listed : api.listMetadata(
                    resource.prefix() + "/" + resource.name(),
                    object -> new Listed(resource.path(object), resourceVersion(object)))) {
                String path = listed.path();
                StepActivity.show(count++ + " objects checked; now processing " + resource.name());
                HttpAnswer answer = api.merge(path, Map.of());
                // A 404 does not prove that the object is gone. Admission also returns 404 if the object's namespace is
                // missing.
                if (!answer.isSuccess() && api.get(path).isPresent()) {
                    refused.add(path + ": " + answer.problem());
                } else if (answer.isSuccess()
                        && !resourceVersion(Models.read(answer.text())).equals(listed.resourceVersion())) {
                    rewritten++;
                }
            }
        }
        if (!refused.isEmpty()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the old encryption keys are kept because %d objects could not be rewritten: %s"
                            .formatted(refused.size(), ShortList.ofClauses(refused, ShortList.FEW)),
                    "correct or delete these objects, or the webhook or policy that rejects them; then reconcile the tenant");
        }
        return new Result(count, rewritten);
    }

    private static String resourceVersion(Map<?, ?> object) {
        return Models.text(object, "metadata", "resourceVersion");
    }

    /**
     * Returns each matching resource once, in any served version. Skips aggregated API servers, which have their own
     * storage.
     */
    private Map<EncryptedResource, Served> served(List<EncryptedResource> desired) {
        Map<EncryptedResource, Served> found = new LinkedHashMap<>();
        List<Map<?, ?>> services = new ArrayList<>();
        // Add apiregistration.k8s.io by hand, because no APIService object exists for that group.
        services.add(Map.of("spec", Map.of("group", "apiregistration.k8s.io", "version", "v1")));
        services.addAll(api.<Map<?, ?>>list("/apis/apiregistration.k8s.io/v1/apiservices", item -> item));
        for (Map<?, ?> service : services) {
            String group = Models.text(service, "spec", "group");
            boolean isDesired = desired.stream()
                    .anyMatch(one -> one.group().equals(group) || one.group().equals("*"));
            // Skip the group events.k8s.io, because it serves the same Events as the core group.
            if (isDesired
                    && !group.equals("events.k8s.io")
                    && Models.text(service, "spec", "service", "name").isEmpty()) {
                String prefix =
                        (group.isEmpty() ? "/api/" : "/apis/" + group + "/") + Models.text(service, "spec", "version");
                stored(prefix).stream()
                        .map(name -> new EncryptedResource(name, group))
                        .filter(resource -> desired.stream().anyMatch(one -> one.covers(resource)))
                        .forEach(resource -> found.putIfAbsent(resource, new Served(prefix, resource.resource())));
            }
        }
        return found;
    }

    private List<String> stored(String prefix) {
        return Models.maps(api.get(prefix).orElse(Map.of()), "resources").stream()
                .filter(resource ->
                        resource.get("verbs") instanceof List<?> verbs && verbs.containsAll(List.of("list", "patch")))
                .map(resource -> Models.text(resource, "name"))
                .toList();
    }
}
