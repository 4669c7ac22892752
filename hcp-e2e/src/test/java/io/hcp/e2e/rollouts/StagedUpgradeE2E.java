package io.hcp.e2e.rollouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotKey;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.workers.StepLog;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "staged-upgrade",
        method =
                "Upgrades a tenant with nodes through three minors under load, after each preflight failure and a rollback")
class StagedUpgradeE2E {
    private static final String FIRST = "1.34.4";
    private static final String LAST = "1.37.2";

    /** A version whose images contain the binaries of another release. */
    private static final String MISLABELLED = "1.35.9";

    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final TenantControlPlane ACME = TenantWithNodes.described(FIRST, 3)
            .withAddons(addons -> addons.metricsServer(false))
            .withDataStore(store -> store.etcd(etcd -> etcd.members(3)));

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> images());

    private static List<Image> images() {
        Map<String, Image> images = new LinkedHashMap<>();
        for (String version : List.of(FIRST, "1.35.4", Programs.KUBERNETES_VERSION, LAST)) {
            Stream.of(Image.ofKubernetes(version), Image.ofNetworkAddons(version), List.of(Image.ofEtcd(version)))
                    .flatMap(List::stream)
                    .forEach(image -> images.putIfAbsent(image.name(), image));
        }
        for (Image image : Image.ofKubernetes(FIRST)) {
            String name = image.name().replace(FIRST, MISLABELLED);
            images.put(name, new Image(name, image.files(), image.links(), image.entrypoint(), image.command()));
        }
        Image.standard().forEach(image -> images.remove(image.name()));
        return List.copyOf(images.values());
    }

    @Test
    void threeMinors_underLoad_loseNoRequest(@TempDir Path directory, TestReporter reporter) throws Exception {
        HostedControlPlanes hcp = TenantWithNodes.inPods(UNDER.cluster(), new StepLog());
        stopsAtDescriptionAndRemovedApi(hcp);
        try (TenantWithNodes tenant = new TenantWithNodes(UNDER.cluster(), hcp, ACME, UnaryOperator.identity())) {
            tenant.join(FIRST, List.of(FIRST, FIRST));
            tenant.shutAndFill();
            String identities = tenant.identities();
            try (Load load = Load.start(
                    TenantAccess.of(tenant.renewKubeconfig()),
                    options -> options.longLived(53).secrets())) {
                List<String> before = pods();
                stopsAtKubeletImageAndRoom(tenant);
                assertFails(hcp, Upgrade.to(MISLABELLED), "was rolled back");
                assertThat(pods()).isEqualTo(before);
                assertThat(hcp.plan(ACME).steps()).isEmpty();
                Figure.publish(
                        reporter,
                        "the preflight checks blocked upgrades for a feature gate, a flag, a removed API, an old kubelet, a missing image and a full quota; an upgrade with a faulty replica was rolled back, and the original 6 pods kept running");

                SnapshotDirectory snapshots = SnapshotDirectory.at(directory);
                long begun = System.nanoTime();
                hcp.upgrades()
                        .withSnapshots(snapshots, SnapshotKey.generate().recipient())
                        .start("acme", Upgrade.to(LAST))
                        .await(LIMIT);
                long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();

                assertThat(tenant.kubectl().run("get", "--raw=/version").orThrow())
                        .contains("v" + LAST);
                assertThat(snapshots.list("acme")).hasSize(1);
                tenant.assertServicesWork("after");
                LoadResult result = load.stop();
                Figure.publish(
                        reporter, "the upgrade from %s to %s took %d s; %s".formatted(FIRST, LAST, seconds, result));
                assertThat(result.failures()).isEmpty();
                assertThat(load.watchFailures()).isEmpty();
                load.assertNothingLost();
            }
            assertThat(tenant.identities()).isEqualTo(identities);
            Figure.publish(reporter, "no workload pod restarted");
        }
    }

    private static List<String> pods() {
        return UNDER
                .cluster()
                .client()
                .pods()
                .inNamespace(TenantWithNodes.NAMESPACE)
                .withLabelIn("app.kubernetes.io/component", "control-plane", "etcd")
                .withLabel("hcp.io/tenant", "acme")
                .list()
                .getItems()
                .stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }

    private static void stopsAtDescriptionAndRemovedApi(HostedControlPlanes hcp) {
        ControlPlane old = hcp.apply(TenantControlPlane.builder()
                        .name("old")
                        .kubernetesVersion(FIRST)
                        .kubernetes(kubernetes -> kubernetes.putFeatureGate("BtreeWatchCache", true))
                        .controlPlane(plane -> plane.replicas(1)
                                .apiServer(
                                        server -> server.putExtraArg("runtime-config", "storage.k8s.io/v1beta1=true"))
                                .controllerManager(manager -> manager.putExtraArg("concurrent-service-syncs", "2")))
                        .build())
                .awaitReady(LIMIT);
        try (Kubectl kubectl = new Kubectl(old.kubeconfig(request -> {}))) {
            var _ = kubectl.apply(
                            "{apiVersion: storage.k8s.io/v1beta1, kind: VolumeAttributesClass, metadata: {name: fast}, driverName: example.com, parameters: {iops: '1'}}")
                    .orThrow();
        }
        Plan plan = hcp.upgrades().plan("old", Upgrade.to(LAST));
        TenantWithNodes.tell(plan.toString());
        assertThat(plan.obstacles().toString())
                .contains(
                        "BtreeWatchCache", "concurrent-service-syncs", "storage.k8s.io/v1beta1", "written by kubectl");
        hcp.delete("old").await(LIMIT);
    }

    private static void stopsAtKubeletImageAndRoom(TenantWithNodes tenant) {
        HostedControlPlanes hcp = tenant.hcp();
        var _ = tenant.kubectl()
                .apply(
                        "{apiVersion: v1, kind: Node, metadata: {name: ancient}, status: {nodeInfo: {kubeletVersion: v1.33.13}}}")
                .orThrow();
        assertFails(hcp, Upgrade.to(LAST), "ancient (v1.33.13)");
        var _ = tenant.kubectl().run("delete", "node", "ancient").orThrow();

        assertFails(hcp, Upgrade.to("1.35.8"), ":v1.35.8");

        Resource<ResourceQuota> quota = UNDER.cluster()
                .client()
                .resourceQuotas()
                .inNamespace(TenantWithNodes.NAMESPACE)
                .resource(new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withName("full")
                        .endMetadata()
                        .withNewSpec()
                        .addToHard("pods", new Quantity("6"))
                        .endSpec()
                        .build());
        quota.create();
        await().atMost(LIMIT)
                .until(() -> Optional.ofNullable(quota.get().getStatus())
                        .filter(status -> status.getUsed().containsKey("pods"))
                        .isPresent());
        assertFails(hcp, Upgrade.to(LAST), "exceeded quota");
        quota.delete();
    }

    private static void assertFails(HostedControlPlanes hcp, Upgrade upgrade, String why) {
        assertThatThrownBy(() -> hcp.upgrades().start("acme", upgrade).await(LIMIT))
                .hasMessageContaining(why);
        assertThat(hcp.get("acme").orElseThrow().spec().kubernetesVersion()).hasToString(FIRST);
    }
}
