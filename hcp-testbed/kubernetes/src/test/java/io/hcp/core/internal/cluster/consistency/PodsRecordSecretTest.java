package io.hcp.core.internal.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.fake.UnderWorld;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Secret with a copy of the data record is refused, damaged, or all that is left of the tenant. */
@Tag("data-safety")
class PodsRecordSecretTest extends EncryptedPods {
    private static final String PREFIX = "Secret acme.record-";

    @BeforeEach
    void createTenant() {
        create(ENCRYPTED);
    }

    private List<String> copies() {
        return world.objects().keySet().stream()
                .filter(id -> id.startsWith(PREFIX))
                .toList();
    }

    @Test
    void upgrade_quotaRefusesTheSecret_finishes() {
        world.admit(
                written -> {
                    if (written.id().startsWith(PREFIX)) {
                        throw new HcpException(ErrorKind.BLOCKED, "exceeded quota", "raise it");
                    }
                    return written;
                },
                false);

        upgrade("1.36.3");

        assertThat(copies()).isEmpty();
        assertIsWhole();
    }

    @Test
    void reconcile_annotationLost_repairsIt() {
        upgrade("1.36.3");
        String copy = copies().get(0);
        edit(copy, secret -> secret.withAnnotation(DataRecord.ANNOTATION, null));

        reconcile();

        assertThat(DataRecord.on(object(copy))).isPresent().isEqualTo(DataRecord.on(object("Secret acme-ca")));
    }

    @Test
    @Tag("remedy")
    void restore_nothingElseIsLeft_isBlockedUntilTheUserDeletesIt() {
        SnapshotFile snapshot = snapshot();
        rotate(Rotation.revoking());
        loseAllButTheRecord();

        String remedy = refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot));
        assertThat(world.objects()).doesNotContainKey(OWN);

        world.destroy("Secret " + told(remedy, "delete secret (\\S+)$"));
        restore("acme", snapshot);
        assertIsWhole();
    }

    private void loseAllButTheRecord() {
        ClusterObject copy = object(copies().get(0));
        world = new UnderWorld();
        bringBack(copy);
    }

    @ParameterizedTest(name = "by GitOps: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("remedy")
    void apply_nothingElseIsLeft_createsNoCaAndACurrentSnapshotRestores(boolean byGitOps) {
        rotate(Rotation.revoking());
        SnapshotFile snapshot = snapshot();
        Object ca = object("Secret acme-ca").object("data");
        ClusterObject manifest = ClusterObject.named(Kind.TENANT, "tenants", "acme")
                .with(object(OWN).object("spec"), "spec");
        loseAllButTheRecord();
        if (byGitOps) {
            world.applyAsOther(manifest);
        }

        assertThat(refused(ErrorKind.BLOCKED, byGitOps ? this::reconcile : () -> apply(ENCRYPTED)))
                .contains("or restore a snapshot");
        restore("acme", snapshot);

        assertThat(object("Secret acme-ca").object("data")).isEqualTo(ca);
        assertThat(encryptionKeys()).containsExactly("secretbox-2");
        assertIsWhole();
    }

    @Test
    @Tag("remedy")
    void reconcile_nothingElseIsLeft_startsAfreshOnceTheUserDeletesIt() {
        rotate(Rotation.revoking());
        ClusterObject manifest = ClusterObject.named(Kind.TENANT, "tenants", "acme")
                .with(object(OWN).object("spec"), "spec");
        loseAllButTheRecord();
        world.applyAsOther(manifest);

        world.destroy("Secret " + told(refused(ErrorKind.BLOCKED, this::reconcile), "delete secret (\\S+)$"));
        reconcile();

        assertThat(object(OWN).text("status", "phase")).contains("Ready");
        assertThat(encryptionKeys()).containsExactly("secretbox-1");
    }

    @Test
    void restore_snapshotHasANewerVersionThanTheOrphanedRecord_recordsThatVersion() {
        SnapshotFile older = keptSnapshot();
        upgrade("1.37.2");
        SnapshotFile newer = keptSnapshot();
        with(hcp -> hcp.upgrades().rollBack("acme", older).awaitReady(LIMIT));
        loseAllButTheRecord();

        restore("acme", newer);

        assertThat(DataRecord.on(object("Secret acme-ca"))
                        .flatMap(DataRecord::version)
                        .map(Object::toString))
                .contains("1.37.2");
        assertIsWhole();
    }
}
