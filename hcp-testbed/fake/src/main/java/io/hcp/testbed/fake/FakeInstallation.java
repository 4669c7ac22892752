package io.hcp.testbed.fake;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.hcp.core.internal.cluster.crd.InstalledObject;
import io.hcp.core.internal.cluster.install.InstallationObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Stores the CRDs and roles that {@code install()} writes. A CRD is established at once. */
final class FakeInstallation implements InstallationObjects {
    private final Map<String, GenericKubernetesResource> objects = new ConcurrentHashMap<>();

    @Override
    public Optional<GenericKubernetesResource> find(InstalledObject desired) {
        return Optional.ofNullable(objects.get(desired.kind() + " " + desired.name()));
    }

    @Override
    public boolean isServed(InstalledObject desired) {
        return true;
    }

    @Override
    public String version() {
        return "v1.36.3";
    }

    @Override
    public GenericKubernetesResource create(GenericKubernetesResource object) {
        if (object.getKind().equals("CustomResourceDefinition")) {
            object.setAdditionalProperty(
                    "status", Map.of("conditions", List.of(Map.of("type", "Established", "status", "True"))));
        }
        objects.put(object.getKind() + " " + object.getMetadata().getName(), object);
        return object;
    }

    @Override
    public GenericKubernetesResource replace(GenericKubernetesResource object) {
        return create(object);
    }
}
