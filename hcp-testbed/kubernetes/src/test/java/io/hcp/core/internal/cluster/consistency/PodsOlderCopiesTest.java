package io.hcp.core.internal.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.certificates.PodsForeignSecretsTest;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.fake.UnderWorld;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The custom resource or the Secrets of a tenant are replaced by copies from before a rotation or an upgrade. */
@Tag("data-safety")
class PodsOlderCopiesTest extends EncryptedPods {
    private static final String GENERATIONS = "Secret acme.generations";

    @BeforeEach
    void createTenant() {
        create(ENCRYPTED);
    }

    private List<ClusterObject> backUp() {
        return world.objects().values().stream()
                .filter(object ->
                        object.kind().equals(Kind.TENANT) || object.kind().equals(Kind.SECRET))
                .toList();
    }

    /** Replaces objects as {@code kubectl replace} does, which keeps the status. */
    private void replace(List<ClusterObject> copies) {
        for (ClusterObject copy : copies) {
            if (world.objects().containsKey(copy.id())) {
                edit(copy.id(), live -> copy.with(live.resourceVersion().orElseThrow(), "metadata", "resourceVersion"));
            } else {
                bringBack(copy);
            }
        }
    }

    private List<String> recordCopies() {
        return world.objects().keySet().stream()
                .filter(id -> id.startsWith("Secret acme.record-"))
                .toList();
    }

    private void setVersion(String version) {
        edit(OWN, tenant -> tenant.with(version, "spec", "kubernetes", "version"));
    }

    @Test
    void reconcile_resourceFromBeforeARotation_correctsItAndReplacesNoPod() {
        ClusterObject saved = object(OWN);
        rotate(Rotation.revoking());
        List<String> pods = podUids();

        replace(List.of(saved));
        SnapshotFile snapshot = keptSnapshot();
        reconcile();

        assertThat(encryptionKeys()).containsExactly("secretbox-2");
        assertThat(podUids()).isEqualTo(pods);
        assertThat(new TenantResource(object(OWN)).record().encryption().keys()).containsExactly("secretbox-2");
        world = new UnderWorld();
        restore("acme", snapshot);
        assertThat(encryptionKeys()).containsExactly("secretbox-2");
    }

    @Test
    @Tag("remedy")
    void reconcile_olderResourceOverRetainedData_startsNothingUntilTheVersionFits() {
        ClusterObject backup = object(OWN);
        rotate(RotatedPods.AT_ONCE);
        upgrade("1.37.2");
        delete();

        bringBack(backup);
        assertThatThrownBy(this::reconcile).hasMessageContaining("use 1.37.2 or newer");
        assertThat(images()).isEmpty();

        setVersion("1.37.2");
        reconcile();
        assertThat(images()).containsExactly("etcd:v3.7", "kube-apiserver:v1.37.2");
        assertThat(encryptionKeys()).containsExactly("secretbox-2");
        assertIsWhole();
    }

