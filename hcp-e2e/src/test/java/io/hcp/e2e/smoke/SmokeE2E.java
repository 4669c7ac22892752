package io.hcp.e2e.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.core.SnapshotKey;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Programs;
import io.hcp.testbed.operator.Guide;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Asserts behaviour, not speed. The timeouts only catch hangs, and are far above what a busy machine needs. */
@EndToEnd(
        name = "smoke",
        method =
                "Installs the chart, creates a tenant with three replicas and three etcd members, joins a node, runs `exec`,"
                        + " rolls the replicas under load, takes and restores a snapshot, and deletes the tenant")
class SmokeE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final String IN_TENANT = "kubectl --kubeconfig acme.kubeconfig ";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Test
    void tenant_fromInstallationToDeletion_works(@TempDir Path directory, TestReporter reporter) throws IOException {
        try (InstalledOperator operator = new InstalledOperator(directory, 3, Image.ofNetworkAddons(VERSION))) {
            operator.step("create the tenant", () -> create(operator));
            operator.step("join a node and run a pod", () -> join(operator));
            try (Load load = Load.start(
                    TenantAccess.of(operator.kubeconfig("acme")),
                    options -> options.secrets().timeout(Duration.ofMinutes(1)))) {
                operator.step("roll under load", () -> roll(operator, load, reporter));
                operator.step("take and restore a snapshot", () -> restore(operator, load));
            }
            operator.step("delete the tenant", () -> delete(operator));
        }
    }

    private static void create(InstalledOperator operator) {
        operator.apply("TenantControlPlane", "acme", """
                kubernetes: {version: %s, encryptionAtRest: {resources: [secrets]}}
                controlPlane: {replicas: 3}
                dataStore: {etcd: {members: 3}}
                networkProfile: {podCidrs: [%s]}
                addons: {coreDNS: {enabled: true}, kubeProxy: {enabled: true}, konnectivity: {enabled: true}}
                """.formatted(VERSION, Names.POD_NETWORK));
        operator.awaitReady("acme");
        assertThat(operator.pods("acme", "control-plane")).hasSize(3);
        assertThat(operator.pods("acme", "etcd")).hasSize(3);
        operator.run(Guide.commands("getting-started/operator.md", "Get a kubeconfig"));
    }

    private static void join(InstalledOperator operator) {
        try (KubernetesClient tenant = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(operator.kubeconfig("acme")))
                .build()) {
            TenantWithNodes.leaveConntrackAlone(tenant);
        }
        operator.apply("TenantJoinToken", "workers", "tenant: acme");
        operator.awaitPhase("tenantjointoken/workers", "Issued");
        TenantWorker worker = operator.cluster().addWorker(VERSION, VERSION);
        worker.runJoinCommand(operator.run(
                                "kubectl -n tenants get secret workers.join-token -o jsonpath='{.data.command}' | base64 -d")
                        .strip())
                .orThrow();
        worker.shut(); // from now on exec works only through Konnectivity
        // kubeadm may return before the kubelet has registered its Node.
        operator.run(IN_TENANT + "wait node/" + worker.name() + " --for=create --timeout=5m");
        operator.run(IN_TENANT + "wait nodes --all --for=condition=Ready --timeout=5m");
        operator.run(IN_TENANT + "run shell --image=busybox:1 -- sleep 86400");
        operator.run(IN_TENANT + "wait pods --all --all-namespaces --for=condition=Ready --timeout=5m");
        awaitExec(operator);
    }

    /** Konnectivity agents connect to new replicas some seconds after these are ready. */
    private static void awaitExec(InstalledOperator operator) {
        String lookup = IN_TENANT + "exec shell -- nslookup kubernetes.default.svc.cluster.local";
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(operator.terminal().attempt(lookup).output())
                                .contains("Name:\tkubernetes.default.svc.cluster.local"));
    }

    private static void roll(InstalledOperator operator, Load load, TestReporter reporter) {
        load.awaitWrites(2);
        operator.roll("acme", 3);
        load.awaitWrites(2);
        LoadResult result = load.stop();
        Figure.publish(reporter, "during the rollout, " + result);
        assertThat(result.failures()).isEmpty();
        assertThat(load.watchFailures()).isEmpty();
        load.assertNothingLost();
        Figure.publish(
                reporter,
                "all " + load.acknowledgedWrites() + " acknowledged writes were stored and reached all watches");
        awaitExec(operator);
    }

    private static void restore(InstalledOperator operator, Load load) {
        SnapshotKey key = SnapshotKey.generate();
        operator.run(IN_TENANT + "create configmap orders --from-literal=count=42");
        operator.apply("TenantSnapshot", "first", "tenant: acme\nrecipient: " + key.recipient());
        operator.awaitPhase("tenantsnapshot/first", "Done");
        operator.run(IN_TENANT + "create configmap later");
        operator.write("snapshots.key", key.identity());

        assertThat(operator.run(Guide.commands("getting-started/operator.md", "Restore it"))
                        .strip())
                .endsWith("42");
        assertThat(operator.run(IN_TENANT + "get configmaps --output=name")).doesNotContain("configmap/later");
        load.assertNothingLost();
        awaitExec(operator);
    }

    private static void delete(InstalledOperator operator) {
        operator.run("kubectl -n tenants delete tcp acme --timeout=5m");
        String kinds =
                "all,secrets,configmaps,serviceaccounts,persistentvolumeclaims,poddisruptionbudgets,networkpolicies";
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                operator.run("kubectl -n tenants get " + kinds + " -l hcp.io/tenant=acme -o name"))
                        .isEmpty());
    }
}
