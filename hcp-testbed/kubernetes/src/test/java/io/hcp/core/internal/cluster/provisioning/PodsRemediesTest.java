package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.cluster.SharingWorld;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Remedies for lost CAs, encryption keys and records. */
@Tag("remedy")
class PodsRemediesTest extends RemediedPods {
    private static final TenantControlPlane ENCRYPTED = ACME.withKubernetes(k -> k.encryptionAtRest(e -> {}));
    private static final String ENCRYPTION_KEY = "Secret acme-encryption-secretbox-1";

    private Object authority() {
        return object("Secret acme-ca").object("data");
    }

    /** As after a backup of the namespace from which the Secrets were left out. */
    @Test
    @Tag("data-safety")
    void sharingTenant_statusAndCasLost_getsNoNewCaAndIsRestored() {
        world = SharingWorld.open();
        apply(SharingWorld.tenant("acme", ID));
        SnapshotFile snapshot = snapshot();
        Object before = authority();
        editStatus(resource -> resource.with(null, "status"));
        world.etcd().laterBy(100);
        List.of("ca", "proxy", "sa").forEach(name -> world.destroy("Secret acme-" + name));

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).contains("restore the tenant from a snapshot");
        assertThat(world.objects()).doesNotContainKey("Secret acme-ca");
        restore("acme", snapshot);

        assertThat(authority()).isEqualTo(before);
        with(hcp -> assertThat(hcp.plan("acme").isEmpty()).isTrue());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ca_lost_isRestored(boolean fromSnapshot) {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        ClusterObject before = object("Secret acme-ca");
        world.destroy(before.id());

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile))
                .contains("restore Secrets acme-ca, ", "from a backup", "or restore the tenant from a snapshot");
        if (fromSnapshot) {
            restore("acme", snapshot);
        } else {
            bringBack(before);
        }

        reconcile();
        assertThat(authority()).isEqualTo(before.object("data"));
        assertIsWhole();
    }

    @ParameterizedTest
    @CsvSource({"ca, tls.crt", "ca, tls.key", "etcd, tls.key", "proxy, tls.crt", "sa, tls.key"})
    void ca_damaged_isRestored(String authority, String key) {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        ClusterObject before = object("Secret acme-" + authority);
        edit(before.id(), secret -> secret.with("bm90aGluZw==", "data", key));

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile))
                .isEqualTo("restore the Secret from a backup, or restore a snapshot of the tenant under another name");
        restore("copy", snapshot);
        assertIsWhole("copy");
        edit(before.id(), secret -> secret.with(before.object("data"), "data"));

        reconcile();
        assertIsWhole();
    }

    @Test
    void encryptionKey_lost_isBroughtBackFromABackup() {
        create(ENCRYPTED);
        ClusterObject before = object(ENCRYPTION_KEY);
        world.destroy(before.id());

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).startsWith("restore their Secrets from a backup");
        bringBack(before);

        reconcile();
        assertIsWhole();
    }

    @Test
    void encryptionKey_lost_livesOnInACopy() {
        create(ENCRYPTED);
        SnapshotFile snapshot = snapshot();
        Object before = object(ENCRYPTION_KEY).object("data");
        world.destroy(ENCRYPTION_KEY);

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile))
                .contains("restore a snapshot, either under another name");
        restore("copy", snapshot);

        assertThat(object("Secret copy-encryption-secretbox-1").object("data")).isEqualTo(before);
        assertIsWhole("copy");
    }

    @Test
    void record_lost_isWrittenAsTheRemedySays() {
        create(ACME);
        String pod = object("Pod acme-etcd-0").uid().orElseThrow();
        loseRecord();

        writeRecord(told(refused(ErrorKind.BLOCKED, this::reconcile), "set it to (\\{.*?})"));

        reconcile();
        assertIsWhole();
        assertThat(object("Pod acme-etcd-0").uid()).contains(pod);
    }

    /** The spec does not show that some objects are still encrypted with the key. */
    @Test
    void record_ofATenantThatWasEncryptedLost_namesTheKeyAgain() {
        create(ENCRYPTED);
        apply(ACME);
        Object replicas = object("Deployment acme").object("spec");
        loseRecord();

        String example = told(refused(ErrorKind.BLOCKED, this::reconcile), "the encrypted resources, as in (\\{.*?})");
        writeRecord(example);

        reconcile();
        assertThat(object("Deployment acme").object("spec")).isEqualTo(replicas);
        assertIsWhole();
    }

    private void writeRecord(String text) {
        edit(OWN, resource -> resource.with(text, "metadata", "annotations", TenantResource.RECORD_ANNOTATION));
    }

    @Test
    void retainedTenant_thatIsToGoForGood_goesWithItsData() {
        create(ACME);
        delete();

        assertThat(refused(ErrorKind.NOT_FOUND, this::delete))
                .contains("with that id and spec.lifecycle.deletionPolicy Delete");
        apply(ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE)));
        delete();

        assertThat(world.objects()).isEmpty();
    }

    @Test
    void spec_thatCannotBeRead_isCorrected() {
        create(ACME);
        Object version = object(OWN).object("spec", "kubernetes").get("version");
        edit(OWN, resource -> resource.with(List.of(1), "spec", "kubernetes", "version"));

        assertThat(refused(ErrorKind.RECORD_DAMAGED, this::delete)).startsWith("correct the spec, ");
        assertThat(refused(ErrorKind.RECORD_DAMAGED, this::reconcile)).startsWith("correct the spec, ");
        edit(OWN, resource -> resource.with(version, "spec", "kubernetes", "version"));

        reconcile();
        assertIsWhole();
    }

    private void setRenderRevision(int revision) {
        edit(OWN, resource -> {
            String kept = resource.annotation(TenantResource.RECORD_ANNOTATION).orElseThrow();
            return resource.with(
                    kept.replaceFirst("(\"renderRevision\":\\s*)\\d+", "$1" + revision),
                    "metadata",
                    "annotations",
                    TenantResource.RECORD_ANNOTATION);
        });
    }

    @Test
    void rulesOfALaterVersion_areLeftToThatVersion() {
        create(ACME);
        setRenderRevision(Blueprint.RENDER_REVISION + 1);
        TenantControlPlane tuned = ACME.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000L)));

        for (Runnable call : List.<Runnable>of(() -> apply(tuned), this::reconcile, this::delete)) {
            assertThat(refused(ErrorKind.BLOCKED, call))
                    .isEqualTo("use the library version that last changed the tenant, or a later one; this version can"
                            + " still take snapshots of it");
        }
        SnapshotFile snapshot = snapshot();
        setRenderRevision(Blueprint.RENDER_REVISION); // as if the later version was used

        apply(tuned);
        assertIsWhole();
        restore("copy", snapshot);
        assertIsWhole("copy");
    }
}