    @ParameterizedTest(name = "status lost: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("remedy")
    void reconcile_resourceAndSecretsFromTheStart_neverStartsTheOldVersionOrKeys(boolean losesStatus) {
        List<ClusterObject> backup = backUp();
        rotate(Rotation.revoking());
        upgrade("1.37.2");
        List<String> pods = podUids();

        replace(backup);
        if (losesStatus) {
            recordCopies().forEach(world::destroy);
            editStatus(tenant -> tenant.with(null, "status"));
        }
        assertThatThrownBy(this::reconcile)
                .hasMessageContaining(losesStatus ? "set spec.kubernetes.version to 1.37.2" : "use 1.37.2 or newer");
        assertThat(podUids()).isEqualTo(pods);

        PodsForeignSecretsTest.maintainOnce(world);
        assertThat(object(OWN).text("status", "phase")).contains("Blocked");
        assertThat(images()).containsExactly("etcd:v3.7", "kube-apiserver:v1.37.2");
        assertThat(trusted()).containsExactly("CN=kubernetes-2");

        setVersion("1.37.2");
        reconcile();
        assertThat(encryptionKeys()).containsExactly("secretbox-2");
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertIsWhole();
    }

    @Test
    void reconcile_onlyTheDataKnowsOfTheUpgrade_doesNotDowngradeEtcd() {
        List<ClusterObject> backup = backUp();
        upgrade("1.37.2");

        replace(backup);
        recordCopies().forEach(world::destroy);
        editStatus(tenant -> tenant.with(null, "status"));

        assertThatThrownBy(this::reconcile).hasMessageContaining("1.37.2");
        assertThat(images()).containsExactly("etcd:v3.7", "kube-apiserver:v1.37.2");
    }

    @Test
    @Tag("remedy")
    void reconcile_lostStateRewrittenWithTheKeysInTheWrongOrder_neverEncryptsWithTheRevokedKey() {
        rotate(Rotation.revoking());
        loseRecord();
        String revision = told(refused(ErrorKind.BLOCKED, this::reconcile), "\"renderRevision\":(\\d+)");

        edit(
                OWN,
                tenant -> tenant.withAnnotation(
                        TenantResource.RECORD_ANNOTATION,
                        "{\"renderRevision\":" + revision + ",\"encryptionKeys\":[\"secretbox-1\",\"secretbox-2\"]}"));
        reconcile();

        assertThat(encryptionKeys()).containsExactly("secretbox-2");
    }

    /** Returns the current Secret, after replacing it with a copy from before a revocation. */
    private ClusterObject undoRevocation(RotationStage stageOfCopy) {
        rotate(RotatedPods.AT_ONCE);
        ClusterObject older = object(GENERATIONS);
        if (stageOfCopy != RotationStage.DONE) {
            rotate(RotatedPods.AT_ONCE.withPauseAt(stageOfCopy));
            older = object(GENERATIONS);
            with(hcp -> hcp.rotations().withdrawNow("acme").await(LIMIT));
        } else {
            rotate(Rotation.revoking());
        }
        ClusterObject current = object(GENERATIONS);
        replace(List.of(older));
        return current;
    }

    @ParameterizedTest
    @EnumSource(names = {"DONE", "REQUESTED", "ISSUED"})
    @Tag("remedy")
    void reconcile_rotatedKeysFromBeforeARevocation_isBlockedUntilTheyAreCurrent(RotationStage stageOfCopy) {
        ClusterObject current = undoRevocation(stageOfCopy);

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).contains("from a later backup");
        refused(ErrorKind.PKI_DAMAGED, this::keptSnapshot);
        assertThat(trusted()).containsExactly("CN=kubernetes-3");

        replace(List.of(current));
        reconcile();
        assertThat(trusted()).containsExactly("CN=kubernetes-3");
        assertIsWhole();
    }

    @Test
    @Tag("remedy")
    void reconcile_userAcceptsTheOlderKeys_usesThem() {
        var _ = undoRevocation(RotationStage.DONE);
        String annotation = told(refused(ErrorKind.PKI_DAMAGED, this::reconcile), "annotate secret acme-ca (\\S+)-$");

        edit("Secret acme-ca", secret -> secret.withAnnotation(annotation, null));
        reconcile();

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertThat(encryptionKeys()).containsExactly("secretbox-3");
        assertIsWhole();
        rotate(Rotation.revoking());
        assertThat(encryptionKeys()).containsExactly("secretbox-4");
    }

    @Test
    @Tag("remedy")
    void reconcile_keyOfAnotherTenantUnderTheSameName_isBlockedUntilTheRightOneIsBack() {
        ClusterObject right = object("Secret acme-encryption-secretbox-1");
        world.destroy(right.id());
        bringBack(right.with(
                Base64.getEncoder().encodeToString(Base64.getEncoder().encode(new byte[32])), "data", "key"));

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).startsWith("delete it, and restore it");

