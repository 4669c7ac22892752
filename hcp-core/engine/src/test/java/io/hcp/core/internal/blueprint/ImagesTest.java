package io.hcp.core.internal.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import org.junit.jupiter.api.Test;

class ImagesTest {
    private static final String DIGEST = "sha256:" + "0a".repeat(32);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .controlPlane(plane -> plane.registrySettings(registry -> registry.registry("registry.example.com/mirror")
                    .putImageDigest("kube-proxy:v1.36.3", DIGEST)
                    .putImageDigest("library/haproxy:3.2-alpine", DIGEST)))
            .build();

    @Test
    void name_otherRepositoryAndSuffix_followsTheVersionAndLeavesTheDigestBehind() {
        TenantControlPlane renamed =
                ACME.withControlPlane(plane -> plane.registrySettings(settings -> settings.putImage(
                                "kube-proxy",
                                image -> image.repository("example.com/k8s/proxy")
                                        .tagSuffix("-fips"))
                        .putImageDigest("kube-proxy:v1.36.3-fips", DIGEST)));

        assertThat(Images.kubeProxy(renamed)).isEqualTo("example.com/k8s/proxy:v1.36.3-fips@" + DIGEST);
        assertThat(Images.kubeProxy(renamed.withKubernetesVersion("1.37.2")))
                .isEqualTo("example.com/k8s/proxy:v1.37.2-fips");
    }

    @Test
    void name_otherTag_staysInTheRegistryWithoutTheDigestOfTheUsualOne() {
        TenantControlPlane tagged = ACME.withControlPlane(plane ->
                plane.registrySettings(settings -> settings.putImage("library/haproxy", image -> image.tag("3.2.9"))));

        assertThat(Images.haproxy(tagged)).isEqualTo("registry.example.com/mirror/library/haproxy:3.2.9");
    }

    @Test
    void name_imageWithADigest_hasIt() {
        assertThat(Images.kubeProxy(ACME)).isEqualTo("registry.example.com/mirror/kube-proxy:v1.36.3@" + DIGEST);
        assertThat(Images.haproxy(ACME)).isEqualTo("registry.example.com/mirror/library/haproxy:3.2-alpine@" + DIGEST);
    }

    @Test
    void name_otherVersion_hasItsTagAlone() {
        assertThat(Images.kubeProxy(ACME.withKubernetesVersion("1.36.4")))
                .isEqualTo("registry.example.com/mirror/kube-proxy:v1.36.4");
    }
}
