package io.hcp.core.internal.cluster.hibernation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSummary;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.credentials.PodsCredentialsTest;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.io.OutputStream;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PodsHibernationTest extends RequestedPods {
    private static final String TENANT = "TenantControlPlane acme";
    private static final Duration SOON = Duration.ofMinutes(2);

    private HostedControlPlanes hcp() {
        return instances.element().hcp;
    }

    private void edit(Object value, String... path) {
        world.applyAsOther(description("acme").with(value, path));
    }

    private void sleep() {
        edit(true, "spec", "lifecycle", "hibernated");
        rest(SOON);
        assertAsleep();
    }

    private List<String> pods() {
        return world.objects().keySet().stream()
                .filter(id -> id.startsWith("Pod acme"))
                .toList();
    }

    private void assertAsleep() {
        assertThat(phase("acme")).isEqualTo("Hibernated");
        assertThat(pods()).isEmpty();
    }

    private void assertAwake() {
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(hcp().get("acme").orElseThrow().status().ready()).isTrue();
        assertThat(stored()).containsExactly("one");
    }

    @Test
    void hibernate_thenWake_keepsAddressDataAndKeys() {
        begin(description("acme").with(3, "spec", "dataStore", "etcd", "members"));
        Supplier<List<Object>> kept =
                () -> Stream.of("Service acme", "Secret acme-ca", "PersistentVolumeClaim data-acme-etcd-2")
                        .<Object>map(id -> object(id).orElseThrow().uid())
                        .toList();
        List<Object> before = kept.get();

        ControlPlane asleep = hcp().hibernate("acme");
        asleep.operation().orElseThrow().await(LIMIT);

        assertAsleep();
        assertThat(asleep.status().hibernated()).isTrue();
        assertThat(asleep.status().condition(Condition.READY).orElseThrow().reason())
                .isEqualTo("Hibernated");
        assertThat(hcp().summaries(""))
                .extracting(TenantSummary::phase)
                .containsExactly(TenantSummary.Phase.HIBERNATED);
        assertThat(hcp().planMaintenance("acme").isEmpty()).isTrue();

        hcp().wake("acme").awaitReady(LIMIT);

        assertAwake();
        assertThat(kept.get()).isEqualTo(before);
        assertThat(hcp().plan("acme").isEmpty()).isTrue();
    }

    @Test
    @Tag("remedy")
    void calls_thatNeedTheApi_nameTheRemedy() {
        begin();
        sleep();
        ControlPlane tenant = hcp().get("acme").orElseThrow();

        assertThat(List.<ThrowingCallable>of(
                        () -> tenant.awaitReady(LIMIT),
                        () -> tenant.joinToken(Duration.ofHours(1)),
                        () -> tenant.snapshot(OutputStream.nullOutputStream(), KEY.recipient()),
                        () -> hcp().upgrades().start("acme", Upgrade.to("1.36.3"))))
                .allSatisfy(call -> assertThatThrownBy(call).hasMessageContaining("is hibernated. Remedy: call wake"));

        hcp().wake("acme").awaitReady(LIMIT);
        assertAwake();
    }

    @Test
    void awakeHours_ofATenantFromGit_areFollowedWithoutWritingTheSpec() {
        begin();
        LocalTime now =
                LocalTime.ofInstant(world.time().instant(), ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        edit(
                Map.of(
                        "start",
                        now.plusMinutes(20).toString(),
                        "end",
                        now.plusMinutes(10).toString()),
                "spec",
                "lifecycle",
                "awakeHours");
        long generation = object(TENANT).orElseThrow().generation();

        rest(Duration.ofMinutes(8));
        assertAwake();
        rest(Duration.ofMinutes(5));
        assertAsleep();
        rest(Duration.ofMinutes(9));
        assertAwake();
        assertThat(object(TENANT).orElseThrow().generation()).isEqualTo(generation);
    }

    @Test
    void operator_whileTheTenantSleeps_sendsNoRequestForIt() {
        begin();
        sleep();
        FakeUnderCluster cluster = instances.element().cluster;
        int before = cluster.requests().size();

        rest(Duration.ofMinutes(40));

        assertThat(cluster.requests().subList(before, cluster.requests().size()))
                .containsOnly("get Namespace");
    }

    @Test
    void longSleep_beforeKubeletCertificatesCouldExpire_isInterruptedAndRenewsCertificates() {
        begin();
        sleep();
        Supplier<Object> certificate =
                () -> object("Secret acme-apiserver").orElseThrow().object("data");
        Object before = certificate.get();

        world.time().advance(Duration.ofDays(31));
        rest(SOON);
        assertAwake();
        assertThat(hcp().get("acme")
                        .orElseThrow()
                        .status()
                        .condition(Condition.HIBERNATED)
                        .orElseThrow()
                        .reason())
                .isEqualTo("KeptAwake");
        rest(HibernationState.BRIEF_WAKE.plus(SOON));
        assertAsleep();

        world.destroy("Secret acme-apiserver");
        rest(SOON);
        assertAsleep();
        assertThat(certificate.get()).isNotEqualTo(before);
    }

    @Test
    void awakeHours_thatEndDuringARollout_areFollowedAfterIt() {
        begin();
        LocalTime now = LocalTime.ofInstant(world.time().instant(), ZoneOffset.UTC);
        rest(Duration.ofSeconds(57 - now.getSecond() + 60));
        LocalTime end = now.truncatedTo(ChronoUnit.MINUTES).plusMinutes(2);

        world.applyAsOther(description("acme")
                .with(
                        Map.of("start", end.minusHours(1).toString(), "end", end.toString()),
                        "spec",
                        "lifecycle",
                        "awakeHours")
                .with(3, "spec", "controlPlane", "replicas"));

        rest(Duration.ofMinutes(4));
        assertAsleep();
    }

    @Test
    @Tag("remedy")
    void kubeletCertificates_withAShortLifetime_ruleOutHibernation() {
        begin();
        Function<String, TenantControlPlane> signing = duration -> ACME.withLifecycle(l -> l.hibernated(true))
                .withControlPlane(c -> c.controllerManager(m -> m.putExtraArg("cluster-signing-duration", duration)));

        assertThatThrownBy(() -> hcp().plan(signing.apply("1h"))).hasMessageContaining("at least 12h");
        assertThat(hcp().plan(signing.apply("12h")).obstacles()).isEmpty();
    }

    @Test
    void briefWake_whosePodsStartLate_stillGivesTheKubeletsTime() {
        begin();
        sleep();
        world.breakPods(pod -> true);
        world.time().advance(Duration.ofDays(31));
        rest(HibernationState.BRIEF_WAKE.plus(SOON));

        world.breakPods(pod -> false);
        rest(Duration.ofMinutes(4));

        assertAwake();
        rest(HibernationState.BRIEF_WAKE.plus(SOON));
        assertAsleep();
    }

    @Test
    void hibernate_withOlderDefinitions_asksToUpdateThem() {
        begin();
        world.dropField("spec", "lifecycle", "hibernated");

        assertThatThrownBy(
                        () -> hcp().hibernate("acme").operation().orElseThrow().await(LIMIT))
                .hasMessageContaining("call install()");
    }

    @Test
    void annotation_withALaterTime_wakesTheTenantUntilThen() {
        begin();
        sleep();

        world.applyAsOther(description("acme")
                .with(true, "spec", "lifecycle", "hibernated")
                .withAnnotation(
                        HibernationState.AWAKE_UNTIL,
                        world.time().instant().plus(Duration.ofMinutes(20)).toString()));

        rest(Duration.ofMinutes(18));
        assertAwake();
        rest(Duration.ofMinutes(4));
        assertAsleep();
    }

    @Test
    void newMinorVersion_whileAsleep_isCheckedAndRolledOutInOneOperation() {
        begin();
        sleep();

        ControlPlane tenant = hcp().update("acme", spec -> spec.withKubernetesVersion("1.36.3"))
                .awaitReady(LIMIT);

        assertThat(tenant.operation().orElseThrow().plan().steps())
                .extracting(PlanStep::reason)
                .noneMatch(reason -> reason.contains("were not checked"));
        assertThat(status(TENANT, "version")).isEqualTo("1.36.3");
        rest(HibernationState.BRIEF_WAKE.plus(SOON));
        assertAsleep();
    }

    @Test
    void requestedUpgrade_whileAsleep_wakesTheTenant() {
        begin();
        sleep();

        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", "up")
                .with(Map.of("tenant", "acme", "upgrade", Map.of("version", "1.36.3")), "spec"));
        rest(Duration.ofMinutes(20));

        assertThat(status("TenantOperation up", "phase")).isEqualTo("Done");
        assertThat(status(TENANT, "version")).isEqualTo("1.36.3");
        assertAsleep();
    }

    @Test
    void revocationOfKeys_whileAsleep_wakesTheTenant() {
        begin();
        sleep();

        hcp().rotations().start("acme", Rotation.builder().revoke(true).build()).await(LIMIT);

        assertThat(hcp().rotations().status("acme").orElseThrow().stage()).isEqualTo(RotationStage.DONE);
        rest(HibernationState.BRIEF_WAKE.plus(SOON));
        assertAsleep();
    }

    @Test
    void rotation_inItsOverlap_keepsTheTenantAwakeUntilItsEnd() {
        begin();
        hcp().rotations()
                .start(
                        "acme",
                        Rotation.builder().overlap(Duration.ofMinutes(30)).build())
                .await(LIMIT);

        edit(true, "spec", "lifecycle", "hibernated");
        rest(Duration.ofMinutes(5));
        assertAwake();

        rest(Duration.ofMinutes(35));
        assertAsleep();
    }

    @Test
    void revocationOfACredential_whileAsleep_wakesTheTenant() {
        begin();
        world.applyAsOther(PodsCredentialsTest.kubeconfig("jane"));
        rest(Duration.ofMinutes(1));
        sleep();

        world.destroy("TenantKubeconfig jane");
        rest(SOON);

        assertThat(object("TenantKubeconfig jane")).isEmpty();
        assertAwake();
    }

    @Test
    void restore_whileAsleep_wakesTheTenantBriefly() {
        begin();
        askForSnapshot("one");
        rest(Duration.ofMinutes(1));
        put("two");
        sleep();

        askForRestore("back", "one");
        rest(SOON);
        assertAwake();

        rest(HibernationState.BRIEF_WAKE.plus(SOON));
        assertAsleep();
    }

    @Test
    void refusedSpec_thatAsksToWake_wakesTheTenant() {
        begin();
        sleep();

        edit(Map.of("NoSuchGate", true), "spec", "kubernetes", "featureGates");
        FakeUnderCluster cluster = world.open();
        try (Engine engine = new Engine(
                new ClusterBackend(cluster, cluster.time(), new Random(1)), new ListenerDispatch(HcpListener.NONE))) {
            engine.reconcileInBackground("acme").await(LIMIT);
        }

        assertThat(phase("acme")).isEqualTo("Blocked");
        assertThat(pods()).isNotEmpty();
    }

    @Test
    void claim_beingDeleted_keepsTheTenantAwake() {
        begin();
        world.destroy("PersistentVolumeClaim data-acme-etcd-0");

        edit(true, "spec", "lifecycle", "hibernated");
        rest(SOON);

        assertAwake();
    }

    @Test
    void tenant_ofClusterApi_refusesToSleep() {
        TenantControlPlane spec =
                ACME.withAnnotations(Map.of("controlplane.cluster.x-k8s.io/hcp-control-plane", "team/acme"));
        maintained().hcp.apply(spec).awaitReady(LIMIT);

        assertThatThrownBy(() -> hcp().hibernate("acme")).hasMessageContaining("NotWithClusterApi");
    }

    @Test
    void delete_whileAsleep_takesTheFinalSnapshot() {
        begin(leavingSnapshot());
        world.applyAsOther(leavingSnapshot().with(true, "spec", "lifecycle", "hibernated"));
        rest(SOON);
        assertAsleep();

        world.destroy(TENANT);
        awaitDeletion();

        assertThat(object(TENANT)).isEmpty();
        assertThat(snapshots()).singleElement().matches(snapshot -> new Request(snapshot).isDone());
    }
}