        world.destroy(right.id());
        bringBack(right);
        reconcile();
        assertIsWhole();
    }

    /** An earlier library version changes the custom resource and the keys, but not the data record. */
    @Test
    void reconcile_earlierLibraryHasRotated_keepsWhatItDid() {
        String before =
                object("Secret acme-ca").annotation(DataRecord.ANNOTATION).orElseThrow();
        rotate(RotatedPods.AT_ONCE);
        edit("Secret acme-ca", secret -> secret.withAnnotation(DataRecord.ANNOTATION, before));
        editStatus(tenant -> tenant.with(before, "status", DataRecord.STATUS_FIELD));
        recordCopies().forEach(world::destroy);
        world.ownEtcd("acme-etcd")
                .store(new KeyValue(Octets.utf8("/registry/hcp-data-record"), Octets.utf8(before), 0));
        List<String> pods = podUids();

        reconcile();

        assertThat(podUids()).isEqualTo(pods);
        assertThat(DataRecord.on(object("Secret acme-ca"))
                        .orElseThrow()
                        .encryption()
                        .keys())
                .containsExactly("secretbox-2");
    }

    @Test
    void reconcile_earlierLibraryHasAddedAKeyForARestore_keepsIt() {
        rotate(RotatedPods.AT_ONCE);
        edit(OWN, tenant -> {
            TenantRecord state = new TenantResource(tenant).record();
            return TenantResource.with(
                    tenant, state.withEncryption(state.encryption().reading(List.of("secretbox-1"))));
        });

        reconcile();

        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
    }

    @Test
    void reconcile_resourceFromTheMiddleOfAnUpgrade_doesNotRollBack() {
        upgrade("1.36.3");
        edit(
                OWN,
                new UpgradeState(
                        Optional.empty(),
                        KubernetesVersion.parse("1.35.4"),
                        List.of(KubernetesVersion.parse("1.36.3")),
                        true,
                        Optional.of("a replica failed"),
                        false,
                        List.of(),
                        OptionalInt.empty())::on);

        reconcile();

        assertThat(images()).contains("kube-apiserver:v1.36.3");
        assertIsWhole();
    }

    @Test
    void reconcile_onlyTheDataKnowsOfARevocation_doesNotTrustTheOldCaAgain() {
        List<ClusterObject> copies = backUp().stream()
                .filter(object -> Set.of(OWN, "Secret acme-ca").contains(object.id()))
                .toList();
        rotate(Rotation.revoking());
        replace(copies);
        editStatus(tenant -> tenant.with(null, "status"));
        world.destroy("Secret acme.generations");
        recordCopies().forEach(world::destroy);

        assertThatThrownBy(this::reconcile).isInstanceOf(HcpException.class);

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
    }

    @Test
    void rotate_onlyTheDataKnowsOfARevocation_isRefused() {
        rotate(RotatedPods.AT_ONCE);
        ClusterObject saved = object(OWN);
        List<ClusterObject> copies = List.of(saved, object("Secret acme-ca"), object(GENERATIONS));
        rotate(Rotation.revoking());
        replace(copies);
        editStatus(tenant -> tenant.with(saved.object("status"), "status"));
        recordCopies().forEach(world::destroy);

        assertThatThrownBy(() -> rotate(RotatedPods.AT_ONCE)).hasMessageContaining("lacks changes of key rotation 2");
        assertThat(trusted()).containsExactly("CN=kubernetes-3");
    }

    @Test
    @Tag("remedy")
    void reconcile_everythingFromBeforeARevocationAndEtcdIsDown_doesNotTrustTheOldCaAgain() {
        rotate(RotatedPods.AT_ONCE);
        List<ClusterObject> copies = List.of(object(OWN), object("Secret acme-ca"), object(GENERATIONS));
        rotate(Rotation.revoking());
        ClusterObject current = object(GENERATIONS);
        assertThat(recordCopies()).hasSize(1);

        replace(copies);
        editStatus(tenant -> tenant.with(null, "status"));
        world.destroy("StatefulSet acme-etcd");

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).contains("from a later backup");
        assertThat(trusted()).containsExactly("CN=kubernetes-3");

        replace(List.of(current));
        reconcile();
        assertIsWhole();
    }

    @Test
    void reconcile_everythingFromBeforeAnUpgradeAndEtcdIsDown_doesNotStartTheOlderEtcd() {
        List<ClusterObject> backup = backUp();
        upgrade("1.37.2");

        replace(backup);
        editStatus(tenant -> tenant.with(null, "status"));
        world.destroy("StatefulSet acme-etcd");

        assertThatThrownBy(this::reconcile).hasMessageContaining("1.37.2");
        assertThat(images()).doesNotContain("etcd:v3.6");
    }

    @Test
    void rotate_rotatedKeysAreMissing_isBlocked() {
        rotate(RotatedPods.AT_ONCE);
        world.destroy(GENERATIONS);

        assertThat(refused(ErrorKind.BLOCKED, () -> rotate(RotatedPods.AT_ONCE)))
                .startsWith("check its status");
    }

    @Test
    @Tag("remedy")
    void reconcile_mountedSecretIsOlderAndTheSpecHasANewMinor_repairsItBeforeTheUpgrade() {
        ClusterObject mounted = object("Secret acme-apiserver");
        rotate(Rotation.revoking());
        replace(List.of(mounted));
        setVersion("1.36.3");

        assertThat(refused(ErrorKind.TENANT_API, this::reconcile)).startsWith("reconcile the tenant again");
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertThat(images()).contains("kube-apiserver:v1.35.4");

        reconcile();
        assertThat(images()).contains("kube-apiserver:v1.36.3");
        assertIsWhole();
    }
}
