package io.hcp.core.internal.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.certificates.PodsForeignSecretsTest;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A newer version in the spec takes the same path as a requested upgrade. */
@Tag("data-safety")
class PodsVersionInSpecTest extends EncryptedPods {
    private static final TenantControlPlane OLD =
            ENCRYPTED.withKubernetesVersion("1.36.3").withControlPlane(c -> c.replicas(2));
    private static final TenantControlPlane NEW = OLD.withKubernetesVersion("1.37.2");
    private static final List<String> OLD_IMAGES = List.of("etcd:v3.6", "kube-apiserver:v1.36.3");
    private static final List<String> NEW_IMAGES = List.of("etcd:v3.7", "kube-apiserver:v1.37.2");

    private void breakRelease() {
        world.breakPods(pod -> UpgradedPods.runs(pod, "kube-apiserver:v1.37.2"));
    }

    private void setVersion(String version) {
        edit(OWN, tenant -> tenant.with(version, "spec", "kubernetes", "version"));
    }

    /** Kills the process while it checks the first new replica. */
    private void interrupt(Consumer<HostedControlPlanes> upgrade) {
        FakeUnderCluster victim = world.open();
        victim.later(Duration.ofSeconds(15), () -> victim.crashAt(victim.writes() + 1, true));
        assertThatThrownBy(() -> upgrade.accept(InMemoryPods.on(victim)));
        world.time().advance(UnderWorld.LEASE_LASTS);
        assertThat(images()).contains("etcd:v3.6", "kube-apiserver:v1.37.2");
    }

    @Test
    void plan_nextMinor_checksTheReplicasAndUpgradesEtcdLast() {
        create(OLD);

        with(hcp -> assertThat(hcp.plan(NEW).steps())
                .extracting(PlanStep::id)
                .containsSubsequence(
                        "try images",
                        "begin upgrade",
                        "upgrade to 1.37.2",
                        "roll datastore (1.37.2)",
                        "publish endpoint (1.37.2)")
                .doesNotContain("roll datastore", "roll control plane"));
        apply(NEW);

        assertThat(images()).isEqualTo(NEW_IMAGES);
        assertIsWhole();
    }

    @Test
    @Tag("remedy")
    void reconcile_badRelease_isRolledBackAndNotTriedAgainUntilTheUserAsks() {
        create(OLD);
        List<String> pods = podUids();
        breakRelease();
        setVersion("1.37.2");

        assertThatThrownBy(this::reconcile).hasMessageContaining("was rolled back, and the tenant runs 1.36.3");
        assertThat(podUids()).isEqualTo(pods);
        assertThat(object(OWN).text("spec", "kubernetes", "version")).contains("1.37.2");

        world.breakPods(pod -> false);
        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("kubectl annotate tcp acme hcp.io/upgrade-");
        world.destroy("PodDisruptionBudget acme");
        PodsForeignSecretsTest.maintainOnce(world);
        assertThat(world.objects()).containsKey("PodDisruptionBudget acme");
        assertThat(podUids()).isEqualTo(pods);

        edit(OWN, tenant -> tenant.withAnnotation(UpgradeState.ANNOTATION, null));
        reconcile();
        assertThat(images()).isEqualTo(NEW_IMAGES);
    }

    @Test
    void apply_deploymentIsRestoredFromABackupDuringTheChecks_plansAgain() {
        create(OLD);
        Map<String, Object> older = object("Deployment acme").object("spec");
        FakeUnderCluster cluster = world.open();
        cluster.later(Duration.ofSeconds(15), () -> edit("Deployment acme", found -> found.with(older, "spec")));

        InMemoryPods.on(cluster).apply(NEW).awaitReady(LIMIT);

        assertThat(images()).isEqualTo(NEW_IMAGES);
    }

    @Test
    void reconcile_backupToolOwnsTheHoldOfAnUpgrade_removesIt() {
        create(OLD);
        edit("Deployment acme", found -> new DeploymentView(found).held());

        reconcile();

        assertThat(object("Deployment acme").object("spec")).doesNotContainKey("minReadySeconds");
        assertIsWhole();
    }

    @Test
    void apply_badRelease_canGoBackOrTryAgain() {
        create(OLD);
        breakRelease();
        assertThatThrownBy(() -> apply(NEW)).hasMessageContaining("was rolled back");

        apply(OLD);
        assertIsWhole();

        world.breakPods(pod -> false);
        apply(NEW);
        assertThat(images()).isEqualTo(NEW_IMAGES);
    }

