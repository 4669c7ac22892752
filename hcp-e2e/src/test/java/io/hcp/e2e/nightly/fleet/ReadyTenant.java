package io.hcp.e2e.nightly.fleet;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The objects of one tenant as prepared JSON, for the plain clients to send.
 *
 * @param own the TenantControlPlane
 * @param objects the other objects, in order of creation
 */
record ReadyTenant(PlainRequests api, String name, String own, List<Part> objects) {
    static final String OWN = "hcp.io/v1alpha1 TenantControlPlane";

    /** A placeholder for the UID of the TenantControlPlane in owner references. */
    private static final String OWNER = "uid-of-the-owner";

    /** One object. {@code applied} means that the library wrote it with server-side apply. */
    record Part(String kind, String name, boolean applied, String json) {}

    /** Reads what {@link FleetObjects#save} has written. */
    static List<ReadyTenant> read(KubernetesClient client, Spread spread, Path file) throws IOException {
        KubernetesSerialization json = client.getKubernetesSerialization();
        Map<String, List<Part>> tenants = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            GenericKubernetesResource object = json.unmarshal(line, GenericKubernetesResource.class);
            object.getMetadata().getOwnerReferences().forEach(owner -> owner.setUid(OWNER));
            tenants.computeIfAbsent(FleetObjects.tenant(object), any -> new ArrayList<>())
                    .add(new Part(
                            object.getApiVersion() + " " + object.getKind(),
                            object.getMetadata().getName(),
                            FleetObjects.isApplied(object),
                            json.asJson(object)));
        }
        List<ReadyTenant> ready = new ArrayList<>();
        tenants.forEach((name, parts) -> ready.add(new ReadyTenant(
                new PlainRequests(client, spread.namespace(name)),
                name,
                parts.get(0).json(),
                parts.subList(1, parts.size()))));
        return ready;
    }

    /** Creates the TenantControlPlane and then the other objects. Returns the stored TenantControlPlane. */
    GenericKubernetesResource write() {
        GenericKubernetesResource stored = api.parse(api.create(OWN, own));
        for (Part part : objects) {
            String body = part.json().replace(OWNER, stored.getMetadata().getUid());
            var _ = part.applied() ? api.apply(part.kind(), part.name(), body) : api.create(part.kind(), body);
        }
        return stored;
    }

    String label() {
        return FleetObjects.TENANT + "=" + name;
    }
}
