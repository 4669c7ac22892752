package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.Condition.Status;
import io.hcp.api.DataStoreShare;
import io.hcp.api.DataStoreStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.Component;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tenants in pods that share an etcd, from creation to deletion. */
class PodsSharedEtcdTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String STORE = "DataStore shared";
    private static final TenantControlPlane ACME = SharingWorld.tenant("acme", "t234bcdfghjkmnpq");
    private static final TenantControlPlane GLOBE = SharingWorld.tenant("globe", "t345cdfghjkmnpqr");

    private final UnderWorld world = SharingWorld.open();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    @AfterEach
    void close() {
        hcp.close();
    }

    private void create(TenantControlPlane tenant) {
        hcp.apply(tenant).awaitReady(LIMIT);
    }

    private void delete(String tenant) {
        hcp.delete(tenant).await(LIMIT);
    }

    private static String id(TenantControlPlane tenant) {
        return tenant.tenantId().orElseThrow();
    }

    private boolean hasKeys(TenantControlPlane tenant) {
        return !world.etcd().entries(KeyRange.below("/" + id(tenant) + "/")).isEmpty();
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream().map(PlanStep::id).toList();
    }

    private ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    private static HcpException failure(ThrowingCallable call) {
        return catchThrowableOfType(HcpException.class, call);
    }

    private static Problem problem(ThrowingCallable call) {
        return catchThrowableOfType(InvalidSpecException.class, call).problems().get(0);
    }

    @Test
    void apply_sharingTenant_hasNoObjectOfAnEtcdAndIsLetIn() {
        assertThat(steps(hcp.plan(ACME))).contains("admit to datastore").doesNotContain("start datastore");

        create(ACME);

        assertThat(world.objects().keySet())
                .filteredOn(id -> !id.startsWith("Pod "))
                .map(id -> id.replaceFirst("startup-.*", "startup"))
                .containsExactlyInAnyOrder(
                        STORE,
                        "Secret acme.startup",
                        "Secret etcd-root",
                        "Secret etcd-tenants",
                        "TenantControlPlane acme",
                        "Deployment acme",
                        "PodDisruptionBudget acme",
                        "Service acme",
                        "ServiceAccount acme",
                        "Secret acme-ca",
                        "Secret acme-proxy",
                        "Secret acme-sa",
                        "Secret acme-apiserver",
                        "Secret acme-controller-manager",
                        "Secret acme-scheduler",
                        "Secret acme-kubeconfig");
        assertThat(world.etcd().users()).containsOnlyKeys("root", id(ACME));
        assertThat(hasKeys(ACME)).isTrue();
        assertThat(object(STORE).texts("metadata", "finalizers"))
                .containsExactly("acme.tenants.tenant.hcp.io/" + id(ACME));
        assertThat(hcp.plan(ACME).isEmpty()).isTrue();
        assertThat(hcp.get("acme").orElseThrow().status().ready()).isTrue();
        assertThat(hcp.get("acme").orElseThrow().status().components()).doesNotContainKey(Component.ETCD);
        assertThat(hcp.get("acme").orElseThrow().certificates())
                .anyMatch(certificate -> certificate.name().equals("apiserver-etcd-client")
                        && certificate.subject().equals("CN=" + id(ACME)));
    }

    @Test
    void delete_oneOfTwo_leavesNothingOfItAndAllOfTheOther() {
        create(ACME);
        create(GLOBE);

        assertThat(steps(hcp.planDelete("acme")))
                .containsExactly("mark deletion", "stop control plane", "wipe part of datastore", "remove objects");
        delete("acme");

        assertThat(hasKeys(ACME)).isFalse();
        assertThat(world.etcd().users()).containsOnlyKeys("root", id(GLOBE));
        assertThat(world.etcd().roles()).containsOnlyKeys(id(GLOBE));
        assertThat(object(STORE).texts("metadata", "finalizers"))
                .containsExactly("globe.tenants.tenant.hcp.io/" + id(GLOBE));
        assertThat(hasKeys(GLOBE)).isTrue();
        assertThat(hcp.plan(GLOBE).isEmpty()).isTrue();
    }

    @Test
    void delete_retaining_keepsTheDataAndRevokesAccess_untilItComesBack() {
        TenantControlPlane kept = ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
        create(kept);

        delete("acme");

        assertThat(hasKeys(ACME)).isTrue();
        assertThat(world.etcd().users()).containsOnlyKeys("root");
        assertThat(object(STORE).texts("metadata", "finalizers")).isEmpty();

        create(kept);

        assertThat(world.etcd().users()).containsKey(id(ACME));
        assertThat(hcp.plan(kept).isEmpty()).isTrue();
    }

    @Test
    void plan_permissionsRevoked_isDriftAndPutRight() {
        create(ACME);
        SharingWorld.asRoot(world, etcd -> etcd.auth().deleteUser(id(ACME)));

        assertThat(steps(hcp.plan("acme"))).containsExactly("admit to datastore", "await rollout", "await readiness");

        hcp.reconcile("acme").await(LIMIT);
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
    }

    @Test
    void plan_dataGone_isBlocked() {
        create(ACME);
        SharingWorld.asRoot(world, etcd -> etcd.keys().delete(KeyRange.below("/" + id(ACME) + "/")));

        HcpException thrown = failure(() -> hcp.apply(ACME));

        assertThat(thrown.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(thrown).hasMessageContaining("datastore \"shared\" no longer has the data of tenant \"acme\"");
    }

    @Test
    void plan_otherCaOfTheMembers_rollsTheControlPlaneAlone() {
        create(ACME);
        SharingWorld.exchangeAuthority(world);

        assertThat(steps(hcp.plan("acme")))
                .containsExactly("issue certificates", "roll control plane", "await rollout", "await readiness");
    }

    @Test
    void apply_unknownStore_isAProblemAndNothingIsWritten() {
        assertThat(problem(() -> hcp.apply(ACME.withDataStore(d -> d.name("nowhere")))))
                .isEqualTo(new Problem(
                        "DataStoreUnknown",
                        "spec.dataStore.name",
                        "nowhere",
                        "apply a DataStore of this name first, or use one of [shared]"));
        assertThat(world.objects()).doesNotContainKey("TenantControlPlane acme");
    }

    @Test
    void apply_idOfAnotherTenant_isRefusedAndNothingIsWritten() {
        create(ACME);

        Problem taken = problem(() -> hcp.apply(SharingWorld.tenant("globe", id(ACME))));

        assertThat(taken.code()).isEqualTo("TenantIdTaken");
        assertThat(taken.remedy()).contains("\"acme\"");
        assertThat(world.objects()).doesNotContainKey("TenantControlPlane globe");
    }

    @Test
    void apply_storeWrittenByOthersThatIsNotSafe_isNotUsed() {
        world.etcd().version("3.6.9");
        world.applyAsOther(object(STORE).with(null, "metadata", "uid").with("other", "metadata", "name"));

        HcpException thrown = failure(() -> hcp.apply(ACME.withDataStore(d -> d.name("other"))));

        assertThat(thrown.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(thrown.remedy()).contains("3.6.14");
        assertThat(world.objects()).doesNotContainKey("TenantControlPlane acme");
    }

    @Test
    void deleteDataStore_inUse_isBlocked_thenForgotten() {
        create(ACME);

        HcpException used = failure(() -> hcp.deleteDataStore("shared"));
        delete("acme");
        hcp.deleteDataStore("shared");

        assertThat(used.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(used).hasMessageContaining("datastore \"shared\" is used by [acme]");
        assertThat(hcp.dataStores()).isEmpty();
        assertThat(failure(() -> hcp.deleteDataStore("shared")).kind()).isEqualTo(ErrorKind.NOT_FOUND);
    }

    /** For example, a tenant of another namespace or of the local backend has the same id. */
    @Test
    void apply_unknownUserHasTheTenantId_isBlocked() {
        SharingWorld.asRoot(world, etcd -> new EtcdTenancy(etcd, id(ACME)).ensure());

        HcpException thrown = failure(() -> hcp.apply(ACME));

        assertThat(thrown.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(thrown).hasMessageContaining("but this installation has no record of that tenant");
        assertThat(world.objects()).doesNotContainKey("TenantControlPlane acme");
    }

    /** A later library version may have written its spec. */
    @Test
    void deleteDataStore_usedByTenantThatCannotBeUnderstood_isBlocked() {
        create(ACME);
        world.applyAsOther(object("TenantControlPlane acme").with("what?", "spec", "unknown"));

        assertThat(failure(() -> hcp.deleteDataStore("shared")))
                .hasMessageContaining("the datastore is used by [acme], whose specs cannot be parsed");
        assertThat(object(STORE).texts("metadata", "finalizers")).hasSize(1);
    }

    @Test
    void deletedByOthers_inUse_staysForItsTenantsAndTakesNoMore() {
        create(ACME);
        world.destroy(STORE);

        assertThat(hcp.plan(ACME).isEmpty()).isTrue();
        assertThat(failure(() -> hcp.apply(GLOBE)))
                .hasMessageContaining("datastore \"shared\" is being deleted")
                .extracting(HcpException::kind)
                .isEqualTo(ErrorKind.BLOCKED);

        delete("acme");

        assertThat(hasKeys(ACME)).isFalse();
        assertThat(world.objects()).doesNotContainKey(STORE);
    }

    /** Runs an action once, between two requests of another process. */
    private static void onceAsked(FakeUnderCluster cluster, String request, Runnable work) {
        cluster.later(Duration.ofMillis(1), () -> {
            if (cluster.requests().contains(request)) {
                work.run();
            } else {
                onceAsked(cluster, request, work);
            }
        });
    }

    @Test
    void deleteDataStore_tenantBeginsMeanwhile_isBlocked() {
        FakeUnderCluster cluster = world.open();
        onceAsked(cluster, "list TenantControlPlane", () -> create(ACME));

        try (HostedControlPlanes other = InMemoryPods.on(cluster)) {
            assertThat(failure(() -> other.deleteDataStore("shared")))
                    .hasMessageContaining("datastore \"shared\" is used by [acme]");
        }

        assertThat(object(STORE).isDeleting()).isFalse();
        assertThat(hcp.plan(ACME).isEmpty()).isTrue();
    }

    @Test
    void apply_storeIsDeletedMeanwhile_failsAndLeavesNothingInTheEtcd() {
        FakeUnderCluster cluster = world.open();
        onceAsked(
                cluster,
                "list PersistentVolumeClaim",
                () -> onceAsked(cluster, "get Secret", () -> hcp.deleteDataStore("shared")));

        try (HostedControlPlanes other = InMemoryPods.on(cluster)) {
            assertThat(failure(() -> other.apply(ACME).awaitReady(LIMIT)))
                    .hasMessageContaining("apply a DataStore of this name first");
        }
        delete("acme");

        assertThat(world.etcd().users()).containsOnlyKeys("root");
        assertThat(world.objects().keySet()).containsExactly("Secret etcd-root", "Secret etcd-tenants");
    }

    @Test
    void apply_twoWithOneIdAtOnce_oneGetsIt() {
        FakeUnderCluster cluster = world.open();
        onceAsked(cluster, "create TenantControlPlane", () -> create(SharingWorld.tenant("globe", id(ACME))));

        try (HostedControlPlanes other = InMemoryPods.on(cluster)) {
            assertThat(failure(() -> other.apply(ACME).awaitReady(LIMIT))).hasMessageContaining("TenantIdTaken");
        }

        delete("acme"); // this tenant has no data there, only the other tenant's id
        assertThat(hasKeys(ACME)).isTrue();
        assertThat(hcp.plan("globe").isEmpty()).isTrue();
        assertThat(object(STORE).texts("metadata", "finalizers"))
                .containsExactly("globe.tenants.tenant.hcp.io/" + id(ACME));
    }

    @Test
    void delete_wayToTheStoreTakenAway_continuesOnlyIfTheStoreIsDeletedToo() {
        create(ACME);
        world.destroy("Secret etcd-root");

        HcpException thrown = failure(() -> hcp.delete("acme"));
        world.destroy(STORE);
        delete("acme");

        assertThat(thrown).hasMessageContaining("Secret etcd-root does not exist in namespace tenants");
        assertThat(world.objects().keySet()).containsExactly("Secret etcd-tenants");
    }

    @Test
    void delete_tenantWhoseStoreNeverWas_isFinished() {
        world.applyAsOther(ClusterObject.named(Kind.TENANT, "tenants", "acme")
                .with(
                        Map.of(
                                "kubernetes", Map.of("version", "1.35.4"),
                                "tenantId", id(ACME),
                                "dataStore", Map.of("name", "nowhere")),
                        "spec"));

        delete("acme");

        assertThat(world.objects()).doesNotContainKey("TenantControlPlane acme");
    }

    @Test
    void status_usedAndUsable_reportsTenantsAndUsage() {
        create(ACME);
        create(GLOBE);

        DataStoreStatus status = hcp.dataStore("shared").orElseThrow().status();

        assertThat(status.ready().status()).isEqualTo(Status.TRUE);
        assertThat(status.usedBy()).containsExactly("acme", "globe");
        assertThat(hcp.dataStore("shared").orElseThrow().usage())
                .extracting(DataStoreShare::tenantId)
                .containsExactly(id(ACME), id(GLOBE));
    }
}
