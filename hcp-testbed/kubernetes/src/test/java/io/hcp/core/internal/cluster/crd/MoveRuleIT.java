package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.cluster.fabric.FabricInstallationObjects;
import io.hcp.core.internal.cluster.install.Installer;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.cluster.UnderApi;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The CRD's rule for {@code dataStore} on a real API server. A dash stands for an unset field. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MoveRuleIT {
    private final KubernetesClient client = UnderApi.shared().client();

    @BeforeAll
    void install() {
        new Installer(new FabricInstallationObjects(client), Time.system()).install();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            nullValues = "-",
            value = {
                // case, name, moveFrom, status, new name, new moveFrom, accepted
                "stray edit, a, -, -, b, -, false",
                "stray removal, a, -, -, -, -, false",
                "stray addition, -, -, -, a, -, false",
                "request, a, -, -, b, a, true",
                "request to leave its etcd, -, -, -, a, DedicatedEtcd, true",
                "request for its own etcd, a, -, -, -, a, true",
                "wrong source, a, -, -, b, c, false",
                "source without a target, a, -, -, a, c, false",
                "other target, b, a, -, c, a, true",
                "cancellation, b, a, -, a, -, true",
                "cancellation during the copy, b, a, a, a, -, true",
                "confirmation before the start, b, a, -, b, -, false",
                "confirmation during the copy, b, a, a, b, -, false",
                "confirmation, b, a, b, b, -, true",
                "confirmation without its etcd, b, DedicatedEtcd, b, b, -, true",
                "revert in Git after the switch, b, a, b, a, -, false",
                "second move with the old source, b, a, b, c, a, false",
                "move back, b, a, b, a, b, true",
                "Git after an older copy, a, -, b, b, a, true",
                "unchanged, b, a, b, b, a, true",
                "refused at its creation, b, a, Blocked, b, -, true"
            })
    void update_ofTheDatastore_mustNameWhereTheDataIs(
            String title,
            @Nullable String name,
            @Nullable String source,
            @Nullable String status,
            @Nullable String newName,
            @Nullable String newSource,
            boolean accepted) {
        GenericKubernetesResource tenant = new GenericKubernetesResource();
        tenant.setApiVersion("hcp.io/v1alpha1");
        tenant.setKind("TenantControlPlane");
        tenant.setMetadata(new ObjectMetaBuilder()
                .withGenerateName("move-")
                .withNamespace("default")
                .build());
        tenant.setAdditionalProperty("spec", spec(name, source));
        GenericKubernetesResource stored = client.resource(tenant).create();
        if (status != null) {
            stored.setAdditionalProperty("status", Map.of(status.equals("Blocked") ? "phase" : "dataStore", status));
            stored = client.resource(stored).updateStatus();
        }
        stored.setAdditionalProperty("spec", spec(newName, newSource));
        Resource<GenericKubernetesResource> changed = client.resource(stored);

        try {
            if (accepted) {
                assertThatCode(changed::update).as(title).doesNotThrowAnyException();
            } else {
                assertThatThrownBy(changed::update)
                        .as(title)
                        .hasMessageContaining("dataStore.name is immutable unless");
            }
        } finally {
            changed.delete();
        }
    }

    private static Map<String, Object> spec(@Nullable String name, @Nullable String source) {
        Map<String, Object> store = new TreeMap<>();
        Optional.ofNullable(name).ifPresent(value -> store.put("name", value));
        Optional.ofNullable(source).ifPresent(value -> store.put("moveFrom", value));
        if (name == null || DataStoreProfile.DEDICATED_ETCD.equals(source)) {
            store.put("etcd", Map.of("members", 3, "storage", Map.of("size", "8Gi")));
        }
        return Map.of("kubernetes", Map.of("version", "1.36.3"), "dataStore", store);
    }
}
