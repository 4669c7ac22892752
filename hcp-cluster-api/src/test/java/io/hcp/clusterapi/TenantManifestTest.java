package io.hcp.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TenantManifestTest {
    private static final ClusterView CLUSTER =
            Samples.cluster("{clusterNetwork: {pods: {cidrBlocks: [10.1.0.0/16]}, serviceDomain: shop.local}}");

    private static GenericKubernetesResource render(String controlPlane, Optional<TenantView> existing) {
        return new TenantManifest(Samples.controlPlane(controlPlane), CLUSTER, existing).render();
    }

    @Test
    void render_newTenant_mergesTheContractsFieldsAndHasNoOwner() {
        GenericKubernetesResource tenant = render(
                "spec: {version: v1.36.3, replicas: 3, tenant: {kubernetes: {featureGates: {A: true}}}}",
                Optional.empty());

        assertThat(Fields.of(tenant).object("spec").values())
                .isEqualTo(Map.of(
                        "kubernetes", Map.of("version", "1.36.3", "featureGates", Map.of("A", true)),
                        "controlPlane", Map.of("replicas", 3),
                        "networkProfile", Map.of("podCidrs", List.of("10.1.0.0/16"), "clusterDomain", "shop.local")));
        assertThat(tenant.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(tenant.getMetadata().getAnnotations()).containsEntry(ControlPlaneView.CLAIM, "first");
    }

    @Test
    void render_existingTenant_keepsItsNetworkAndNamesItsUid() {
        GenericKubernetesResource tenant = render(
                "spec: {version: v1.36.3}",
                Optional.of(Samples.tenant("spec: {networkProfile: {podCidrs: [10.9.0.0/16]}}")));

        assertThat(Fields.of(tenant).object("spec.networkProfile").values())
                .isEqualTo(Map.of("podCidrs", List.of("10.9.0.0/16")));
        assertThat(tenant.getMetadata().getUid()).isEqualTo("second");
    }

    @Test
    void render_networksThatDiffer_isRefused() {
        assertThatThrownBy(() -> render(
                        "spec: {version: v1.36.3, tenant: {networkProfile: {clusterDomain: other.local}}}",
                        Optional.empty()))
                .hasMessageContaining(
                        "clusterDomain is other.local, but spec.clusterNetwork.serviceDomain of the Cluster is shop.local");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{hostname: other.example}", "{hostname: api.example, port: 443}"})
    void render_anotherEndpoint_isRefused(String network) {
        Optional<TenantView> existing = Optional.of(Samples.tenant("spec: {networkProfile: {hostname: api.example}}"));

        assertThatThrownBy(() -> render(
                        "spec: {version: v1.36.3, controlPlaneEndpoint: {host: api.example, port: 6443}, tenant: {networkProfile: %s}}"
                                .formatted(network),
                        existing))
                .hasMessageContaining("would change the endpoint api.example:6443");
    }

    /** The first case pins the hash: with another one, existing Clusters would lose their tenants. */
    @ParameterizedTest
    @CsvSource({
        "shop, shop-9b4be56421",
        "7.eleven, c7-eleven-.{10}",
        "shop--etcd, shop-etcd-.{10}",
        "a-name-that-is-much-too-long-for-a-tenant-of-hcp, a-name-that-is-much-too-long-.{10}"
    })
    void name_ofAnyCluster_isValidForATenant(String cluster, String pattern) {
        assertThat(TenantManifest.name("team", cluster))
                .matches(pattern)
                .hasSizeLessThanOrEqualTo(40)
                .isNotEqualTo(TenantManifest.name("other", cluster));
    }

    @Test
    void render_tenantHasLeftTheDataStore_doesNotMoveItBack() {
        GenericKubernetesResource tenant = render(
                "spec: {version: v1.36.3, tenant: {dataStore: {name: old}}}",
                Optional.of(Samples.tenant("spec: {dataStore: {name: new, moveFrom: old}}")));

        assertThat(Fields.of(tenant).text("spec.dataStore.name")).contains("new");
    }
}
