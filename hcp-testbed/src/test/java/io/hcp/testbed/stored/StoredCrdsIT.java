package io.hcp.testbed.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.UnderApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks on a real API server that objects stored under the first released CRDs are valid under the current CRDs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoredCrdsIT {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final List<String> NAMESPACES = List.of("stored", "anew");

    private final UnderApi under = new UnderApi();
    private final KubernetesClient client = under.client();

    static Stream<ClusterObject> objects() {
        return StoredWorld.open("format-1", StoredWorld.IMAGINED).world().objects().values().stream()
                .filter(object ->
                        object.kind().equals(Kind.TENANT) || object.kind().equals(Kind.DATA_STORE));
    }

    @BeforeAll
    void storeAndInstall() {
        StoredWorld.open("format-1", StoredWorld.IMAGINED)
                .installed()
                .forEach(tree -> client.resource(resource(tree)).create());
        NAMESPACES.forEach(name -> client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create());
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                .until(() -> {
                    objects()
                            .forEach(object ->
                                    client.resource(in("stored", object)).serverSideApply());
                    return true;
                });
        objects().forEach(object -> client.resource(in("stored", object)).updateStatus());
        try (HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(client))) {
            hcp.install();
            assertThat(hcp.planInstall().isEmpty()).isTrue();
        }
    }

    @AfterAll
    void close() {
        under.close();
    }

    private static GenericKubernetesResource resource(Map<String, Object> tree) {
        ClusterObject object = new ClusterObject(Kind.TENANT, tree); // the kind is irrelevant: the object is only read
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion(object.text("apiVersion").orElseThrow());
        resource.setKind(object.text("kind").orElseThrow());
        resource.setMetadata(new ObjectMetaBuilder()
                .withName(object.name())
                .withFinalizers(object.texts("metadata", "finalizers"))
                .withLabels(texts(object, "labels"))
                .withAnnotations(texts(object, "annotations"))
                .build());
        tree.forEach((name, value) -> {
            if (!name.matches("apiVersion|kind|metadata")) {
                resource.setAdditionalProperty(name, value);
            }
        });
        return resource;
    }

    private static Map<String, String> texts(ClusterObject object, String field) {
        Map<String, String> texts = new TreeMap<>();
        object.object("metadata", field).forEach((key, value) -> texts.put(key, value.toString()));
        return texts;
    }

    private static GenericKubernetesResource in(String namespace, ClusterObject object) {
        GenericKubernetesResource resource = resource(object.tree());
        resource.getMetadata().setNamespace(namespace);
        return resource;
    }

    @Test
    void objects_stored_areOfBothKinds() {
        assertThat(objects().map(ClusterObject::kind)).contains(Kind.TENANT, Kind.DATA_STORE);
    }

    @ParameterizedTest
    @MethodSource("objects")
    void storedObject_updatedUnderTheCurrentCrd_isAccepted(ClusterObject object) {
        GenericKubernetesResource stored = client.resource(in("stored", object)).get();
        assertThat(stored.<Object>get("spec")).isEqualTo(object.object("spec"));
        assertThat(stored.<Object>get("status")).isEqualTo(object.object("status"));

        stored.getMetadata().setAnnotations(Map.of("example.com/changed", "yes"));
        client.resource(stored).update();
        client.resource(client.resource(stored).get()).updateStatus();
    }

    /** Simulates restoring a namespace from a backup. */
    @ParameterizedTest
    @MethodSource("objects")
    void storedObject_recreatedUnderTheCurrentCrd_isAccepted(ClusterObject object) {
        GenericKubernetesResource anew = client.resource(in("anew", object)).create();

        assertThat(anew.<Object>get("spec")).isEqualTo(object.object("spec"));
    }
}
