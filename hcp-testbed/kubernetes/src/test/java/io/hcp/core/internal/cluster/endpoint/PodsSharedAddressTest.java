package io.hcp.core.internal.cluster.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSummary;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotKey;
import io.hcp.core.Snapshots;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.testbed.cluster.MaintainedPods;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodsSharedAddressTest extends MaintainedPods {
    private final HostedControlPlanes hcp = new Instance().hcp;

    private static TenantControlPlane sharing(String name) {
        return tenant(name)
                .withNetworkProfile(n -> n.address("192.0.2.50").sharesAddress(true))
                .withAddons(a -> a.konnectivity(true));
    }

    private static TenantControlPlane routed(String name) {
        return tenant(name)
                .withNetworkProfile(n -> n.hostname(name + ".k8s.example")
                        .gateway(g -> g.name("shared").namespace("gateways")))
                .withAddons(a -> a.konnectivity(true));
    }

    private ControlPlane apply(TenantControlPlane spec) {
        ControlPlane tenant = hcp.apply(spec).awaitReady(LIMIT);
        assertThat(hcp.plan(spec).steps()).isEmpty();
        assertThat(hcp.plan(spec.name()).steps()).isEmpty();
        return tenant;
    }

    private List<String> routes() {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.TLS_ROUTE))
                .map(route -> route.texts("spec", "hostnames").get(0))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sharesAddress_twoTenants_getTheirNodePortsAsPorts(boolean sharesService) {
        List<URI> endpoints = Stream.of("acme", "globe")
                .map(name -> apply(sharing(name).withAddons(a -> a.konnectivitySharesService(sharesService)))
                        .endpoint())
                .toList();

        List<ClusterObject> ports = world.objects().values().stream()
                .filter(object -> object.text("spec", "loadBalancerIP").equals(Optional.of("192.0.2.50")))
                .flatMap(service -> service.parts("spec", "ports").stream())
                .toList();
        assertThat(ports).hasSize(4).allMatch(port -> port.number("port") == port.number("nodePort"));
        assertThat(ports).extracting(port -> port.number("port")).doesNotHaveDuplicates();
        assertThat(endpoints)
                .extracting(URI::toString)
                .containsExactly("https://192.0.2.50:30500", "https://192.0.2.50:30502");
    }

    @Test
    void sharesAddress_fromGit_keepsThePortsOutOfTheSpecAndAcrossALostService() {
        maintained();
        ClusterObject written = description("acme")
                .with(Map.of("address", "192.0.2.50", "sharesAddress", true), "spec", "networkProfile");
        world.applyAsOther(written);
        pass(Duration.ofSeconds(20));
        world.destroy("Service acme");
        pass(Duration.ofSeconds(20));

        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(object("TenantControlPlane acme").orElseThrow().object("spec"))
                .isEqualTo(written.object("spec"));
        assertThat(new ServiceView(object("Service acme").orElseThrow()).port("https"))
                .contains(new Port(30_500));
    }

    @Test
    @Tag("remedy")
    void port_takenAtTheAddressOrAsANodePort_isRefusedInThePlan() {
        apply(tenant("first").withNetworkProfile(n -> n.address("192.0.2.50")));
        apply(tenant("elsewhere")
                .withNetworkProfile(
                        n -> n.address("192.0.2.60").sharesAddress(true).port(31_000)));

        assertThatThrownBy(() -> hcp.plan(ACME.withNetworkProfile(n -> n.address("192.0.2.50"))))
                .hasMessageContainingAll("PortTaken", "Service first already uses this port");
        assertThatThrownBy(() -> hcp.plan(sharing("acme").withNetworkProfile(n -> n.port(31_000))))
                .hasMessageContainingAll("PortTaken", "another Service of the under cluster");
        apply(sharing("acme"));
    }

    @Test
    void gateway_newTenant_getsThreeRoutesAndNoLoadBalancer() {
        ControlPlane tenant = apply(routed("acme"));

        assertThat(tenant.endpoint()).hasToString("https://acme.k8s.example:443");
        assertThat(routes()).containsExactly("acme.k8s.example", "acme--pods.k8s.example", "acme--tunnel.k8s.example");
        assertThat(Stream.of("acme", "acme-tunnel"))
                .allMatch(name -> new ServiceView(object("Service " + name).orElseThrow())
                        .type()
                        .equals(Optional.of(ExposureType.CLUSTER_IP)));
        assertThat(ObjectRenderer.addons(
                                TenantRecord.of(hcp.get("acme").orElseThrow().spec(), Ports.UNASSIGNED))
                        .objects(Optional.empty()))
                .extracting(TenantObject::json)
                .anyMatch(json -> json.contains("ssl verify none sni str(acme--pods.k8s.example)"))
                .filteredOn(json -> json.contains("acme--tunnel.k8s.example"))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("\"acme.k8s.example\"")
                .doesNotContain("acme--pods");

        hcp.delete("acme").await(LIMIT);
        assertThat(routes()).isEmpty();
    }

    @Test
    void gateway_addedToATenantAndRemovedAgain_leavesNoRoute() {
        apply(ACME);
        TenantControlPlane behind = routed("acme");
        assertThat(hcp.plan(behind).toString()).contains("lose access");

        apply(behind);
        apply(behind.withAddons(a -> a.konnectivity(false)));
        assertThat(routes()).hasSize(2);

        apply(ACME.withNetworkProfile(
                n -> n.exposure(ExposureType.LOAD_BALANCER).hostname("acme.k8s.example")));
        assertThat(routes()).isEmpty();
    }

    @Test
    void gateway_addedWithKubectlInPlaceOfTheAddress_routesTheTenant() {
        apply(ACME);
        maintained();
        ClusterObject edited = object("TenantControlPlane acme")
                .orElseThrow()
                .with(null, "spec", "networkProfile", "address")
                .with("ClusterIP", "spec", "networkProfile", "exposure")
                .with("acme.k8s.example", "spec", "networkProfile", "hostname")
                .with(Map.of("name", "shared", "namespace", "gateways"), "spec", "networkProfile", "gateway");

        replaceAsUser(edited);
        pass(Duration.ofMinutes(1));

        assertThat(hcp.get("acme").orElseThrow().endpoint()).hasToString("https://acme.k8s.example:443");
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    @Test
    void route_deleted_isCreatedAgain() {
        apply(routed("acme"));
        maintained();
        rest(Duration.ofMinutes(2));

        world.destroy("TLSRoute acme.pods");
        pass(Duration.ofSeconds(20));

        assertThat(routes()).hasSize(3);
    }

    @Test
    @Tag("remedy")
    void gateway_thatDoesNotAcceptTheRoutes_keepsTheTenantUnready() {
        TenantControlPlane wrong = routed("acme").withNetworkProfile(n -> n.gateway(g -> g.name("missing")));

        assertThatThrownBy(() -> hcp.apply(wrong).awaitReady(LIMIT))
                .hasMessageContaining("Gateway missing has not accepted TLSRoute acme");
        assertThat(hcp.summaries("")).noneMatch(TenantSummary::ready);
        assertThat(hcp.get("acme").orElseThrow().status().ready()).isFalse();
        assertThat(hcp.plan("acme").steps()).extracting(PlanStep::id).contains("await routes");

        apply(routed("acme"));
    }

    @Test
    @Tag("remedy")
    void hostname_ofAnotherTenant_isRefusedInThePlan() {
        apply(routed("acme"));

        assertThatThrownBy(() -> hcp.plan(routed("acme").withName("globe"))).hasMessageContaining("HostnameTaken");
        apply(routed("globe"));
    }

    @Test
    void hostname_ofAHibernatedTenant_staysItsOwn() {
        apply(routed("acme"));
        hcp.hibernate("acme").operation().orElseThrow().await(LIMIT);

        assertThatThrownBy(() -> hcp.plan(routed("acme").withName("globe"))).hasMessageContaining("HostnameTaken");
        assertThat(hcp.wake("acme").awaitReady(LIMIT).status().ready()).isTrue();
    }

    @Test
    @Tag("remedy")
    void ownRoutes_untilTheyExist_nameTheServiceAndPort() {
        TenantControlPlane own =
                ACME.withNetworkProfile(n -> n.hostname("acme.k8s.example").ownRoutes(true));
        assertThatThrownBy(() -> hcp.apply(own).awaitReady(LIMIT)).hasMessageContaining("port 6443 of Service acme");

        Map.of("acme", 6443, "acme--pods", 6444)
                .forEach((name, port) -> world.applyAsOther(ClusterObject.named(Kind.TLS_ROUTE, "tenants", name)
                        .with(
                                Map.of(
                                        "parentRefs", List.of(Map.of("name", "mine")),
                                        "hostnames", List.of(name + ".k8s.example"),
                                        "rules",
                                                List.of(Map.of(
                                                        "backendRefs", List.of(Map.of("name", "acme", "port", port))))),
                                "spec")));

        assertThat(apply(own).status().ready()).isTrue();
    }

    @Test
    void restore_underAnotherName_takesNeitherPortNorName(@TempDir Path directory) {
        SnapshotKey key = SnapshotKey.generate();
        Snapshots snapshots = hcp.snapshots(SnapshotDirectory.at(directory));
        Stream.of(sharing("acme"), routed("globe")).forEach(spec -> {
            URI original = apply(spec).endpoint();

            ControlPlane copy = snapshots
                    .restore(spec.name() + "-copy", snapshots.take(spec.name(), key.recipient()), key.identity())
                    .awaitReady(LIMIT);

            assertThat(copy.endpoint()).isNotEqualTo(original);
        });
        assertThat(routes()).hasSize(3);
    }

    @Test
    void sharesAddress_addedAtTheSameAddress_warnsThatThePortChanges() {
        URI before =
                apply(ACME.withNetworkProfile(n -> n.address("192.0.2.50"))).endpoint();

        assertThat(hcp.plan(sharing("acme")).steps())
                .extracting(PlanStep::reason)
                .anyMatch(reason -> reason.contains("lose access to the API server: set server to the new address"));

        assertThat(apply(sharing("acme")).endpoint().getPort()).isNotEqualTo(before.getPort());
    }

    @Test
    void sharesAddress_portOutsideTheDefaultRangeOfNodePorts_isAWarningInThePlan() {
        assertThat(hcp.plan(sharing("acme").withNetworkProfile(n -> n.port(6443)))
                        .steps()
                        .toString())
                .contains("port 6443 is also used as the node port, because networkProfile.sharesAddress is set");
    }
}
