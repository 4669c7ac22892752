package io.hcp.testbed.fake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.Condition;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.state.StatusView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A managed etcd that is described, backed up and restored only with objects. */
class OperatedManagedEtcdTest {
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final String PODS = "/t234bcdfghjkmnpq/pods/";

    private final FakeCluster cluster = FakeCluster.start();
    private final UnderWorld world = cluster.namespace("tenants").world();

    @BeforeEach
    void create() {
        apply(Kind.DATA_STORE, "shared", Map.of("managedEtcd", Map.of()));
        apply(
                Kind.TENANT,
                "acme",
                Map.of(
                        "kubernetes", Map.of("version", "1.35.4"),
                        "tenantId", "t234bcdfghjkmnpq",
                        "lifecycle", Map.of("deletionPolicy", "Delete"),
                        "dataStore", Map.of("name", "shared")));
        assertThat(status("TenantControlPlane acme", "phase")).isEqualTo("Ready");
        write("one");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void apply(Kind kind, String name, Map<String, Object> spec) {
        world.applyAsOther(ClusterObject.named(kind, "tenants", name).with(spec, "spec"));
        cluster.settle();
    }

    private ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    private String status(String id, String field) {
        return object(id).text("status", field).orElse("");
    }

    private void write(String name) {
        world.ownEtcd("shared--etcd").store(new KeyValue(Octets.utf8(PODS + name), Octets.utf8(name), 0));
    }

    private List<String> stored() {
        return world.ownEtcd("shared--etcd").entries(KeyRange.below(PODS)).stream()
                .map(entry -> entry.value().text())
                .toList();
    }

    private void loseVolume() {
        world.destroy("PersistentVolumeClaim data-shared--etcd-1");
        world.destroy("Pod shared--etcd-1");
        cluster.advance(Duration.ofMinutes(4));
    }

    @Test
    void dataStore_refusedSpec_isStillRepaired() {
        apply(Kind.DATA_STORE, "shared", Map.of("managedEtcd", Map.of("version", "3.9.0")));
        loseVolume();

        assertThat(object("StatefulSet shared--etcd").number("status", "readyReplicas"))
                .isEqualTo(3);
        assertThat(object("DataStore shared").conditionMessage(Condition.READY, "False"))
                .hasValueSatisfying(message -> assertThat(message).contains("spec.managedEtcd.version"));
    }

    @Test
    void dataStore_memberCannotStart_saysSoAndStaysReady() {
        world.breakPods(pod -> pod.name().equals("shared--etcd-2"));
        cluster.advance(Duration.ofMinutes(3));

        assertThat(new StatusView(object("DataStore shared")).conditions())
                .extracting(Condition::type, Condition::status)
                .contains(
                        tuple(Condition.READY, Condition.Status.TRUE),
                        tuple(Condition.DATASTORE_MEMBERS_READY, Condition.Status.FALSE));
    }

    @Test
    @Tag("data-safety")
    void dataStore_deletedWhileInUse_isRepairedUntilItsLastTenantHasLeft() {
        world.destroy("DataStore shared", DeletionPropagation.FOREGROUND);
        loseVolume();

        assertThat(object("StatefulSet shared--etcd").number("status", "readyReplicas"))
                .isEqualTo(3);
        assertThat(stored()).containsExactly("one");

        world.destroy("TenantControlPlane acme");
        cluster.advance(Duration.ofMinutes(3));
        assertThat(world.objects().keySet()).isEmpty();
    }

    @Test
    @Tag("data-safety")
    void operation_scheduledSnapshot_restoresTheDatastoreOnce() {
        apply(
                Kind.SNAPSHOT_SCHEDULE,
                "often",
                Map.of("recipient", KEY.recipient(), "interval", "10m", "keep", 1, "dataStores", List.of("shared")));
        cluster.advance(Duration.ofMinutes(12));
        world.destroy("TenantSnapshotSchedule often");
        List<ClusterObject> snapshots = world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.SNAPSHOT))
                .toList();
        assertThat(snapshots)
                .singleElement()
                .matches(snapshot -> snapshot.name().startsWith("shared.datastore-often-"));
        assertThat(status(snapshots.get(0).id(), "tenantId")).isNotEmpty();
        write("later");
        cluster.namespace("tenants").putSecret("key", Map.of("identity", KEY.identity()));
        Map<String, Object> restore = Map.of(
                "dataStore",
                "shared",
                "restore",
                Map.of("snapshot", snapshots.get(0).name(), "identity", Map.of("secretName", "key")));

        apply(Kind.OPERATION, "back", restore);
        assertThat(status("TenantOperation back", "phase")).isEqualTo("Done");
        assertThat(stored()).containsExactly("one");

        apply(Kind.SNAPSHOT, "next", Map.of("dataStore", "shared", "recipient", KEY.recipient()));
        assertThat(status("TenantSnapshot next", "tenantId"))
                .isNotIn("", status(snapshots.get(0).id(), "tenantId"));

        write("two");
        world.destroy("TenantOperation back");
        apply(Kind.OPERATION, "back", restore);
        assertThat(status("TenantOperation back", "message")).contains("was already restored");
        assertThat(stored()).containsExactly("one", "two");
    }
}
