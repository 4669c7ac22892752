package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Conversion;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields for add-on pods, IP families, node CIDRs, proxies and authorization webhooks, on the Kubernetes backend. */
class InputsFieldsTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String APPS = "/apis/apps/v1/namespaces/kube-system/";
    private static final String CLOUD = "node.cloudprovider.kubernetes.io/uninitialized";

    private final UnderWorld world = new UnderWorld();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    private static TenantControlPlane spec(String kubernetes, String fields) {
        TenantControlPlane spec = Manifests.read(
                """
                {apiVersion: hcp.io/v1alpha1, kind: TenantControlPlane, metadata: {name: acme},
                 spec: {%s kubernetes: {%s version: 1.36.3}}}
                """.formatted(fields.isEmpty() ? "" : fields + ",", kubernetes.isEmpty() ? "" : kubernetes + ","));
        assertThat(Manifests.read(Manifests.toYaml(spec))).isEqualTo(spec);
        return spec;
    }

    private ControlPlane apply(String kubernetes, String fields) {
        ControlPlane tenant = hcp.apply(spec(kubernetes, fields)).awaitReady(LIMIT);
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
        return tenant;
    }

    private ClusterObject live(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    private String container(String name) {
        return live("Deployment acme").parts("spec", "template", "spec", "containers").stream()
                .filter(container -> container.text("name").equals(Optional.of(name)))
                .findFirst()
                .orElseThrow()
                .tree()
                .toString();
    }

    private String workload(String path) {
        return world.inside().read("acme", APPS + path).orElseThrow();
    }

    private void secret(String type, String key) {
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "policy")
                .with(type, "type")
                .with(Map.of(key, "YQ=="), "data"));
    }

    @Test
    @DisplayName("1a: the controllers flag keeps joining possible")
    @Tag("remedy")
    void joinToken_signerDisabled_isRefusedUntilItRuns() {
        ControlPlane tenant =
                apply("", "controlPlane: {controllerManager: {extraArgs: {controllers: '*,-bootstrapsigner'}}}");
        assertThatThrownBy(() -> tenant.joinToken(Duration.ofHours(1))).hasMessageContaining("no machine can join");

        apply("", "controlPlane: {controllerManager: {extraArgs: {controllers: '*,-nodeipam'}}}");

        assertThat(container("kube-controller-manager"))
                .contains("--controllers=*,-nodeipam,bootstrapsigner,tokencleaner");
        assertThat(tenant.joinToken(Duration.ofHours(1)).command()).startsWith("kubeadm join");
    }

    @Test
    @DisplayName("4a: node CIDR allocation can be disabled")
    void allocateNodeCidrs_false_isPassedOn() {
        apply("", "networkProfile: {allocateNodeCidrs: false}");

        assertThat(container("kube-controller-manager")).contains("--allocate-node-cidrs=false");
    }

    @Test
    @DisplayName("4c: add-ons take tolerations and pull Secrets")
    void addons_tolerationsAndPullSecrets_changeOnlyTheirPods() {
        String addons = "addons: {%s coreDNS: {enabled: true%2$s}, kubeProxy: {enabled: true%2$s},"
                + " metricsServer: {enabled: true%2$s}, konnectivity: {enabled: true}}";
        List<String> paths = List.of("deployments/coredns", "daemonsets/kube-proxy", "deployments/metrics-server");
        apply("", addons.formatted("", ""));
        ClusterObject replicas = live("Deployment acme");

        apply(
                "",
                addons.formatted(
                        "imagePullSecrets: [mirror],", ", tolerations: [{key: " + CLOUD + ", operator: Exists}]"));

        assertThat(paths).allSatisfy(path -> assertThat(workload(path)).contains(CLOUD, "imagePullSecrets", "mirror"));
        assertThat(workload("deployments/coredns")).contains("CriticalAddonsOnly");
        assertThat(workload("daemonsets/konnectivity-agent")).contains("mirror").doesNotContain(CLOUD);
        assertThat(live("Deployment acme").object("spec")).isEqualTo(replicas.object("spec"));

        apply("", addons.formatted("", ""));

        assertThat(paths).allSatisfy(path -> assertThat(workload(path)).doesNotContain(CLOUD, "mirror"));
    }

    @Test
    void tolerations_ofADisabledAddon_areKept() {
        assertThat(apply("", "addons: {coreDNS: {enabled: false, tolerations: [{operator: Exists}]}}")
                        .spec()
                        .addons()
                        .coreDnsTolerations())
                .hasSize(1);
    }

    @ParameterizedTest(name = "4d: ipFamilies [{0}]")
    @CsvSource(
            delimiter = '|',
            value = {"IPv4 | SingleStack", "IPv4, IPv6 | RequireDualStack"})
    void ipFamilies_set_decideThePolicyOfBothServices(String families, String policy) {
        apply("", "networkProfile: {ipFamilies: [" + families + "]}, addons: {konnectivity: {enabled: true}}");

        for (String service : List.of("Service acme", "Service acme-tunnel")) {
            assertThat(live(service).texts("spec", "ipFamilies")).containsExactly(families.split(", ", -1));
            assertThat(live(service).text("spec", "ipFamilyPolicy")).contains(policy);
        }
    }

    @Test
    @Tag("remedy")
    void ipFamilies_primaryChanged_isBlocked() {
        apply("", "");

        assertThat(hcp.plan(spec("", "networkProfile: {ipFamilies: [IPv6, IPv4]}"))
                        .obstacles()
                        .toString())
                .contains("put IPv4 first");
        apply("", "networkProfile: {ipFamilies: [IPv4, IPv6]}");
    }

    @Test
    @DisplayName("4d: an API server behind a proxy")
    void httpsProxy_set_isNotUsedForTheDatastoreOrServices() {
        apply(
                "",
                "controlPlane: {apiServer: {env: {HTTPS_PROXY: 'http://proxy.example:3128', no_proxy: 192.0.2.0/24}}}");

        assertThat(container("kube-apiserver"))
                .contains(
                        "http://proxy.example:3128",
                        "192.0.2.0/24,acme-etcd-0.acme-etcd:2379,",
                        ".svc,10.96.0.0/12,10.244.0.0/16");
    }

    @Test
    @DisplayName("4d: an authorization webhook with its kubeconfig in a Secret")
    void webhook_withSecret_isMountedOnlyInTheApiServer() {
        secret("hcp.io/authorization", "kubeconfig");

        apply("authorization: {webhooks: [{name: opa, secretName: policy}]}", "");

        assertThat(container("kube-apiserver"))
                .contains("--authorization-config=", "/etc/hcp/authorization/opa")
                .doesNotContain("--authorization-mode");
        assertThat(container("kube-controller-manager") + container("kube-scheduler"))
                .doesNotContain("hcp-authorization");
        assertThat(new DeploymentView(live("Deployment acme")).template().secrets())
                .contains("policy");
    }

    @ParameterizedTest
    @CsvSource({
        "Opaque, kubeconfig, policy",
        "hcp.io/containers, kubeconfig, policy",
        "hcp.io/authorization, config, policy",
        "Opaque, a, missing"
    })
    void webhook_unsuitableSecret_isRefused(String type, String key, String name) {
        secret(type, key);

        assertThatThrownBy(
                        () -> hcp.plan(spec("authorization: {webhooks: [{name: opa, secretName: " + name + "}]}", "")))
                .hasMessageContainingAll("SecretNotForWebhook", "type hcp.io/authorization with the key kubeconfig");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: rbac, secretName: a}                           | Duplicate
            {name: a, secretName: a}, {name: a, secretName: b}    | Duplicate
            {name: ../a, secretName: a}                           | NameInvalid
            {name: a}                                             | WebhookSourceInvalid
            {name: a, kubeconfigFile: /etc/a}                     | FileNotMounted
            {name: a, kubeconfigFile: "token: hunter2"}           | PathInvalid
            {name: a, secretName: "token: hunter2"}               | SecretNameInvalid
            {name: a, secretName: a, timeout: 31s}                | DurationOutOfRange
            {name: a, secretName: a, authorizedTTL: -1s}          | DurationOutOfRange
            {name: a, secretName: a, matchConditions: [a, a]}     | Duplicate
            {name: a, secretName: a, subjectAccessReviewVersion: v2} | UnknownValue
            """)
    void webhook_invalid_isRefused(String webhooks, String code) {
        assertThatThrownBy(() -> hcp.plan(spec("authorization: {webhooks: [" + webhooks + "]}", "")))
                .hasMessageContaining(code + ": spec.kubernetes.authorization.webhooks[")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            networkProfile: {ipFamilies: [IPv4, IPv4]}                      | Duplicate
            networkProfile: {ipFamilies: [IPv6], address: 203.0.113.9}      | put IPv4 first
            networkProfile: {ipFamilies: [IPv6], exposure: ClusterIP}       | begin serviceCidrs with an IPv6 range
            addons: {imagePullSecrets: [a, a]}                              | Duplicate
            addons: {imagePullSecrets: [A_]}                                | ObjectNameInvalid
            addons: {kubeProxy: {enabled: true, tolerations: [{value: a}]}} | TolerationInvalid
            """)
    void field_invalid_isRefused(String fields, String message) {
        assertThatThrownBy(() -> hcp.plan(spec("", fields)))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining(message);
    }

    @Test
    void fromKamaji_counterparts_becomeFields() {
        Conversion conversion = Manifests.fromKamaji("""
                apiVersion: kamaji.clastix.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: acme}
                spec:
                  dataStore: main
                  kubernetes: {version: v1.36.1}
                  controlPlane:
                    service: {serviceType: LoadBalancer, ipFamilies: [IPv4, IPv6], ipFamilyPolicy: RequireDualStack}
                    deployment:
                      additionalVolumes: [{name: opa, configMap: {name: opa}}]
                      additionalVolumeMounts: {apiServer: [{name: opa, mountPath: /etc/opa}]}
                      extraArgs:
                        controllerManager: [--allocate-node-cidrs=false]
                        apiServer: ["--authorization-mode=Node,RBAC,Webhook", --authorization-webhook-config-file=/etc/opa/a,
                                    --authorization-webhook-cache-authorized-ttl=0s]
                """);

        TenantControlPlane tenant = conversion.tenants().get(0);
        assertThat(conversion.notes()).isEmpty();
        assertThat(tenant.networkProfile().ipFamilies()).containsExactly(IpFamily.IPV4, IpFamily.IPV6);
        assertThat(tenant.networkProfile().allocateNodeCidrs()).contains(false);
        assertThat(tenant.kubernetes().authorizationWebhooks())
                .containsExactly(AuthorizationWebhook.builder()
                        .name("default")
                        .kubeconfigFile("/etc/opa/a")
                        .timeout(Duration.ofSeconds(30))
                        .authorizedTtl(Duration.ZERO)
                        .subjectAccessReviewVersion("v1beta1")
                        .build());
    }
}
