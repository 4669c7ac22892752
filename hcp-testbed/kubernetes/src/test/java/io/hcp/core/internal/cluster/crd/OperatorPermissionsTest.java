package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.DataStore;
import io.hcp.core.internal.cluster.credentials.PodsCredentialsTest;
import io.hcp.core.internal.cluster.datastore.DataStoreResource;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.Rights;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The operator's roles grant exactly the permissions that it uses. All work is requested through custom resources, as
 * with {@code kubectl}.
 */
class OperatorPermissionsTest extends RequestedPods {
    private static final String TENANT = "TenantControlPlane acme";

    private final ClusterObject acme = description("acme")
            .with(Map.of("egressPolicy", "Restricted"), "spec", "networkProfile")
            .with(List.of("10.0.0.0/16"), "spec", "networkProfile", "underClusterCidrs")
            .with(
                    Map.of(
                            "konnectivity",
                            Map.of("enabled", true),
                            "manifests",
                            List.of(Map.of("configMapName", "cni"))),
                    "spec",
                    "addons");

    @Test
    void roles_ofTheOperator_areExactlyWhatItRequests() {
        world.applyAsOther(ClusterObject.named(Kind.CONFIG_MAP, "tenants", "cni"));
        begin(acme);
        recreateWithLateAnswers();
        upgrade();
        requestCredentialsAndSnapshots();
        restoreAndDelete();
        createAgainstAQuota();
        createAndDeleteADatabase();
        loseANode();
        routeByName();

        FakeUnderCluster operator = instances.element().cluster;
        SortedSet<String> used = new TreeSet<>(Rights.NOT_SIMULATED);
        used.addAll(
                List.of("get backups", "create backups")); // after a major upgrade, see scenario cloudnative-pg-archive

        operator.requests().forEach(request -> used.addAll(Rights.needed(request)));
        operator.followed().forEach(kind -> used.addAll(Rights.needed("follow " + kind)));
        assertThat(Rights.ofOperator()).containsExactlyInAnyOrderElementsOf(used);
    }

    private void apply(ClusterObject object) {
        world.applyAsOther(object);
        rest(Duration.ofMinutes(1));
    }

    /** The operator gets an object by name if the create request had no response and the retry finds that it exists. */
    private void recreateWithLateAnswers() {
        for (Kind kind : List.of(Kind.SERVICE_ACCOUNT, Kind.DISRUPTION_BUDGET, Kind.NETWORK_POLICY, Kind.SERVICE)) {
            instances.element().cluster.answerLate("apply " + kind, 1);
            world.destroy(kind + " acme");
            rest(Duration.ofMinutes(1));
        }
    }

    private void upgrade() {
        apply(acme.with("1.36.3", "spec", "kubernetes", "version")
                .with(5_000, "spec", "dataStore", "etcd", "snapshotCount")
                .with("9Gi", "spec", "dataStore", "etcd", "storage", "size")
                .with(false, "spec", "addons", "konnectivity", "enabled"));
        apply(description("older"));
        apply(ClusterObject.named(Kind.OPERATION, "tenants", "waves")
                .with(Map.of("tenantSelector", "", "upgrade", Map.of("version", "1.36.3")), "spec"));
    }

    private void requestCredentialsAndSnapshots() {
        apply(PodsCredentialsTest.kubeconfig("jane"));
        apply(PodsCredentialsTest.joinToken("node"));
        askForSnapshot("one");
        apply(ClusterObject.named(Kind.SNAPSHOT_SCHEDULE, "tenants", "often")
                .with(Map.of("recipient", KEY.recipient(), "interval", "10m", "keep", 1), "spec")
                .with(1, "status", "overdue"));
        rest(Duration.ofMinutes(25));
        world.destroy("TenantSnapshotSchedule often");
    }

    private void restoreAndDelete() {
        askForRestore("in-place", "one");
        rest(Duration.ofMinutes(2));
        world.destroy(TENANT);
        awaitDeletion();
        askForRestore("anew", "one");
        rest(Duration.ofMinutes(2));
        apply(description("acme")
                .with("1.36.3", "spec", "kubernetes", "version")
                .with("Retain", "spec", "lifecycle", "deletionPolicy"));
        world.destroy(TENANT);
        awaitDeletion();
    }

    private void createAgainstAQuota() {
        world.pods().refuse(pod -> true, "exceeded quota");
        apply(description("globe"));
        world.pods().refuse(pod -> false, "");
        rest(Duration.ofMinutes(1));
    }

    private void loseANode() {
        Stream.of("a", "b", "c", "d").forEach(world.machines()::start);
        apply(description("redundant").with(true, "spec", "highAvailability"));
        world.machines().lose("b");
        pass(Duration.ofSeconds(10));
        world.destroy("Node b");
        rest(Duration.ofMinutes(2));
    }

    private void createAndDeleteADatabase() {
        DataStore store = DataStore.builder()
                .name("databases")
                .cloudNativePg(c -> c.storageSize("1Gi")
                        .backup(b -> b.destinationPath("s3://backups/tenants")
                                .secretName("key")
                                .plugin(true)))
                .build();
        apply(DataStoreResource.fresh("tenants", store).object());
        world.destroy("DataStore databases");
        rest(Duration.ofMinutes(2));
    }

    private void routeByName() {
        ClusterObject routed = description("routed")
                .with(
                        Map.of("hostname", "routed.k8s.example", "gateway", Map.of("name", "shared")),
                        "spec",
                        "networkProfile");
        instances.element().cluster.answerLate("apply " + Kind.TLS_ROUTE, 1);
        apply(routed.with(true, "spec", "addons", "konnectivity", "enabled"));
        apply(routed);
        world.destroy("TenantControlPlane routed");
        rest(Duration.ofMinutes(2));
    }
}