    @Test
    void apply_badReleaseWithAGateThatOnlyItHas_rollsBackWithoutTheGate() {
        create(OLD);
        List<String> pods = podUids();
        breakRelease();
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        TenantControlPlane withGate = catalog.require(NEW).gates().keySet().stream()
                .filter(gate -> catalog.require(OLD).gate(gate).isEmpty())
                .map(gate -> NEW.withKubernetes(k -> k.putFeatureGate(gate, false)))
                .filter(spec -> SpecValidator.problems(spec, List.of()).isEmpty())
                .findFirst()
                .orElseThrow();

        assertThatThrownBy(() -> apply(withGate)).hasMessageContaining("was rolled back");

        assertThat(podUids()).isEqualTo(pods);
    }

    @Test
    void apply_controllerManagerFailsOnceItLeads_isRolledBack() {
        create(OLD);
        world.pods().breakLeaders(pod -> UpgradedPods.runs(pod, ":v1.37.2"));

        assertThatThrownBy(() -> apply(NEW)).hasMessageContainingAll("was rolled back", "kube-controller-manager");

        assertThat(images()).isEqualTo(OLD_IMAGES);
    }

    @Test
    void reconcile_gitBringsAReleaseThatARequestHasRolledBack_isBlocked() {
        create(OLD);
        breakRelease();
        assertThatThrownBy(() -> upgrade("1.37.2")).hasMessageContaining("was rolled back");

        setVersion("1.37.2");

        assertThatThrownBy(this::reconcile).hasMessageContaining("release 1.37.2 has failed");
        apply(OLD);
        assertThat(images()).isEqualTo(OLD_IMAGES);
    }

    @Test
    void maintain_invalidEditWhileABadReleaseIsChecked_stillRollsItBack() {
        create(OLD);
        breakRelease();
        interrupt(hcp -> hcp.upgrades().start("acme", Upgrade.to("1.37.2")).await(LIMIT));

        edit(OWN, tenant -> tenant.with(Map.of("Misspelt", true), "spec", "kubernetes", "featureGates"));
        assertThatThrownBy(() -> PodsForeignSecretsTest.maintainOnce(world)).hasMessageContaining("was rolled back");
        assertThat(images()).isEqualTo(OLD_IMAGES);

        edit(OWN, tenant -> tenant.with(null, "spec", "kubernetes", "featureGates"));
        assertThatThrownBy(this::reconcile).hasMessageContaining("release 1.37.2 has failed");
        assertThat(images()).isEqualTo(OLD_IMAGES);
    }

    @Test
    void reconcile_providerChangedDuringAnInterruptedUpgrade_everyReplicaReadsWhatAnotherWrites() {
        create(OLD);
        interrupt(hcp -> hcp.upgrades().start("acme", Upgrade.to("1.37.2")).await(LIMIT));
        edit(OWN, tenant -> tenant.with("aesgcm", "spec", "kubernetes", "encryptionAtRest", "provider"));

        with(hcp -> assertThat(hcp.plan("acme").steps())
                .extracting(PlanStep::id)
                .containsSubsequence("share encryption key", "upgrade to 1.37.2"));
        reconcile();

        assertThat(world.apiServers().ready("acme")).hasSize(2).allSatisfy(server -> {
            assertThat(server.writeKey()).contains("aesgcm-1");
            assertThat(server.fingerprints()).containsOnlyKeys("aesgcm-1", "secretbox-1");
        });
        assertIsWhole();
    }

    @Test
    void reconcile_anotherBadReleaseWhileOneIsChecked_rollsBackToTheOneThatWorked() {
        create(OLD);
        world.breakPods(pod -> UpgradedPods.runs(pod, "kube-apiserver:v1.37"));
        interrupt(hcp -> hcp.apply(NEW).awaitReady(LIMIT));

        setVersion("1.37.3");

        assertThatThrownBy(this::reconcile)
                .hasMessageContaining("to 1.37.3 was rolled back, and the tenant runs 1.36.3");
        assertThat(images()).isEqualTo(OLD_IMAGES);
    }

    @Test
    void apply_patchReleaseForABrokenTenant_repairsIt() {
        create(OLD);
        world.breakPods(pod -> UpgradedPods.runs(pod, "kube-apiserver:v1.36.3"));

        apply(OLD.withKubernetesVersion("1.36.4"));

        assertThat(images()).containsExactly("etcd:v3.6", "kube-apiserver:v1.36.4");
    }

