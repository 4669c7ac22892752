package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.GatewayReference;
import io.hcp.api.model.JwtIssuer;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Conversion.Note;
import io.hcp.core.fixture.Goldens;
import io.hcp.core.internal.spec.form.Documents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KamajiTenantTest {
    /** Converts a tenant with extra fields in {@code kubernetes}, {@code controlPlane.deployment} and {@code spec}. */
    private static Conversion convert(String kubernetes, String deployment, String more) {
        return Manifests.fromKamaji("""
                apiVersion: kamaji.clastix.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: blue}
                spec:
                  dataStore: main
                  kubernetes: {version: v1.36.1, %s}
                  controlPlane: {service: {serviceType: LoadBalancer}, deployment: {%s}}
                  %s
                """.formatted(kubernetes, deployment, more));
    }

    private static Conversion withFlags(String flags) {
        return convert("", "extraArgs: {apiServer: [" + flags + "]}", "");
    }

    private static TenantControlPlane tenant(Conversion conversion) {
        return conversion.tenants().get(0);
    }

    private static Map<String, String> flags(Conversion conversion) {
        return tenant(conversion).controlPlane().apiServer().extraArgs();
    }

    private static List<String> paths(Conversion conversion) {
        return conversion.notes().stream()
                .map(note -> note.path().replace("spec.controlPlane.deployment.", ""))
                .toList();
    }

    @Test
    void toYaml_manyFields_isTheSpecBelowItsNotes() throws IOException {
        try (var file = Objects.requireNonNull(getClass().getResourceAsStream("kamaji-tenant.yaml"))) {
            Conversion conversion = Manifests.fromKamaji(new String(file.readAllBytes(), StandardCharsets.UTF_8));

            Goldens.assertMatches(KamajiTenantTest.class, "kamaji-tenant-converted.yaml", conversion.toYaml());
            assertThat(Manifests.read(conversion.toYaml()))
                    .isEqualTo(tenant(conversion).withNamespace("team"));
        }
    }

    @Test
    void fromKamaji_fewFields_writesOutKamajisDefaults() {
        Conversion conversion = convert("", "", "addons: {coreDNS: {}, konnectivity: {}}");

        assertThat(Documents.values(tenant(conversion)))
                .containsEntry("spec.controlPlane.replicas", "2")
                .containsEntry("spec.networkProfile.port", "6443")
                .containsEntry("spec.networkProfile.serviceCidrs", "[10.96.0.0/16]")
                .containsEntry("spec.networkProfile.egressPolicy", "Unrestricted")
                .containsEntry("spec.pki.keyAlgorithm", "RSA-2048")
                .containsEntry("spec.addons.coreDNS.enabled", "true")
                .containsEntry("spec.addons.konnectivity.port", "8132")
                .containsEntry("spec.addons.konnectivity.sharesService", "true")
                .doesNotContainKeys("spec.addons.kubeProxy.enabled", "spec.kubernetes.serviceAccountIssuer");
        assertThat(tenant(conversion).kubernetes().admissionPlugins().enabled()).hasSize(17);
        assertThat(conversion.notes()).isEmpty();
    }

    @Test
    void fromKamaji_defaultsAsStored_changeNothing() {
        Conversion stored = convert(
                "kubelet: {preferredAddressTypes: [InternalIP, ExternalIP, Hostname]}",
                "replicas: 2, serviceAccountName: default, podAdditionalMetadata: {},"
                        + " registrySettings: {registry: registry.k8s.io, schedulerImage: kube-scheduler},"
                        + " strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 100%}}",
                "addons: {konnectivity: {agent: {mode: DaemonSet, hostNetwork: false,"
                        + " tolerations: [{operator: Exists, key: CriticalAddonsOnly}]}}}");

        assertThat(stored.tenants())
                .isEqualTo(convert("", "", "addons: {konnectivity: {}}").tenants());
        assertThat(stored.notes()).isEmpty();
    }

    @Test
    void fromKamaji_otherDomain_keepsKamajisIssuer() {
        TenantControlPlane tenant = tenant(convert("", "", "networkProfile: {clusterDomain: blue.internal}"));

        assertThat(tenant.kubernetes().serviceAccountIssuer()).contains("https://kubernetes.default.svc.cluster.local");
    }

    @Test
    void fromKamaji_ipv6First_hasKamajisOrderAndAddressesOfDns() {
        Conversion conversion = convert(
                "",
                "",
                "networkProfile: {serviceCidrs: ['fd00:1::/112', 10.8.0.0/20], podCidrs: [10.9.0.0/16, 'fd00:2::/56']}");

        assertThat(tenant(conversion).networkProfile().dnsServiceIps()).hasToString("[10.8.0.10, fd00:1::10]");
        assertThat(paths(conversion)).containsExactly("spec.networkProfile.serviceCidrs");
    }

    @Test
    void fromKamaji_routeAsTheOnlyWayIn_becomesAGatewayOrOwnRoutes() {
        Function<String, NetworkProfile> converted =
                route -> tenant(Manifests.fromKamaji("""
                apiVersion: kamaji.clastix.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: blue}
                spec:
                  kubernetes: {version: v1.36.1}
                  controlPlane: {service: {serviceType: ClusterIP}, %s}
                """.formatted(route))).networkProfile();

        NetworkProfile gateway = converted.apply(
                "gateway: {hostname: blue.example.com, parentRefs: [{name: shared, namespace: edge, kind: Gateway}]}");
        NetworkProfile ingress = converted.apply("ingress: {hostname: 'Blue.example.com:8443'}");

        assertThat(gateway.gateway())
                .contains(GatewayReference.builder()
                        .name("shared")
                        .namespace("edge")
                        .build());
        assertThat(gateway.port()).contains(new Port(443));
        assertThat(ingress.ownRoutes()).isTrue();
        assertThat(ingress.hostname()).contains("blue.example.com");
        assertThat(ingress.port()).contains(new Port(8443));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gateway: {hostname: a.example.com, parentRefs: [{name: edge}]}",
                "ingress: {hostname: a.example.com}"
            })
    void fromKamaji_routeAndKonnectivity_agentsUseTheProxy(String route) {
        TenantControlPlane converted = tenant(Manifests.fromKamaji("""
                apiVersion: kamaji.clastix.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: blue}
                spec:
                  kubernetes: {version: v1.36.1}
                  addons: {konnectivity: {server: {port: 8132}}}
                  controlPlane: {service: {serviceType: ClusterIP}, %s}
                """.formatted(route)));

        assertThat(converted.addons().konnectivity()).isTrue();
        assertThat(converted.addons().konnectivitySharesService()).isFalse();
        assertThat(converted.addons().konnectivityPort()).isEmpty();
    }

    @Test
    void fromKamaji_addressWithClusterIp_isNotTheAddressOfTheService() {
        Conversion conversion = Manifests.fromKamaji("""
                apiVersion: kamaji.clastix.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: blue}
                spec:
                  kubernetes: {version: v1.36.1}
                  controlPlane: {service: {serviceType: ClusterIP}, ingress: {hostname: "Blue.example.com:443"}}
                  networkProfile: {address: 192.0.2.4}
                """);

        assertThat(tenant(conversion).networkProfile().address()).isEmpty();
        assertThat(tenant(conversion).networkProfile().certSans()).containsOnly("192.0.2.4", "blue.example.com");
        assertThat(tenant(conversion).dataStore().name()).contains("default");
        assertThat(paths(conversion))
                .containsExactly("spec.dataStore", "spec.networkProfile.address", "spec.controlPlane.ingress");
    }

    @Test
    void fromKamaji_flagsInEveryForm_haveOneValueEach() {
        Conversion conversion = withFlags("-v=4, --profiling, --event_ttl, 2h, --api-audiences=a, --api-audiences=b,"
                + " --max-requests-inflight=1, --max-requests-inflight=2, stray");

        assertThat(flags(conversion))
                .isEqualTo(Map.of(
                        "v", "4",
                        "profiling", "true",
                        "event-ttl", "2h",
                        "api-audiences", "a,b",
                        "max-requests-inflight", "2"));
        assertThat(paths(conversion))
                .containsExactly("extraArgs.apiServer[8]", "extraArgs.apiServer[max-requests-inflight]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --cloud-provider=external      | Kubernetes 1.33 removed this flag
            --secure-port=1                | it had no effect
            --authorization-mode=Node,RBAC | already uses this value
            """)
    void fromKamaji_flagWithoutEffect_isLeftOutWithTheReason(String flag, String reason) {
        Conversion conversion = withFlags("'" + flag + "'");

        assertThat(flags(conversion)).isEmpty();
        assertThat(conversion.notes())
                .singleElement()
                .extracting(Note::meaning)
                .asString()
                .contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"encryption-provider-config", "audit-policy-file", "authorization-mode"})
    void fromKamaji_refusedFlagThatProtects_staysSoThatThePlanRefusesIt(String flag) {
        Conversion conversion = withFlags("--" + flag + "=hunter2");

        assertThat(flags(conversion)).containsOnlyKeys(flag);
        assertThat(paths(conversion)).containsExactly("extraArgs.apiServer[" + flag + "]");
        assertThat(conversion.notes().get(0).toString()).contains("is rejected").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --v=1                          | sub   | https://id.example.com#
            --oidc-username-claim=email    | email | ''
            --oidc-username-prefix=-       | sub   | ''
            --oidc-username-prefix=staff/  | sub   | staff/
            """)
    void fromKamaji_oidcFlags_nameUsersAsBefore(String flag, String claim, String prefix) {
        Conversion conversion = withFlags("'--oidc-issuer-url=https://id.example.com', --oidc-client-id=cli, " + flag);

        JwtIssuer issuer = tenant(conversion).kubernetes().jwtIssuers().get(0);
        assertThat(issuer.audiences()).containsExactly("cli");
        assertThat(issuer.username().orElseThrow().claim()).contains(claim);
        assertThat(issuer.username().orElseThrow().prefix()).contains(prefix);
        assertThat(conversion.notes()).isEmpty();
    }

    @Test
    void fromKamaji_gateDiffersBetweenComponents_keepsTheFirstWithANote() {
        Conversion conversion = convert(
                "",
                "extraArgs: {apiServer: [--feature-gates=AllBeta=true], scheduler: [--feature-gates=AllBeta=false]}",
                "");

        assertThat(tenant(conversion).kubernetes().featureGates()).isEqualTo(Map.of("AllBeta", true));
        assertThat(paths(conversion)).contains("extraArgs.scheduler[feature-gates]");
    }

    @Test
    void fromKamaji_gateRepeatedInOneComponent_hasItsLastValue() {
        Conversion conversion = withFlags("'--feature-gates=AllBeta=false,AllBeta=true', --feature-gates=AllBeta=false,"
                + " '--feature-gates=AllAlpha=true,AllAlpha=false'");

        assertThat(tenant(conversion).kubernetes().featureGates())
                .isEqualTo(Map.of("AllBeta", false, "AllAlpha", false));
        assertThat(conversion.notes()).isEmpty();
    }

    @Test
    void fromKamaji_listRepeatedForTheControllerManager_isItsLastValueAsInKamaji() {
        Conversion conversion = convert(
                "",
                "extraArgs: {controllerManager: ['--controllers=*,-ttl', '--controllers=*',"
                        + " --feature-gates=AllAlpha=true, --feature-gates=AllBeta=true]}",
                "");

        assertThat(tenant(conversion).controlPlane().controllerManager().extraArgs())
                .isEqualTo(Map.of("controllers", "*"));
        assertThat(tenant(conversion).kubernetes().featureGates()).isEqualTo(Map.of("AllBeta", true));
        assertThat(paths(conversion))
                .containsExactly(
                        "extraArgs.controllerManager[controllers]", "extraArgs.controllerManager[feature-gates]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"env: [{name: PIN, value: 73918264}]", "args: [--pin, 73918264]", "command: login 73918264"})
    void fromKamaji_variableOrArgumentOfTheWrongType_isRefusedWithoutShowingIt(String field) {
        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(() -> convert("", "additionalContainers: [{name: a, image: a, " + field + "}]", ""))
                .withMessageContaining("WrongType: spec.controlPlane.deployment.additionalContainers[0].")
                .withMessageNotContaining("73918264");
    }

    @Test
    void fromKamaji_kubeletPatches_becomeTheirResultOrANote() {
        Conversion conversion = convert("""
                kubelet: {cgroupfs: systemd, configurationJSONPatches: [
                      {op: replace, path: /cgroupDriver, value: cgroupfs},
                      {op: add, path: /evictionHard/memory.available, value: 200Mi},
                      {op: add, path: /allowedUnsafeSysctls, value: [net.core.somaxconn]},
                      {op: add, path: /allowedUnsafeSysctls/-, value: kernel.msgmax},
                      {op: add, path: /clusterDNS/-, value: 10.0.0.1},
                      {op: remove, path: /staticPodPath}]}""", "", "");

        var kubelet = tenant(conversion).kubernetes().kubelet();
        assertThat(kubelet.cgroupDriver().orElseThrow()).hasToString("cgroupfs");
        assertThat(kubelet.configuration().orElseThrow().fields())
                .isEqualTo(Map.of(
                        "evictionHard", Map.of("memory.available", "200Mi"),
                        "allowedUnsafeSysctls", List.of("net.core.somaxconn", "kernel.msgmax")));
        assertThat(paths(conversion))
                .containsExactly(
                        "spec.kubernetes.kubelet.configurationJSONPatches[4]",
                        "spec.kubernetes.kubelet.configurationJSONPatches[5]");
    }

    @Test
    void fromKamaji_unknownFields_areNamedAtAnyDepth() {
        Conversion conversion = convert(
                "", "replica: 3, resources: {scheduler: {limits: {example.com/gpu: 1}}}", "addons: {coreDns: {}}");

        assertThat(paths(conversion))
                .containsExactlyInAnyOrder(
                        "replica", "resources.scheduler.limits.example.com/gpu", "spec.addons.coreDns");
        assertThat(conversion.notes()).extracting(Note::remedy).anyMatch(remedy -> remedy.contains("mean replicas?"));
        assertThat(tenant(conversion).addons().coreDns()).isFalse();
    }
}
