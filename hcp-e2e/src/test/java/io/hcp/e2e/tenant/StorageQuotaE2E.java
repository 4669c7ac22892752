package io.hcp.e2e.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.DataStoreShare;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.testbed.BulkyObjects;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.under.UnderCluster;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares the storage size that the tenant's API server reports with the size measured in etcd. */
@EndToEnd(name = "storage-quota", method = "Exceeds the storage quota of one of two tenants in a shared etcd")
class StorageQuotaE2E {
    private static final String NAMESPACE = "tenants";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String QUOTA = "16Mi";
    private static final int OBJECTS = 40;

    /** Objects that can still be created over quota: Leases for heartbeats, and Events for diagnosis. */
    private static final String OTHERS = """
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: alive}
            spec: {holderIdentity: somebody}
            ---
            apiVersion: v1
            kind: Event
            metadata: {name: something}
            involvedObject: {kind: Namespace, name: default, namespace: default}
            reason: Happened
            message: it did
            type: Normal
            """;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .dataStore(store -> store.name(RealStore.NAME))
                .build();
    }

    @Test
    void quota_reached_rejectsOnlyCreations(TestReporter reporter) {
        UnderCluster cluster = UNDER.cluster();
        cluster.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        try (RealStore store = new RealStore(cluster.hostAddress(), new NamespaceSecrets(cluster.client(), NAMESPACE));
                HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(cluster.client())
                        .inNamespace(NAMESPACE)
                        .etcd(new GrpcEtcdConnector()))) {
            hcp.install();
            hcp.apply(store.describe());
            ControlPlane globe = hcp.apply(tenant("globe")).awaitReady(LIMIT);
            ControlPlane acme =
                    hcp.apply(tenant("acme").withDataStore(d -> d.quota(QUOTA))).awaitReady(LIMIT);
            try (BulkyObjects bulky = new BulkyObjects(acme);
                    Kubectl kubectl = new Kubectl(acme.kubeconfig(k -> k.user("jane")));
                    Kubectl neighbour = new Kubectl(globe.kubeconfig(k -> k.user("joe")))) {
                IntStream.range(0, OBJECTS).forEach(i -> bulky.create("large-" + i));
                double counted = mebibytes(hcp);
                Condition reported = looked(hcp, Condition.Status.FALSE);
                System.out.println("  " + reported.reason() + ": " + reported.message());
                double said = Double.parseDouble(reported.message().split(" ", -1)[3]);
                assertThat(said / counted)
                        .as("reported size relative to the size in etcd")
                        .isCloseTo(1, within(Bounds.of("storage-quota.tolerance")));

                String refusal = await().atMost(LIMIT) // API servers apply a new admission policy within seconds
                        .until(
                                () -> kubectl.run("create", "configmap", "one-more", "--dry-run=server")
                                        .output(),
                                output -> output.contains("exceeded quota"));
                System.out.println("  kubectl create configmap: " + refusal.strip());
                assertThat(refusal).contains(QUOTA);
                kubectl.apply(OTHERS).orThrow();
                kubectl.run("auth", "can-i", "delete", "configmaps").orThrow();
                kubectl.run("label", "configmap", "large-0", "still=changed").orThrow();
                neighbour.run("create", "configmap", "one-more").orThrow();

                bulky.delete();
                System.out.println("  " + looked(hcp, Condition.Status.TRUE).message());
                await().atMost(LIMIT) // API servers also need a moment to drop a deleted policy
                        .until(
                                () -> kubectl.run("create", "configmap", "one-more"),
                                result -> !result.output().contains("exceeded quota"))
                        .orThrow();
                Figure.publish(
                        reporter,
                        String.format(
                                Locale.ROOT,
                                "the tenant reported %.1f MiB against a quota of %s (%.2f times the size in etcd); new objects were rejected, while Leases, Events, updates and"
                                        + " deletions still worked",
                                said,
                                QUOTA,
                                said / counted));
            }
            hcp.delete("acme").await(LIMIT);
            hcp.delete("globe").await(LIMIT);
        }
    }

    /**
     * Reconciles until the quota condition has the given status. The operator reconciles every minute, and API servers
     * update their size estimate once a minute.
     */
    private static Condition looked(HostedControlPlanes hcp, Condition.Status status) {
        return await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(5))
                .until(
                        () -> {
                            hcp.reconcile("acme").await(LIMIT);
                            return hcp.get("acme").orElseThrow().status().condition(Condition.WITHIN_QUOTA);
                        },
                        reported -> reported.filter(condition -> condition.status() == status)
                                .isPresent())
                .orElseThrow();
    }

    private static double mebibytes(HostedControlPlanes hcp) {
        return hcp.dataStore(RealStore.NAME).orElseThrow().usage().stream()
                        .filter(share -> share.tenant().equals(Optional.of("acme")))
                        .mapToLong(DataStoreShare::bytes)
                        .sum()
                / (double) (1 << 20);
    }
}
