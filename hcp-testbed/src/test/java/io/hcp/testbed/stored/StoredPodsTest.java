package io.hcp.testbed.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.progress.OperationState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.maintain.Maintainer;
import io.hcp.core.internal.maintain.MaintenancePace;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests tenants in pods that the first released version stored: with each kind of datastore in a fake under cluster,
 * and with a dedicated etcd on a real API server.
 */
@ParameterizedClass
@ValueSource(strings = {StoredWorld.IMAGINED, StoredWorld.SERVED})
class StoredPodsTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);

    /**
     * Patterns for the stored fields that this version may change when it reconciles. Each needs a reason, and none may
     * be below {@code spec.template}, since that would replace pods.
     */
    private static final List<String> ALLOWED = List.of(
            "TenantControlPlane .*: status\\.journal", // records the last operation, the reconciliation
            "TenantControlPlane .*: status\\.reconciledSpec", // not recorded by earlier versions
            // The data record, which earlier versions ignore.
            "TenantControlPlane .*: status\\.dataRecord",
            "Secret .*-ca: metadata\\.annotations\\.hcp\\.io/data-record",
            "TenantControlPlane .*: status\\.conditions\\.HighlyAvailable\\..*", // not in earlier versions
            "DataStore .*: status\\.checkedAt",
            // Messages are for people, and were reworded. Status, reason and transition time must not change.
            "(TenantControlPlane|DataStore) .*: status\\.conditions\\.\\w+\\.message",
            "DataStore .*: status\\.conditions\\.(Isolated|VersionCurrent)\\..*", // not in earlier versions

            // The garbage collector must not delete a PostgreSQL cluster while tenants use it.
            "(Cluster|Secret|ScheduledBackup) operated.*:"
                    + " metadata\\.(ownerReferences|labels\\.hcp\\.io/datastore-uid).*",
            "DataStore operated: metadata\\.finalizers");

    private final StoredWorld stored;
    private final UnderWorld world;
    private final FakeUnderCluster cluster;
    private final ClusterBackend backend;
    private final HostedControlPlanes hcp;
    private final Set<String> lookedAt = ConcurrentHashMap.newKeySet();

    StoredPodsTest(String file) {
        stored = StoredWorld.open("format-1", file);
        world = stored.world();
        cluster = world.open();
        backend = new ClusterBackend(stored.connected(cluster), world.time(), new Random(1));
        hcp = HostedControlPlanes.on(backend, new HcpListener() {
            @Override
            public void operationEnded(String tenant, String operation, OperationState state) {
                lookedAt.add(tenant + " " + state);
            }
        });
    }

    @AfterEach
    void close() {
        hcp.close();
    }

    private Set<String> tenants() {
        return stored.descriptions().keySet();
    }

    private ControlPlane tenant(String name) {
        return hcp.get(name).orElseThrow();
    }

    private String described(String name) {
        return Objects.requireNonNull(stored.descriptions().get(name));
    }

    private ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    private static List<String> unexpected(
            SortedMap<String, ClusterObject> before, SortedMap<String, ClusterObject> after) {
        return Changes.between(before, after).stream()
                .filter(change -> ALLOWED.stream().noneMatch(change::matches))
                .toList();
    }

    @Test
    void list_storedTenants_areAllThereAndReady() {
        assertThat(hcp.list().stream().map(tenant -> tenant.spec().name())).containsExactlyElementsOf(tenants());
        assertThat(hcp.list())
                .allSatisfy(tenant -> assertThat(tenant.status().ready())
                        .as(tenant.spec().name() + " " + tenant.status())
                        .isTrue());
    }

    @Test
    void get_storedTenants_haveTheSameSpec() {
        for (String name : tenants()) {
            String specified = described(name);

            assertThat(Manifests.toYaml(tenant(name).spec())).isEqualTo(specified);
            assertThat(tenant(name).spec()).isEqualTo(Manifests.read(specified));
            assertThat(tenant(name).kubeconfig(k -> k.user("ops")))
                    .contains(object("Secret " + name + "-ca")
                            .text("data", "tls.crt")
                            .orElseThrow());
        }
    }

    @Test
    void plan_storedTenants_isEmpty() {
        for (String name : tenants()) {
            assertThat(hcp.plan(name).steps()).isEmpty();
            assertThat(hcp.plan(tenant(name).spec()).steps()).isEmpty();
            assertThat(hcp.plan(Manifests.read(described(name))).obstacles()).isEmpty();
        }
    }

    /** The first version would sign with the revoked CA, so it must not modify these tenants afterwards. */
    @Test
    void rotation_storedTenants_endsWithARevisionThatTheFirstVersionDoesNotKnow() {
        for (String name : tenants()) {
            hcp.rotations()
                    .start(name, Rotation.revoking(RotatedKey.CLUSTER_AUTHORITY))
                    .await(LIMIT);

            assertThat(tenant(name).status().ready()).as(name).isTrue();
            assertThat(new TenantResource(object("TenantControlPlane " + name))
                            .record()
                            .renderRevision())
                    .isGreaterThan(Blueprint.FIRST_VERSIONS_REVISION);
        }
    }

    @Test
    void reconcile_storedTenants_writesTheDataRecord() {
        for (String name : tenants()) {
            hcp.reconcile(name).await(LIMIT);

            assertThat(DataRecord.on(object("Secret " + name + "-ca"))).as(name).isPresent();
        }
    }

    @Test
    void apply_storedTenants_changesNothing() {
        for (String name : tenants()) {
            SortedMap<String, ClusterObject> before = world.objects();

            hcp.apply(tenant(name).spec()).awaitReady(LIMIT);
            hcp.reconcile(name).await(LIMIT);

            assertThat(unexpected(before, world.objects())).isEmpty();
        }
    }

    @Test
    void maintain_storedTenants_changesNothingAndReplacesNoPod() {
        SortedMap<String, ClusterObject> before = world.objects();
        Queue<Runnable> polls = new ConcurrentLinkedQueue<>();
        Maintainer maintainer = new Maintainer(
                backend.maintenance().orElseThrow(), hcp::reconcile, MaintenancePace.DEFAULT, polls::add);
        maintainer.start();
        for (int minute = 0; minute < 120; minute += 10) {
            world.time().advance(Duration.ofMinutes(10));
            cluster.pass(Duration.ofSeconds(1));
            for (Runnable onPoll = polls.poll(); onPoll != null; onPoll = polls.poll()) {
                onPoll.run();
            }
        }
        maintainer.close();

        assertThat(lookedAt)
                .containsExactlyInAnyOrderElementsOf(
                        tenants().stream().map(name -> name + " DONE").toList());
        assertThat(unexpected(before, world.objects())).isEmpty();
    }

    @Test
    void delete_storedTenants_leavesTheOthersAsTheyWere() {
        for (String name : tenants()) {
            TenantControlPlane spec = tenant(name).spec();
            SortedMap<String, ClusterObject> others = without(name);

            hcp.apply(spec.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE)))
                    .awaitReady(LIMIT);
            hcp.delete(name).await(LIMIT);

            assertThat(world.objects().values())
                    .noneMatch(object -> object.label("hcp.io/tenant").equals(Optional.of(name)));
            assertThat(unexpected(others, without(name))).allMatch(change -> change.startsWith("DataStore "));
        }
    }

    @Test
    void apply_retainedTenant_hasItsCasAndVolumeBack() {
        ClusterObject authority = object("Secret retained-ca");
        ClusterObject claim = object("PersistentVolumeClaim data-retained-etcd-0");

        hcp.apply(TenantControlPlane.builder()
                        .name("retained")
                        .tenantId(
                                authority.annotation(TenantResource.RETAINED_ID).orElseThrow())
                        .kubernetesVersion("1.36.3")
                        .build())
                .awaitReady(LIMIT);

        assertThat(object(authority.id()).object("data")).isEqualTo(authority.object("data"));
        assertThat(object(claim.id()).uid()).isEqualTo(claim.uid());
    }

    @Test
    void dataStores_stored_areReadyAndHaveTheirTenants() {
        List<String> all = List.of(
                "operated [shares-cloudnativepg] Serving",
                "relational [shares-postgresql] Serving",
                "shared [shares] Serving");
        assertThat(hcp.dataStores())
                .extracting(store -> store.spec().name() + " " + store.status().usedBy() + " "
                        + store.status().ready().reason())
                .containsExactlyElementsOf(tenants().contains("shares") ? all : List.of());
    }

    private SortedMap<String, ClusterObject> without(String tenant) {
        return world.objects().entrySet().stream()
                .filter(entry -> !entry.getValue().label("hcp.io/tenant").equals(Optional.of(tenant)))
                .filter(entry -> !entry.getKey().equals("TenantControlPlane " + tenant))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, TreeMap::new));
    }
}
