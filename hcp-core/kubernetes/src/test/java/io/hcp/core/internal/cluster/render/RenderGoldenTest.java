package io.hcp.core.internal.cluster.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hcp.api.model.Component;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.fixture.Goldens;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.catalog.Release;
import io.hcp.pki.Authority;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenderGoldenTest {
    /** Covers render revisions 1 to 3, which existing tenants may still use. */
    @ParameterizedTest
    @CsvSource({"plain, 1", "rich, 1", "plain, 2", "rich, 2", "plain, 3", "rich, 3"})
    void workloads_tenantOfOlderRules_areTheReviewedOnes(String kind, int revision) {
        Goldens.assertMatches(RenderGoldenTest.class, kind, workloads(tenant(kind, "1.36.3"), revision));
    }

    @ParameterizedTest
    @CsvSource({"plain, 4", "rich, 4", "plain, 5", "rich, 5", "plain, 6", "plain, 7", "rich, 7", "rich, 8"})
    void workloads_tenant_areTheReviewedOnes(String kind, int revision) {
        Goldens.assertMatches(
                RenderGoldenTest.class,
                "revision-" + revision + "-" + kind,
                workloads(tenant(kind, "1.36.3"), revision));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 5, 6, 8, 9, 11})
    void replicas_tenantWithSidecars_areTheReviewedOnes(int revision) {
        Goldens.assertMatches(
                RenderGoldenTest.class,
                "revision-" + revision + "-sidecars",
                Serialization.asYaml(
                        ClusterTenants.withSidecars(revision).controlPlane().deployment()));
    }

    @ParameterizedTest
    @CsvSource({"plain, 1.34.0", "plain, 1.35.0", "plain, 1.37.0", "rich, 1.34.0", "rich, 1.35.0", "rich, 1.37.0"})
    void programs_otherMinors_areTheReviewedOnes(String kind, String version) {
        TenantObjects objects = ClusterTenants.objects(tenant(kind, version), 2);

        Goldens.assertMatches(
                RenderGoldenTest.class,
                kind + "-programs-" + version,
                containers(objects)
                        .map(container -> container.getImage() + "\n  " + String.join("\n  ", container.getArgs()))
                        .collect(Collectors.joining("\n")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NODE_PORT", "CLUSTER_IP"})
    void service_otherExposures_areTheReviewedOnes(ExposureType exposure) {
        TenantControlPlane tenant = ClusterTenants.plain("1.36.3")
                .withNetworkProfile(
                        n -> n.exposure(exposure).address("192.0.2.7").port(30443));

        Goldens.assertMatches(
                RenderGoldenTest.class,
                "service-" + exposure,
                Serialization.asYaml(ClusterTenants.objects(tenant).services().api(tenant)));
    }

    /** Compares the names, types and keys of the Secrets, but not their values. */
    @ParameterizedTest
    @ValueSource(strings = {"plain", "rich"})
    void secrets_tenant_haveTheReviewedKeys(String kind) {
        Goldens.assertMatches(
                RenderGoldenTest.class,
                kind + "-secrets",
                secrets(ClusterTenants.objects(tenant(kind, "1.36.3"))).stream()
                        .map(RenderGoldenTest::shown)
                        .collect(Collectors.joining("\n")));
    }

    @Test
    void sharing_tenant_hasTheReviewedPodsAndFiles() {
        TenantObjects objects = ClusterTenants.objects(ClusterTenants.sharing("1.36.3"), 4);

        Goldens.assertMatches(
                RenderGoldenTest.class,
                "sharing",
                Serialization.asYaml(objects.controlPlane().deployment())
                        + shown(objects.secrets()
                                .files(objects.blueprint().of(Component.KUBE_APISERVER), path -> path, key -> key)));
    }

    @Test
    void workloads_renderedTwice_areTheSameText() {
        for (String kind : List.of("plain", "rich")) {
            assertThat(workloads(tenant(kind, "1.36.3"), 3)).isEqualTo(workloads(tenant(kind, "1.36.3"), 3));
        }
    }

    private static TenantControlPlane tenant(String kind, String version) {
        return Objects.requireNonNull(ClusterTenants.both(version).get(kind));
    }

    private static String workloads(TenantControlPlane tenant, int revision) {
        TenantObjects objects = ClusterTenants.objects(tenant, revision);
        return Stream.of(
                        objects.controlPlane().serviceAccount(),
                        objects.services().api(tenant),
                        objects.services().etcd(),
                        objects.etcd().budget(),
                        objects.etcd().statefulSet(),
                        objects.controlPlane().budget(),
                        objects.controlPlane().deployment())
                .map(Serialization::asYaml)
                .collect(Collectors.joining());
    }

    static Stream<Container> containers(TenantObjects objects) {
        return Stream.of(
                        objects.controlPlane().deployment().getSpec().getTemplate(),
                        objects.etcd().statefulSet().getSpec().getTemplate())
                .flatMap(template -> template.getSpec().getContainers().stream());
    }

    private static List<Secret> secrets(TenantObjects objects) {
        SecretObjects render = objects.secrets();
        TenantNames names = objects.metadata().names();
        List<Secret> secrets = new ArrayList<>();
        for (Authority authority : Authority.values()) {
            secrets.add(render.authority(names.authority(authority), "certificate", "key"));
        }
        secrets.add(render.authority(names.serviceAccountKey(), "public", "key"));
        secrets.add(render.encryptionKey("secretbox-1", "key"));
        for (Component component : Release.COMPONENTS) {
            ComponentBlueprint rendered = objects.blueprint().of(component);
            secrets.add(
                    component == Component.ETCD
                            ? render.memberFiles(rendered, 0, path -> path)
                            : render.files(rendered, path -> path, key -> key));
        }
        secrets.add(render.kubeconfig("kubeconfig"));
        return secrets;
    }

    private static String shown(Secret secret) {
        return String.join(
                " ",
                secret.getMetadata().getName(),
                secret.getType(),
                Boolean.TRUE.equals(secret.getImmutable()) ? "immutable" : "",
                ((HasMetadata) secret).getMetadata().getOwnerReferences().isEmpty() ? "kept" : "owned",
                "\n  " + String.join("\n  ", secret.getData().keySet()));
    }
}