    @Test
    @Tag("remedy")
    void apply_kubeletTooOld_isBlockedUnlessOverriddenAndRemovedApisOnlyWarn() {
        create(OLD);
        RotatedPods.addNode(world, "old", "v1.33.13", true);
        world.loads()
                .requestDeprecated("acme", "group=\"a\",removed_release=\"1.37\",resource=\"b\",version=\"v1beta1\"");

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(NEW))).contains("ignoreKubeletSkew");
        apply(NEW.withLifecycle(l -> l.ignoreKubeletSkew(true)));

        assertThat(images()).isEqualTo(NEW_IMAGES);
        assertThat(world.events())
                .filteredOn(event -> event.startsWith("Warning UpgradeWarning"))
                .hasSize(2);
    }

    @Test
    void revocation_whileAReleaseIsHeldBack_isDone() {
        create(OLD);
        breakRelease();
        assertThatThrownBy(() -> apply(NEW)).hasMessageContaining("was rolled back");

        assertThatThrownBy(() -> rotate(Rotation.revoking())).hasMessageContaining("release 1.37.2 has failed");

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertThat(images()).isEqualTo(OLD_IMAGES);
    }

    @Test
    void restore_whileAReleaseIsHeldBack_doesNotStartIt() {
        create(OLD);
        breakRelease();
        assertThatThrownBy(() -> apply(NEW)).hasMessageContaining("was rolled back");

        restore("acme", snapshot());

        assertThat(images()).isEqualTo(OLD_IMAGES);
        assertIsWhole();
    }

    @Test
    void reconcile_annotationLostWhileABadReleaseIsChecked_stillRollsItBack() {
        create(OLD);
        breakRelease();
        interrupt(hcp -> hcp.apply(NEW).awaitReady(LIMIT));

        edit(OWN, tenant -> tenant.withAnnotation(UpgradeState.ANNOTATION, null));

        assertThatThrownBy(this::reconcile).hasMessageContaining("was rolled back");
        assertThat(images()).isEqualTo(OLD_IMAGES);
    }

    /** The CRD accepts that until the status reports the new version as started. */
    @Test
    void reconcile_versionSetBackWhileAReleaseIsChecked_rollsItBack() {
        create(OLD);
        interrupt(hcp -> hcp.apply(NEW).awaitReady(LIMIT));

        setVersion("1.36.3");
        reconcile();

        assertThat(images()).isEqualTo(OLD_IMAGES);
        assertIsWhole();
    }

    @Test
    void reconcile_nextMinorSetWhileAPatchReleaseIsChecked_checksTheKubelets() {
        create(OLD);
        RotatedPods.addNode(world, "old", "v1.33.13", true);
        FakeUnderCluster victim = world.open();
        victim.later(Duration.ofSeconds(15), () -> victim.crashAt(victim.writes() + 1, true));
        assertThatThrownBy(() -> InMemoryPods.on(victim)
                .apply(OLD.withKubernetesVersion("1.36.4"))
                .awaitReady(LIMIT));
        world.time().advance(UnderWorld.LEASE_LASTS);

        setVersion("1.37.2");

        assertThatThrownBy(this::reconcile).hasMessageContaining("kubelets are too old");
    }

    @Test
    void apply_badReleaseOnOlderTemplatesFromKubectl_keepsThePodsAndCanGoBack() {
        bringBack(described(OLD));
        reconcile();
        edit(
                OWN,
                tenant -> tenant.withAnnotation(
                        TenantResource.RECORD_ANNOTATION,
                        tenant.annotation(TenantResource.RECORD_ANNOTATION)
                                .orElseThrow()
                                .replace(": " + Blueprint.RENDER_REVISION, ": 6")));
        reconcile();
        List<String> pods = podUids();
        breakRelease();

        assertThatThrownBy(() -> apply(NEW)).hasMessageContaining("was rolled back");
        apply(OLD);
        assertThat(podUids()).isEqualTo(pods);

        world.breakPods(pod -> false);
        apply(NEW);
        assertThat(new TenantResource(object(OWN)).record().renderRevision()).isEqualTo(Blueprint.RENDER_REVISION);
        with(hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
    }

    @Test
    void reconcile_nextMinorSetWhileTheSameProcessUpgrades_checksTheKubelets() {
        create(OLD);
        RotatedPods.addNode(world, "old", "v1.33.13", true);
        setVersion("1.36.4");
        FakeUnderCluster cluster = world.open();
        cluster.later(
                Duration.ofSeconds(25),
                () -> world.applyAsOther(object(OWN)
                        .with("1.37.2", "spec", "kubernetes", "version")
                        .with(null, "status")));

        assertThatThrownBy(() -> InMemoryPods.on(cluster).reconcile("acme").await(LIMIT))
                .hasMessageContaining("kubelets are too old");
        assertThat(images()).containsExactly("etcd:v3.6", "kube-apiserver:v1.36.4");
    }

    @Test
    void reconcile_assignedFieldsLostDuringAnUpgrade_finishesIt() {
        bringBack(described(OLD));
        reconcile();
        setVersion("1.37.2");
        interrupt(hcp -> hcp.reconcile("acme").await(LIMIT));
        edit(OWN, tenant -> tenant.withAnnotation("hcp.io/assigned", null));
        editStatus(tenant -> tenant.with(null, "status"));

        reconcile();

        assertThat(images()).isEqualTo(NEW_IMAGES);
    }
}
