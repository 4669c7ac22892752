package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.JoinToken;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.InsideTenants;
import io.hcp.testbed.fake.UnderWorld;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Enabling and disabling add-ons, Konnectivity, and joining nodes. */
class PodsAddonsTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String SYSTEM = "/namespaces/kube-system/";
    private static final String CONFIGMAPS = "/api/v1" + SYSTEM + "configmaps/";
    private static final String COREDNS = "/apis/apps/v1" + SYSTEM + "deployments/coredns";
    private static final String PROXY = "/apis/apps/v1" + SYSTEM + "daemonsets/kube-proxy";
    private static final String AGENT = "/apis/apps/v1" + SYSTEM + "daemonsets/konnectivity-agent";

    private static final TenantControlPlane PLAIN = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .tenantId("t234bcdfghjkmnpq")
            .build();
    private static final TenantControlPlane EQUIPPED =
            PLAIN.withAddons(addons -> addons.coreDns(true).kubeProxy(true).konnectivity(true));

    private static final TenantControlPlane NAMED = EQUIPPED.withNetworkProfile(
            network -> network.exposure(ExposureType.LOAD_BALANCER).loadBalancerClass(UnderWorld.NAMED_BALANCERS));
    private static final String ENDPOINTS = "/api/v1/namespaces/default/endpoints/kubernetes";
    private static final String NODE_PROXY = "/apis/apps/v1" + SYSTEM + "daemonsets/hcp-node-proxy";

    private final UnderWorld world = new UnderWorld();
    private final InsideTenants inside = world.inside();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    private Optional<String> read(String path) {
        return inside.read("acme", path);
    }

    private ClusterObject live(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream().map(PlanStep::id).toList();
    }

    @Test
    void apply_withAddons_writesThemAndPlansNothingMore() {
        hcp.apply(EQUIPPED).awaitReady(LIMIT);
        TenantControlPlane made = hcp.get("acme").orElseThrow().spec();
        assertThat(read(COREDNS)).hasValueSatisfying(text -> assertThat(text).contains("coredns/coredns:v1.14.2"));
        assertThat(read(PROXY)).hasValueSatisfying(text -> assertThat(text).contains("kube-proxy:v1.36.3"));
        String address = made.addons().konnectivityAddress().orElseThrow().toString();
        assertThat(address)
                .isNotEqualTo(made.networkProfile().address().orElseThrow().toString());
        assertThat(read(AGENT))
                .hasValueSatisfying(text -> assertThat(text).contains("--proxy-server-host=" + address + "\""));
        assertThat(live("Service acme-tunnel").object("spec")).containsEntry("publishNotReadyAddresses", true);
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
        assertThat(hcp.get("acme").orElseThrow().status().condition(Condition.NODES_REACHABLE))
                .hasValueSatisfying(condition -> assertThat(condition.reason()).isEqualTo("NoAgents"));
    }

    /** As users write it for {@code kubectl}. */
    @Test
    @Tag("remedy")
    void reconcile_addonNeitherEnabledNorDisabled_isRefusedUntilOneIsWritten() {
        ClusterObject withSpec =
                ClusterObject.named(Kind.TENANT, "tenants", "acme").with("1.36.3", "spec", "kubernetes", "version");
        world.applyAsOther(withSpec.with(Map.of(), "spec", "addons", "coreDNS"));

        assertThatThrownBy(() -> hcp.reconcile("acme"))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("spec.addons.coreDNS.enabled")
                .hasMessageContaining("set enabled: true");
        world.applyAsOther(withSpec.with(true, "spec", "addons", "coreDNS", "enabled"));
        hcp.reconcile("acme").await(LIMIT);
        assertThat(read(COREDNS)).isPresent();

        world.applyAsOther(withSpec.with(Map.of(), "spec", "addons", "kubeProxy"));
        assertThatThrownBy(() -> hcp.reconcile("acme")).hasMessageContaining("spec.addons.kubeProxy.enabled");
        assertThat(hcp.get("acme").orElseThrow().status().condition(Condition.DESCRIPTION_VALID))
                .as("it applies only to specs that are reconciled")
                .isEmpty();
    }

    /**
     * Nodes and kubeconfigs use the host name. Pods use a node-local address, from which a proxy forwards to the host
     * name.
     */
    @Test
    void apply_loadBalancersWithNamesAlone_nodesHaveAProxy() {
        hcp.apply(NAMED).awaitReady(LIMIT);

        ControlPlane tenant = hcp.get("acme").orElseThrow();
        String name = tenant.spec().networkProfile().hostname().orElseThrow();
        String tunnel = tenant.spec().addons().konnectivityHostname().orElseThrow();
        assertThat(name).endsWith(".lb.example.com").isNotEqualTo(tunnel);
        assertThat(tenant.endpoint()).hasToString("https://" + name + ":6443");
        assertThat(read(ENDPOINTS)).hasValueSatisfying(text -> assertThat(text).contains("198.18.0.1", "8136"));
        assertThat(read(AGENT))
                .hasValueSatisfying(text -> assertThat(text).contains("--proxy-server-host=" + tunnel + "\""));
        assertThat(read(NODE_PROXY)).hasValueSatisfying(text -> assertThat(text).contains(name));
        assertThat(live("Service acme").object("spec")).doesNotContainKey("loadBalancerIP");
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
        assertThat(hcp.plan(NAMED).isEmpty()).isTrue();
    }

    @Test
    void reconcile_loadBalancerRecreatedWithAnotherName_isReachedByThat() {
        hcp.apply(NAMED).awaitReady(LIMIT);
        URI before = hcp.get("acme").orElseThrow().endpoint();
        world.destroy("Service acme");

        hcp.reconcile("acme").await(LIMIT);

        URI after = hcp.get("acme").orElseThrow().endpoint();
        assertThat(after.getHost()).endsWith(".lb.example.com").isNotEqualTo(before.getHost());
        assertThat(read(NODE_PROXY)).hasValueSatisfying(text -> assertThat(text).contains(after.getHost()));
        assertThat(hcp.plan("acme").steps()).isEmpty();
    }

    @Test
    void apply_loadBalancerWithAnAddress_nodesHaveNoProxy() {
        hcp.apply(EQUIPPED).awaitReady(LIMIT);
        assertThat(read(NODE_PROXY)).isEmpty();
    }

    @Test
    void apply_switchedOnAndOff_writesAndRemoves() {
        hcp.apply(PLAIN).awaitReady(LIMIT);
        assertThat(read(COREDNS)).isEmpty();
        assertThat(steps(hcp.plan(EQUIPPED)))
                .containsSubsequence("expose", "issue certificates", "roll control plane", "publish endpoint");
        hcp.apply(EQUIPPED).awaitReady(LIMIT);
        assertThat(read(COREDNS)).isPresent();
        assertThat(hcp.plan("acme").isEmpty()).isTrue();

        hcp.apply(PLAIN).awaitReady(LIMIT);
        assertThat(List.of(COREDNS, PROXY, AGENT, CONFIGMAPS + "coredns"))
                .allMatch(path -> read(path).isEmpty());
        assertThat(world.objects()).doesNotContainKey("Service acme-tunnel");
        assertThat(live("Deployment acme").tree().toString()).doesNotContain("konnectivity");
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
    }

    @Test
    void apply_addonsOfOthers_areLeftAlone() {
        hcp.apply(PLAIN).awaitReady(LIMIT);
        inside.change("acme", COREDNS, Optional.of("{}"));
        hcp.apply(PLAIN.withKubernetesVersion("1.37.2")).awaitReady(LIMIT);
        assertThat(read(COREDNS)).contains("{}");
    }

    @Test
    void apply_newVersion_raisesAddonsAndKeepsConfiguration() {
        hcp.apply(EQUIPPED).awaitReady(LIMIT);
        inside.change("acme", CONFIGMAPS + "coredns", Optional.of("{\"data\": {\"Corefile\": \"mine\"}}"));
        hcp.apply(EQUIPPED.withKubernetesVersion("1.37.2")).awaitReady(LIMIT);
        assertThat(read(PROXY)).hasValueSatisfying(text -> assertThat(text).contains("kube-proxy:v1.37.2"));
        assertThat(read(CONFIGMAPS + "coredns"))
                .hasValueSatisfying(text -> assertThat(text).contains("mine"));
    }

    private Optional<Condition> metricsServer(TenantControlPlane tenant) {
        ControlPlane applied = hcp.apply(tenant).awaitReady(LIMIT);
        Optional<Condition> found = applied.status().condition(Condition.METRICS_SERVER_REACHABLE);
        assertThat(live("TenantControlPlane acme").objects("status", "conditions"))
                .extracting(condition -> condition.get("type"))
                .filteredOn(Condition.METRICS_SERVER_REACHABLE::equals)
                .hasSize(found.isPresent() ? 1 : 0);
        return found;
    }

    @Test
    @Tag("remedy")
    void apply_metricsServerWithoutTunnel_isReportedUntilThereIsOne() {
        TenantControlPlane metrics = PLAIN.withAddons(addons -> addons.metricsServer(true));
        assertThat(metricsServer(metrics)).hasValueSatisfying(condition -> {
            assertThat(condition.status()).isEqualTo(Condition.Status.FALSE);
            assertThat(condition.message()).contains("set addons.konnectivity.enabled");
        });
        assertThat(metricsServer(metrics.withAddons(addons -> addons.konnectivity(true))))
                .isEmpty();
        assertThat(metricsServer(PLAIN)).isEmpty();
        assertThat(metricsServer(metrics.withControlPlane(
                        c -> c.apiServer(a -> a.putExtraArg("enable-aggregator-routing", "true")))))
                .isEmpty();
    }

    /** The Konnectivity server reads its certificate only at startup. */
    @Test
    void reconcile_tunnelsCertificateDue_replacesReplicas() {
        hcp.apply(EQUIPPED).awaitReady(LIMIT);
        String pods = live("Deployment acme")
                .object("spec", "template", "metadata", "annotations")
                .toString();
        world.time().advance(Duration.ofDays(300));
        assertThat(steps(hcp.plan("acme"))).containsSubsequence("issue certificates", "roll control plane");
        hcp.reconcile("acme").await(LIMIT);
        assertThat(live("Deployment acme")
                        .object("spec", "template", "metadata", "annotations")
                        .toString())
                .isNotEqualTo(pods);
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
    }

    @Test
    void joinToken_afterThePodsWereReplaced_usesANewPod() {
        ControlPlane made = hcp.apply(PLAIN).awaitReady(LIMIT);
        world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD) && new PodView(object).isReplica())
                .forEach(pod -> world.destroy(pod.id()));
        world.open().pass(Duration.ofMinutes(2));

        JoinToken token = made.joinToken(Duration.ofHours(1));

        assertThat(read("/api/v1" + SYSTEM + "secrets/bootstrap-token-" + token.id()))
                .isPresent();
    }

    @Test
    void joinToken_readyTenant_isGoodForKubeadm() {
        ControlPlane made = hcp.apply(PLAIN).awaitReady(LIMIT);
        JoinToken token = made.joinToken(Duration.ofHours(1));
        assertThat(Duration.between(world.time().instant(), token.expiry()))
                .isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
        assertThat(token.command())
                .matches("kubeadm join 192\\.0\\.2\\.1:6443 --token [a-z0-9]{6}\\.[a-z0-9]{16}"
                        + " --discovery-token-ca-cert-hash sha256:[0-9a-f]{64}");
        assertThat(token.cloudInit()).startsWith("#cloud-config\n").contains(token.command());
        assertThat(token.toString()).contains(token.id()).doesNotContain(token.token());
        String secret = "/api/v1" + SYSTEM + "secrets/bootstrap-token-" + token.id();
        assertThat(read(secret)).isPresent();
        assertThat(read("/api/v1/namespaces/kube-public/configmaps/cluster-info"))
                .hasValueSatisfying(text -> assertThat(text).contains("https://192.0.2.1:6443"));
        assertThat(read(CONFIGMAPS + "kubeadm-config"))
                .hasValueSatisfying(text -> assertThat(text).contains("kubernetesVersion: v1.36.3"));

        made.revokeJoinToken(token.id());
        assertThat(read(secret)).isEmpty();
        made.revokeJoinToken(token.id());
        assertThatThrownBy(() -> made.revokeJoinToken(token.token()))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("the 6 characters before the dot")
                .hasMessageNotContaining(token.token());
        assertThatThrownBy(() -> made.joinToken(Duration.ofSeconds(1)))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("1 minute (PT1M) to 30 days");
    }
}
