package io.hcp.core.internal.cluster.datastore.cnpg.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DatabaseObjectsTest {
    private static final Instant UPGRADE = Instant.parse("2026-12-19T09:41:00Z");
    private static final CloudNativePg DESIRED = CloudNativePg.builder()
            .storageSize("1Gi")
            .imageName("registry.example.com:5000/postgresql:18.1@sha256:1")
            .backup(b -> b.destinationPath("s3://backups/tenants")
                    .inheritFromIamRole(true)
                    .roleArn("arn:aws:iam::1:role/db")
                    .region("eu-west-1"))
            .build();
    private static final ArchiveHistory NONE = ArchiveHistory.of(Optional.empty());

    private static DatabaseObjects objects(CloudNativePg desired) {
        return new DatabaseObjects("tenants", "db", "uid", desired, NONE, ArchiveChecksums.of(Optional.empty()));
    }

    private static CloudNativePg withEndpoint(boolean plugin) {
        return DESIRED.withBackup(DESIRED.backup()
                .orElseThrow()
                .withEndpointUrl("https://objects.example.com")
                .withPlugin(plugin));
    }

    @Test
    void cluster_otherStoreThanAws_sendsChecksumsOnlyWhenRequired() {
        List<Map<String, Object>> variables = List.of(
                Map.of("name", "AWS_REQUEST_CHECKSUM_CALCULATION", "value", "when_required"),
                Map.of("name", "AWS_RESPONSE_CHECKSUM_VALIDATION", "value", "when_required"));
        DatabaseObjects plugin = objects(withEndpoint(true));

        assertThat(objects(withEndpoint(false)).cluster().objects("spec", "env"))
                .containsAll(variables);
        assertThat(plugin.objectStore(plugin.cluster().with("1", "metadata", "uid"))
                        .orElseThrow()
                        .objects("spec", "instanceSidecarConfiguration", "env"))
                .containsAll(variables);
        assertThat(ArchiveChecksums.of(Optional.of(plugin.cluster()))).isEqualTo(ArchiveChecksums.WHEN_REQUIRED);
    }

    @Test
    void checksums_clusterOfAnEarlierVersion_changeOnlyIfItsArchiveFails() {
        ClusterObject earlier = new DatabaseObjects(
                        "tenants", "db", "uid", withEndpoint(false), NONE, ArchiveChecksums.SDK_DEFAULT)
                .cluster();
        ClusterObject failing = earlier.with(
                List.of(Map.of("type", "ContinuousArchiving", "status", "False", "message", "exit status 4")),
                "status",
                "conditions");

        assertThat(earlier.objects("spec", "env")).hasSize(1);
        assertThat(ArchiveChecksums.of(Optional.of(earlier))).isEqualTo(ArchiveChecksums.SDK_DEFAULT);
        assertThat(ArchiveChecksums.of(Optional.of(failing))).isEqualTo(ArchiveChecksums.WHEN_REQUIRED);
    }

    @Test
    void cluster_neverUpgraded_keepsTheArchiveOfTheFirstVersion() {
        ClusterObject cluster = objects(DESIRED).cluster();

        assertThat(cluster.text("spec", "backup", "barmanObjectStore", "serverName"))
                .contains("db-uid");
        assertThat(cluster.object("spec", "backup", "barmanObjectStore", "s3Credentials"))
                .isEqualTo(Map.of("inheritFromIAMRole", true));
        assertThat(cluster.text(
                        "spec", "serviceAccountTemplate", "metadata", "annotations", "eks.amazonaws.com/role-arn"))
                .contains("arn:aws:iam::1:role/db");
        assertThat(cluster.objects("spec", "env"))
                .containsExactly(Map.of("name", "AWS_DEFAULT_REGION", "value", "eu-west-1"));
        assertThat(objects(DESIRED).baseBackup()).isEmpty();
    }

    @Test
    void past_afterAnUpgrade_usesTheImageAndArchiveOfTheMoment() {
        ClusterObject stored =
                objects(DESIRED).with(NONE.ending("postgresql:15.9", UPGRADE)).cluster();
        DatabaseObjects upgraded = objects(DESIRED).with(ArchiveHistory.of(Optional.of(stored)));

        ClusterObject before = upgraded.past("past", UPGRADE);
        ClusterObject after = upgraded.past("past", UPGRADE.plusSeconds(1));

        assertThat(before.text("spec", "imageName")).contains("postgresql:15.9");
        assertThat(before.objects("spec", "externalClusters").toString()).contains("serverName=db-uid}");
        assertThat(after.text("spec", "imageName")).isEqualTo(DESIRED.imageName());
        assertThat(after.objects("spec", "externalClusters").toString()).contains("serverName=db-uid-1-pg18");
        assertThat(upgraded.baseBackup()).map(ClusterObject::name).contains("db-uid-1-pg18");
    }

    @Test
    void cluster_placementAndWalVolume_areRendered() {
        ClusterObject cluster = objects(CloudNativePg.builder()
                        .from(DESIRED)
                        .separateNodes(true)
                        .putNodeSelector("pool", "db")
                        .walStorageSize(Quantity.parse("2Gi"))
                        .priorityClassName("high")
                        .build())
                .cluster();

        assertThat(cluster.object("spec", "affinity"))
                .isEqualTo(Map.of("podAntiAffinityType", "required", "nodeSelector", Map.of("pool", "db")));
        assertThat(cluster.text("spec", "walStorage", "size")).contains("2Gi");
        assertThat(cluster.text("spec", "priorityClassName")).contains("high");
    }

    @Test
    void complete_clusterRunsWithoutRequestsAndImageIsUnset_changesNeither() {
        ClusterObject live = ClusterObject.named(Kind.DATABASE_CLUSTER, "tenants", "db")
                .with("postgresql:15.9", "spec", "imageName");

        assertThat(DatabaseDefaults.complete(DESIRED.withImageName(Optional.empty()), Optional.of(live)))
                .isEqualTo(DESIRED.withImageName("postgresql:15.9"));
    }

    @Test
    void conditions_archiveFailsWhileABaseBackupRuns_areFalseAndUnknown() {
        ClusterObject cluster = objects(DESIRED)
                .cluster()
                .with(
                        List.of(
                                Map.of(
                                        "type",
                                        "ContinuousArchiving",
                                        "status",
                                        "False",
                                        "reason",
                                        "ContinuousArchivingFailing",
                                        "message",
                                        "exit status 2"),
                                Map.of("type", "LastBackupSucceeded", "status", "False", "reason", "BackupStarted")),
                        "status",
                        "conditions");

        assertThat(ArchiveConditions.of(cluster))
                .extracting(condition -> condition.type() + " " + condition.status())
                .containsExactly("ContinuousArchiving FALSE", "LastBackupSucceeded UNKNOWN", "ArchiveSupported FALSE");
        assertThat(ArchiveConditions.of(cluster).get(2).message()).startsWith("CloudNativePG 1.31 is the last version");
    }
}
