package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of etcd that start without data never found an etcd beside the one that has the tenant's. */
class PodsMembersTest {
    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final KeyRange PODS = KeyRange.below("/registry/pods/");
    private static final TenantControlPlane ONE = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .tenantId("t234bcdfghjkmnpq")
            .lifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN))
            .build();
    private static final TenantControlPlane THREE = ONE.withDataStore(d -> d.etcd(e -> e.members(3)));
    /** Every write is much, and adds little. */
    private static final int STRIDE = 7;

    private static final String CLAIM = "PersistentVolumeClaim data-acme-etcd-";

    private static void on(FakeUnderCluster cluster, Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            work.accept(hcp);
        }
    }

    private static void apply(UnderWorld world, TenantControlPlane tenant) {
        on(world.open(), hcp -> hcp.apply(tenant).awaitReady(LIMIT));
    }

    private static void reconcile(UnderWorld world) {
        on(world.open(), hcp -> hcp.reconcile("acme").await(LIMIT));
    }

    /** A tenant that has stored something, and whose volumes are noted. */
    private static UnderWorld created(TenantControlPlane tenant) {
        UnderWorld world = new UnderWorld();
        apply(world, tenant);
        FakeEtcd etcd = world.ownEtcd("acme-etcd");
        try (EtcdClient client = new ContractEtcd(etcd.connector(), etcd.endpoints(), AUTHORITY).as("root")) {
            var _ = client.keys().put(List.of(new KeyValue(Octets.utf8("/registry/pods/x"), Octets.utf8("1"), 0)));
        }
        reconcile(world);
        return world;
    }

    private static UnderWorld retained(TenantControlPlane tenant) {
        UnderWorld world = created(tenant);
        on(world.open(), hcp -> hcp.delete("acme").await(LIMIT));
        return world;
    }

    private static void assertAllHaveTheData(UnderWorld world, int members, String what) {
        List<FakeEtcd> etcds = IntStream.range(0, members)
                .mapToObj(number -> world.etcdOfMember("acme-etcd-" + number).orElseThrow())
                .distinct()
                .toList();
        assertThat(etcds).as("etcds of members, %s", what).hasSize(1);
        assertThat(etcds.get(0).entries(PODS)).as(what).hasSize(1);
        try (EtcdClient client =
                new ContractEtcd(etcds.get(0).connector(), etcds.get(0).endpoints(), AUTHORITY).as("root")) {
            assertThat(client.cluster().members()).as(what).hasSize(members).noneMatch(Member::learner);
        }
        on(world.open(), hcp -> {
            hcp.get("acme").orElseThrow().awaitReady(LIMIT);
            assertThat(hcp.plan("acme").steps()).as(what).isEmpty();
        });
    }

    @Test
    @Tag("data-safety")
    void apply_retainedTenantWithMoreMembers_allHaveItsData() {
        UnderWorld world = retained(ONE);
        apply(world, THREE);
        assertAllHaveTheData(world, 3, "returned");
    }

    /** The others have the tenant's data, which was to go until somebody changed the policy. */
    @Test
    @Tag("data-safety")
    void apply_retainSaidDuringTheDeletionOfATenantWithAnEmptyMember_allHaveItsData() {
        UnderWorld world = created(THREE.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE)));
        world.breakPods(pod -> pod.name().equals("acme-etcd-0"));
        world.destroy(CLAIM + 0);
        world.destroy("Pod acme-etcd-0");
        world.time().advance(Duration.ofMinutes(1));
        FakeUnderCluster cluster = world.open();
        retainOnceStopped(world, cluster);
        on(cluster, hcp -> hcp.delete("acme").await(LIMIT));
        world.breakPods(pod -> false);

        apply(world, THREE);

        assertAllHaveTheData(world, 3, "returned");
    }

    private static void retainOnceStopped(UnderWorld world, FakeUnderCluster cluster) {
        cluster.later(Duration.ofMillis(1), () -> {
            if (world.objects().containsKey("Deployment acme")) {
                retainOnceStopped(world, cluster);
            } else {
                world.applyAsOther(ClusterObject.named(Kind.TENANT, "tenants", "acme")
                        .with("Retain", "spec", "lifecycle", "deletionPolicy"));
            }
        });
    }

    @Test
    void apply_killedAtEachWriteOfAReturnWithMoreMembers_allHaveItsData() {
        FakeUnderCluster whole = retained(ONE).open();
        on(whole, hcp -> hcp.apply(THREE).awaitReady(LIMIT));
        for (long write = 3; write <= whole.writes(); write += STRIDE) {
            UnderWorld world = retained(ONE);
            FakeUnderCluster victim = world.open().crashAt(write, write % 2 == 0);
            try {
                on(victim, hcp -> hcp.apply(THREE).awaitReady(LIMIT));
            } catch (HcpException | Crashed e) {
                assertThat(victim.isCrashed()).as("%s", e).isTrue();
            }
            world.time().advance(UnderWorld.LEASE_LASTS);
            apply(world, THREE);
            assertAllHaveTheData(world, 3, "killed at write " + write);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void apply_retainedTenantWithoutOneClaim_allHaveItsData(int lost) {
        UnderWorld world = retained(THREE);
        world.destroy(CLAIM + lost);
        apply(world, THREE);
        assertAllHaveTheData(world, 3, "returned");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void reconcile_statefulSetAndOneClaimDeleted_allHaveTheData(int lost) {
        UnderWorld world = created(THREE);
        world.destroy("StatefulSet acme-etcd");
        world.destroy(CLAIM + lost);
        reconcile(world);
        assertAllHaveTheData(world, 3, "mended");
    }

    private static ClusterObject own(UnderWorld world) {
        return Objects.requireNonNull(world.objects().get("TenantControlPlane acme"));
    }

    private static void edit(UnderWorld world, UnaryOperator<ClusterObject> change) {
        try (FakeUnderCluster cluster = world.open();
                Lease lease = cluster.acquire("acme")) {
            var _ = cluster.objects().replace(lease, change.apply(own(world)));
        }
    }

    /** As an earlier version of this library made it. */
    private static void renderByRevision(UnderWorld world, int revision) {
        edit(
                world,
                resource -> resource.with(
                        "{\"renderRevision\":" + revision + "}",
                        "metadata",
                        "annotations",
                        TenantResource.RECORD_ANNOTATION));
        reconcile(world);
        reconcile(world);
        assertThat(revision(world)).isEqualTo(revision);
    }

    private static int revision(UnderWorld world) {
        return new TenantResource(own(world)).record().renderRevision();
    }

    private static void loseVolumes(UnderWorld world, int... members) {
        for (int member : members) {
            world.destroy(CLAIM + member);
            world.destroy("Pod acme-etcd-" + member);
        }
        world.time().advance(Duration.ofMinutes(1));
    }

    /** Does what a remedy says with kubectl. */
    private static void annotateAsTold(UnderWorld world, String remedy) {
        Matcher matcher = Pattern.compile("kubectl annotate tcp acme ([a-z./-]+)=([a-z0-9-]+)")
                .matcher(remedy);
        assertThat(matcher.find()).as(remedy).isTrue();
        edit(world, resource -> resource.with(matcher.group(2), "metadata", "annotations", matcher.group(1)));
    }

    private static HcpException blocked(UnderWorld world) {
        HcpException refused = catchThrowableOfType(HcpException.class, () -> reconcile(world));
        assertThat(refused).isNotNull();
        assertThat(refused.kind()).isEqualTo(ErrorKind.BLOCKED);
        return refused;
    }

    private static UnderWorld grown() {
        UnderWorld world = created(ONE);
        apply(world, THREE);
        reconcile(world);
        return world;
    }

    @Test
    @Tag("data-safety")
    @Tag("remedy")
    void reconcile_grownTenantLosesTwoVolumes_noneFoundsAnEtcdAndTheRemedySavesTheData() {
        UnderWorld world = grown();
        loseVolumes(world, 1, 2);

        assertThat(world.etcdOfMember("acme-etcd-1")).isEmpty();
        HcpException refused = blocked(world);
        assertThat(refused).hasMessageContaining("only data-acme-etcd-0 of the 3 volumes of tenant \"acme\" is left");
        annotateAsTold(world, refused.remedy());
        reconcile(world);

        assertAllHaveTheData(world, 3, "recovered");
        assertThat(own(world).annotation(TenantResource.RECOVER_FROM)).isEmpty();
    }

    /** By their rules new members may found an etcd: that must not be taken for the tenant's. */
    @ParameterizedTest
    @CsvSource({"2, 0", "2, 1", "2, 2", "4, 0", "4, 1", "4, 2"})
    @Tag("remedy")
    void reconcile_onlyOneOfThreeVolumesLeft_theRemedySavesItsData(int revision, int left) {
        UnderWorld world = created(THREE);
        renderByRevision(world, revision);
        loseVolumes(
                world, IntStream.range(0, 3).filter(member -> member != left).toArray());

        HcpException refused = blocked(world);
        annotateAsTold(world, refused.remedy());
        reconcile(world);

        assertAllHaveTheData(world, 3, "recovered");
        assertThat(revision(world)).isEqualTo(revision);
    }

    @Test
    void reconcile_killedAtEachWriteOfARecovery_allHaveTheData() {
        UnderWorld undisturbed = grown();
        loseVolumes(undisturbed, 1, 2);
        annotateAsTold(undisturbed, blocked(undisturbed).remedy());
        FakeUnderCluster whole = undisturbed.open();
        on(whole, hcp -> hcp.reconcile("acme").await(LIMIT));
        for (long write = 3; write <= whole.writes(); write += STRIDE) {
            UnderWorld world = grown();
            loseVolumes(world, 1, 2);
            annotateAsTold(world, blocked(world).remedy());
            FakeUnderCluster victim = world.open().crashAt(write, write % 2 == 0);
            try {
                on(victim, hcp -> hcp.reconcile("acme").await(LIMIT));
            } catch (HcpException | Crashed e) {
                assertThat(victim.isCrashed()).as("%s", e).isTrue();
            }
            world.time().advance(UnderWorld.LEASE_LASTS);
            reconcile(world);
            assertAllHaveTheData(world, 3, "killed at write " + write);
        }
    }

    /** A choice that nothing depends on takes nothing away. */
    @Test
    void reconcile_choiceWhileNothingIsLost_exchangesNothing() {
        UnderWorld world = created(THREE);
        List<String> before = members(world);
        edit(
                world,
                resource -> resource.with("data-acme-etcd-0", "metadata", "annotations", TenantResource.RECOVER_FROM));
        reconcile(world);
        assertThat(members(world)).isEqualTo(before);
        assertThat(own(world).annotation(TenantResource.RECOVER_FROM)).isEmpty();
    }

    private static List<String> members(UnderWorld world) {
        return world.objects().entrySet().stream()
                .filter(object -> object.getKey().startsWith("Pod acme-etcd-"))
                .map(object -> object.getValue().uid().orElseThrow())
                .toList();
    }

    @Test
    void plan_tenantOfOlderRules_getsNewerOnesOnlyWithAChangeOfItsMembers() {
        UnderWorld world = created(ONE);
        renderByRevision(world, 2);
        List<String> before = members(world);
        on(world.open(), hcp -> assertThat(hcp.plan(ONE).isEmpty()).isTrue());

        TenantControlPlane flag = ONE.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", "4")));
        apply(world, flag);
        assertThat(revision(world)).isEqualTo(2);
        assertThat(members(world)).isEqualTo(before);

        TenantControlPlane tuned = flag.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000L)));
        on(world.open(), hcp -> {
            Plan plan = hcp.plan(tuned);
            assertThat(plan.steps()).extracting(PlanStep::id).contains("adopt newer rules", "roll datastore");
            assertThat(plan.apiGap()).isPositive();
        });
        apply(world, tuned);
        assertThat(revision(world)).isEqualTo(4); // the latest one that leaves replicas alone
        assertAllHaveTheData(world, 1, "changed");
    }

    @Test
    void apply_tenantOfRevision5_getsLighterReplicasAndMembersEachWithTheirOwnRoll() {
        TenantControlPlane old = ONE.withControlPlane(c -> c.performanceProfile(PerformanceProfile.COMPACT));
        UnderWorld world = created(old);
        renderByRevision(world, 5);
        List<String> before = members(world);
        on(world.open(), hcp -> assertThat(hcp.plan(old).isEmpty()).isTrue());

        TenantControlPlane flag = old.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", "4")));
        apply(world, flag);
        assertThat(revision(world)).isEqualTo(6);
        assertThat(members(world)).isEqualTo(before);

        TenantControlPlane tuned = flag.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000L)));
        on(
                world.open(),
                hcp -> assertThat(hcp.plan(tuned).steps())
                        .extracting(PlanStep::id)
                        .doesNotContain("roll control plane"));
        apply(world, tuned);
        assertThat(revision(world)).isEqualTo(7);
    }

    /** Each change of the description brings the rules that change what it replaces anyway: replicas and agents first, members later. */
    @Test
    @Tag("data-safety")
    void plan_tunnelOfOlderRules_getsNewerOnesWithAChangeOfItsReplicas() {
        TenantControlPlane tunnel = ONE.withAddons(addons -> addons.konnectivity(true));
        UnderWorld world = created(tunnel);
        renderByRevision(world, 2);
        assertThat(tunnelOf(world)).contains("--sync-forever=true").doesNotContain("--kubeconfig-qps");
        on(world.open(), hcp -> assertThat(hcp.plan(tunnel).isEmpty()).isTrue());
        List<String> members = members(world);

        TenantControlPlane flag = tunnel.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", "4")));
        on(
                world.open(),
                hcp -> assertThat(hcp.plan(flag).steps())
                        .extracting(PlanStep::id)
                        .containsSubsequence("adopt newer rules", "roll control plane", "publish endpoint")
                        .doesNotContain("roll datastore"));
        apply(world, flag);
        assertThat(revision(world)).isEqualTo(3);
        assertThat(members(world)).isEqualTo(members);
        assertThat(tunnelOf(world))
                .contains("--kubeconfig-qps", "--server-id=$(POD_NAME)")
                .doesNotContain("--sync-forever=true");
        on(world.open(), hcp -> assertThat(hcp.plan(flag).isEmpty()).isTrue());

        TenantControlPlane tuned = flag.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000L)));
        on(
                world.open(),
                hcp -> assertThat(hcp.plan(tuned).steps())
                        .extracting(PlanStep::id)
                        .contains("adopt newer rules", "roll datastore")
                        .doesNotContain("roll control plane"));
        apply(world, tuned);
        assertThat(revision(world)).isEqualTo(4); // the latest one that leaves replicas alone
        assertAllHaveTheData(world, 1, "changed");
    }

    /** Its servers and its agents. */
    private static String tunnelOf(UnderWorld world) {
        return Objects.requireNonNull(world.objects().get("Deployment acme")).tree()
                + world.inside()
                        .read("acme", "/apis/apps/v1/namespaces/kube-system/daemonsets/konnectivity-agent")
                        .orElseThrow();
    }

    @Test
    void apply_newTenant_mayFoundItsEtcdOnlyUntilItServes() {
        UnderWorld world = new UnderWorld();
        FakeUnderCluster cluster = world.open();
        on(cluster, hcp -> hcp.apply(THREE).awaitReady(LIMIT));
        ClusterObject founders = Objects.requireNonNull(world.objects().get("Secret acme-etcd-founders"));
        assertThat(founders.text("data", "initial-cluster")).contains("bm9uZQ=="); // none
    }

    @Test
    void reconcile_foundersAsBeforeTheTenantServed_forbidsTheBootstrapAgain() {
        UnderWorld world = created(THREE);
        String id = "Secret acme-etcd-founders";
        ClusterObject closed = Objects.requireNonNull(world.objects().get(id));
        String member = Base64.getEncoder()
                .encodeToString("acme-etcd-0=https://acme-etcd-0.acme-etcd:2380".getBytes(StandardCharsets.UTF_8));
        world.applyAsOther(ClusterObject.named(Kind.SECRET, closed.namespace(), closed.name())
                .with(member, "data", "initial-cluster"));

        on(
                world.open(),
                hcp -> assertThat(hcp.plan("acme").steps())
                        .extracting(PlanStep::id)
                        .contains("issue certificates")
                        .doesNotContain("roll datastore", "roll control plane"));
        reconcile(world);

        assertThat(Objects.requireNonNull(world.objects().get(id)).object("data"))
                .isEqualTo(closed.object("data"));
        on(world.open(), hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
    }
}
