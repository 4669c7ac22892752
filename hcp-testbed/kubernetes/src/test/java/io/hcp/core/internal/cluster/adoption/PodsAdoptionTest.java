package io.hcp.core.internal.cluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.cluster.SharingWorld;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant of Kamaji is adopted, handed back or confirmed. */
class PodsAdoptionTest {

    private static final TenantControlPlane ACME = KamajiWorld.ACME;
    private static final Duration LIMIT = KamajiWorld.LIMIT;

    private final KamajiWorld kamaji = new KamajiWorld();

    @Test
    void plan_runningTenant_listsKeptAndLostSettingsAndChangesNothing() {
        kamaji.on(hcp -> {
            Plan plan = hcp.adoptions().plan(ACME);

            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.toString()).contains("API: stays available");
            assertThat(plan.wanted().tenantId()).contains(KamajiWorld.SCHEMA);
            assertThat(plan.wanted().networkProfile().certSans()).contains("acme.tenants.svc");
            assertThat(plan.steps().toString())
                    .contains("without kube-apiserver --event-ttl")
                    .doesNotContain("2h");
        });
        kamaji.assertIsKamajis();
    }

    @Test
    void start_thenConfirm_keepsKeysAddressPortsAndData() {
        String address = kamaji.address();
        kamaji.adopt();

        kamaji.assertIsAdopted();
        assertThat(kamaji.object(KamajiWorld.RESOURCE).annotation(KamajiTenant.PAUSED))
                .isPresent();
        assertThat(kamaji.object(KamajiWorld.RESOURCE).texts("metadata", "finalizers"))
                .isEmpty();
        assertThat(Base64.getDecoder()
                        .decode(kamaji.object("Secret acme-sa")
                                .text("data", "tls.key")
                                .orElseThrow()))
                .asString()
                .isEqualTo(KamajiWorld.ACCOUNTS.privateKeyPem());
        kamaji.on(hcp -> {
            ControlPlane tenant = hcp.get("acme").orElseThrow();
            assertThat(tenant.endpoint()).hasHost(address).hasPort(7443);
            assertThat(tenant.status().conditions())
                    .anyMatch(condition -> condition.type().equals(Condition.ADOPTION_COMPLETE));
            assertThat(hcp.adoptions().planConfirm("acme").steps())
                    .singleElement()
                    .matches(step -> step.irreversible().isPresent());
            hcp.adoptions().confirm("acme").await(LIMIT);
            assertThatThrownBy(() -> hcp.adoptions().handBack("acme")).hasMessageContaining("no adoption in progress");
        });
        kamaji.assertIsConfirmed();
    }

    @Test
    @Tag("data-safety")
    void delete_beforeTheConfirmation_handsBack() {
        kamaji.adopt();

        kamaji.world.destroy("TenantControlPlane acme");
        kamaji.on(hcp -> {
            assertThat(hcp.adoptions().planConfirm("acme").obstacles()).isNotEmpty();
            hcp.delete("acme").await(LIMIT);
        });

        kamaji.assertIsKamajis();
    }

    @Test
    @Tag("remedy")
    void handBack_kamajisObjectIsBeingDeleted_isRefusedAndTheConfirmationWorks() {
        kamaji.adopt();
        kamaji.world.destroy(KamajiWorld.RESOURCE);

        kamaji.on(hcp -> {
            assertThatThrownBy(() -> hcp.adoptions().handBack("acme"))
                    .hasMessageContaining("cannot be handed back")
                    .hasMessageContaining("confirm");
            hcp.adoptions().confirm("acme").await(LIMIT);
        });

        kamaji.assertIsConfirmed();
    }

    @Test
    @Tag("data-safety")
    void confirm_bothObjectsAreDeleted_retainsTheData() {
        kamaji.adopt();
        kamaji.world.destroy(KamajiWorld.RESOURCE);
        kamaji.world.destroy("TenantControlPlane acme");

        kamaji.on(hcp -> {
            assertThatThrownBy(() -> hcp.reconcile("acme")).hasMessageContaining("confirm(");
            hcp.adoptions().confirm("acme").await(LIMIT);
            hcp.reconcile("acme").await(LIMIT);
            hcp.apply(ACME.withTenantId(KamajiWorld.SCHEMA)).awaitReady(LIMIT);
        });

        kamaji.assertHasData();
    }

    @Test
    @Tag("data-safety")
    void delete_annotationOfTheStageWasLost_handsBack() {
        kamaji.adopt();
        kamaji.world.restore(List.of(AdoptionStage.removed(kamaji.object("TenantControlPlane acme"))));

        kamaji.on(hcp -> hcp.delete("acme").await(LIMIT));

        kamaji.assertIsKamajis();
    }

    @Test
    @Tag("data-safety")
    void confirm_customResourceRecreatedAfterAHandBack_isRefused() {
        kamaji.adopt();
        ClusterObject backup = SavedObjects.creatable(kamaji.object("TenantControlPlane acme"));
        kamaji.on(hcp -> hcp.adoptions().handBack("acme").await(LIMIT));
        kamaji.world.applyAsOther(backup);

        kamaji.on(hcp -> {
            assertThatThrownBy(() -> hcp.adoptions().confirm("acme")).hasMessageContaining("handBack(");
            hcp.adoptions().handBack("acme").await(LIMIT);
        });

        kamaji.assertIsKamajis();
    }

    @ParameterizedTest
    @Tag("remedy")
    @ValueSource(strings = {"Secret acme.adoption", "TenantControlPlane.kamaji.clastix.io acme"})
    void handBack_stuckAndThenImpossible_theTenantIsAdoptedAgain(String deleted) {
        kamaji.adopt();
        kamaji.world.breakPods(pod -> pod.label(KamajiTenant.NAME_LABEL).isPresent());

        kamaji.on(hcp -> {
            assertThatThrownBy(() -> hcp.adoptions().handBack("acme").await(LIMIT))
                    .hasMessageContaining("pods of Kamaji");
            kamaji.world.destroy(deleted);
            assertThatThrownBy(() -> hcp.reconcile("acme")).hasMessageContaining("start with its spec, then confirm");
            hcp.adoptions().start(hcp.get("acme").orElseThrow().spec()).await(LIMIT);
            hcp.adoptions().confirm("acme").await(LIMIT);
        });

        kamaji.assertIsConfirmed();
    }

    @Test
    @Tag("data-safety")
    void handBack_kamajisObjectIsDeletedMeanwhile_keepsTheKeys() {
        kamaji.adopt();
        kamaji.world.admit(
                object -> {
                    if (object.id().equals("Service acme")
                            && kamaji.world.objects().containsKey(KamajiWorld.RESOURCE)) {
                        kamaji.world.destroy(KamajiWorld.RESOURCE);
                    }
                    return object;
                },
                true);

        kamaji.on(
                hcp -> assertThatThrownBy(() -> hcp.adoptions().handBack("acme").await(LIMIT))
                        .hasMessageContaining("cannot be handed back"));

        assertThat(kamaji.world.objects()).containsKeys("Secret acme-ca", "Secret acme-sa");
    }

    @Test
    void plan_nameOfASecretIsTaken_isBlocked() {
        kamaji.world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "acme-kubeconfig"));

        kamaji.on(hcp ->
                assertThat(hcp.adoptions().plan(ACME).obstacles().toString()).contains("Secret acme-kubeconfig"));
    }

    @Test
    void start_newPodsNeverStart_kamajiServesAndGetsItBack() {
        kamaji.world.breakPods(pod -> pod.label("hcp.io/tenant").isPresent());

        assertThatThrownBy(kamaji::adopt).isInstanceOf(HcpException.class);

        assertThat(kamaji.serving()).hasSize(2);
        kamaji.on(hcp -> hcp.adoptions().handBack("acme").await(LIMIT));
        kamaji.assertIsKamajis();
    }

    @Test
    void start_specDiffersFromTheRunningTenant_namesEachField() {
        TenantControlPlane other = ACME.withKubernetesVersion(KubernetesVersion.parse("1.36.3"))
                .withNetworkProfile(network -> network.port(6443).podCidrs("10.244.0.0/16"))
                .withKubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> {}))
                .withAddons(addons -> addons.konnectivity(false).konnectivitySharesService(false));

        kamaji.on(hcp -> assertThatThrownBy(() -> hcp.adoptions().start(other))
                .isInstanceOfSatisfying(
                        InvalidSpecException.class,
                        e -> assertThat(e.problems())
                                .extracting(Problem::path)
                                .containsExactly(
                                        "spec.kubernetes.version",
                                        "spec.networkProfile.port",
                                        "spec.networkProfile.podCidrs",
                                        "spec.addons.konnectivity.enabled",
                                        "spec.kubernetes.encryptionAtRest")));
        kamaji.assertIsKamajis();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status.storage.driver                     | PostgreSQL | stores its data in PostgreSQL
            status.kubernetesResources.version.status | Migrating  | has status Migrating
            spec.kubernetes.version                   | v1.36.3    | is being upgraded
            spec.controlPlane.ingress.hostname        | a.example  | has no Ingress of version
            """)
    void start_tenantThatCannotBeAdopted_writesNothing(String path, String value, String problem) {
        kamaji.world.restore(List.of(kamaji.object(KamajiWorld.RESOURCE).with(value, path.split("\\.", -1))));

        assertThatThrownBy(kamaji::adopt).hasMessageContaining(problem);

        assertThat(kamaji.world.objects()).doesNotContainKey("TenantControlPlane acme");
    }

    @Test
    void plan_dataStoreIsAnotherEtcd_isBlocked() {
        SharingWorld.asRoot(kamaji.world, etcd -> new EtcdTenancy(etcd, KamajiWorld.SCHEMA).wipe());

        kamaji.on(hcp ->
                assertThat(hcp.adoptions().plan(ACME).obstacles().toString()).contains("has no keys below"));
    }

    @Test
    @Tag("remedy")
    void changesThatEndTheWayBack_waitForTheConfirmation() {
        kamaji.adopt();
        TenantControlPlane newer = ACME.withKubernetesVersion(KubernetesVersion.parse("1.36.3"));
        Rotation rotation = Rotation.builder().build();
        Upgrade upgrade = Upgrade.builder().version(newer.kubernetesVersion()).build();

        kamaji.on(hcp -> {
            assertThatThrownBy(() -> hcp.apply(newer)).hasMessageContaining("until the adoption is confirmed");
            assertThatThrownBy(() -> hcp.rotations().start("acme", rotation)).hasMessageContaining("confirm(");
            assertThatThrownBy(() -> hcp.upgrades().start("acme", upgrade)).hasMessageContaining("confirm(");
            hcp.apply(ACME.withControlPlane(plane -> plane.replicas(3))).awaitReady(LIMIT);
            hcp.adoptions().confirm("acme").await(LIMIT);
            hcp.apply(newer).awaitReady(LIMIT);
        });
    }

    /** {@link AdoptionWritesTest} tries each write. */
    @ParameterizedTest
    @CsvSource({"ADOPTION_GOES_ON, 9", "ADOPTION_GOES_BACK, 22", "HAND_BACK, 6", "CONFIRMATION, 6"})
    void process_killedAtAWrite_anotherOneContinues(AdoptionCrashes call, int write) {
        assertThat(call.kill(write, true)).isTrue();
    }
}
