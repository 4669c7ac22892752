package io.hcp.core.internal.cluster.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.ExternalTrafficPolicy;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.fixture.Goldens;
import io.hcp.core.internal.spec.ClusterDefaults;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PerformanceProfilesTest {

    private static List<Container> containers(Consumer<ControlPlaneProfile.Builder> change) {
        return RenderGoldenTest.containers(
                        ClusterTenants.objects(ClusterTenants.plain("1.36.3").withControlPlane(change)))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"STANDARD", "LARGE"})
    void containers_areTheReviewedOnes(PerformanceProfile profile) {
        Goldens.assertMatches(
                PerformanceProfilesTest.class,
                "profile-" + profile,
                Serialization.asYaml(containers(plane -> plane.performanceProfile(profile))));
    }

    @Test
    void compact_chosenForAStoredTenant_changesNothing() {
        assertThat(containers(plane -> plane.performanceProfile(PerformanceProfile.COMPACT)))
                .isEqualTo(containers(plane -> {}));
    }

    @Test
    void defaultProfile_isGivenOnlyToNewTenants() {
        TenantControlPlane old = ClusterTenants.plain("1.36.3");

        assertThat(ClusterDefaults.resolve(old, Optional.empty()).controlPlane().performanceProfile())
                .contains(PerformanceProfile.STANDARD);
        assertThat(ClusterDefaults.resolve(old, Optional.of(old)).controlPlane().performanceProfile())
                .isEmpty();
    }

    @Test
    void large_appliedAgain_keepsItsResources() {
        TenantControlPlane large = TenantControlPlane.builder()
                .name("acme")
                .kubernetesVersion("1.36.3")
                .controlPlane(plane -> plane.performanceProfile(PerformanceProfile.LARGE)
                        .apiServer(api -> api.resources(given -> given.requests(amounts -> amounts.memory("1Gi")))))
                .build();
        TenantControlPlane stored = ClusterDefaults.resolve(large, Optional.empty());

        assertThat(ClusterDefaults.resolve(large, Optional.of(stored))).isEqualTo(stored);
    }

    @Test
    void env_overridesTheProfile_andIsNotExpanded() {
        Container server = containers(plane ->
                        plane.apiServer(api -> api.putEnv("GOGC", "200").putEnv("A", "$(GOGC)")))
                .get(0);

        assertThat(server.getEnv())
                .extracting(variable -> variable.getName() + "=" + variable.getValue())
                .contains("GOGC=200", "A=$$(GOGC)")
                .doesNotContain("GOGC=20");
    }

    @Test
    void kms_isLeftOutOfReadiness_butNotOfStartup() {
        Container server = containers(plane -> plane.kmsPlugin(
                        plugin -> plugin.image("example.com/kms:1").socket("/dev/shm/kms.sock")))
                .get(0);

        assertThat(server.getReadinessProbe().getHttpGet().getPath())
                .isEqualTo("/readyz?exclude=etcd&exclude=kms-providers");
        assertThat(server.getStartupProbe().getHttpGet().getPath()).isEqualTo("/readyz");
    }

    @Test
    void externalTrafficPolicy_isSetOnTheService() {
        TenantControlPlane tenant = ClusterTenants.plain("1.36.3")
                .withNetworkProfile(network -> network.externalTrafficPolicy(ExternalTrafficPolicy.LOCAL));

        assertThat(ClusterTenants.objects(tenant)
                        .services()
                        .api(tenant)
                        .getSpec()
                        .getExternalTrafficPolicy())
                .isEqualTo("Local");
    }
}
