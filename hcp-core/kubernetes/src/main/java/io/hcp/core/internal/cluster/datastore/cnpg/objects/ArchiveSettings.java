package io.hcp.core.internal.cluster.datastore.cnpg.objects;

import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ContinuousBackup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the archive settings of a PostgreSQL cluster, for the Barman Cloud plugin or for CloudNativePG's built-in
 * archiving (up to version 1.31). No I/O.
 */
record ArchiveSettings(String store, ContinuousBackup backup, ArchiveChecksums checksums) {
    private static final String PLUGIN = "barman-cloud.cloudnative-pg.io";

    /** Returns the Cluster fields needed to read or write the archive. */
    Map<String, Object> access() {
        Map<String, Object> spec = new LinkedHashMap<>();
        backup.roleArn()
                .ifPresent(arn -> spec.put(
                        "serviceAccountTemplate",
                        Map.of("metadata", Map.of("annotations", Map.of("eks.amazonaws.com/role-arn", arn)))));
        if (!backup.plugin()) {
            environment().ifPresent(variables -> spec.put("env", variables));
        }
        return spec;
    }

    private Optional<Object> environment() {
        List<Map<String, String>> variables = new ArrayList<>();
        backup.region().ifPresent(region -> variables.add(Map.of("name", "AWS_DEFAULT_REGION", "value", region)));
        if (omitsChecksums()) {
            Stream.of("AWS_REQUEST_CHECKSUM_CALCULATION", "AWS_RESPONSE_CHECKSUM_VALIDATION")
                    .forEach(name -> variables.add(Map.of("name", name, "value", "when_required")));
        }
        return variables.isEmpty() ? Optional.empty() : Optional.of(variables);
    }

    boolean omitsChecksums() {
        return backup.endpointUrl().isPresent() && checksums == ArchiveChecksums.WHEN_REQUIRED;
    }

    /** Returns the Cluster fields that enable writing an archive. */
    Map<String, Object> writing(String serverName) {
        return backup.plugin()
                ? Map.of(
                        "plugins",
                        List.of(Map.of(
                                "name",
                                PLUGIN,
                                "enabled",
                                true,
                                "isWALArchiver",
                                true,
                                "parameters",
                                parameters(serverName))))
                : Map.of("backup", Map.of("barmanObjectStore", builtIn(serverName), "retentionPolicy", retention()));
    }

    /** Returns the {@code externalClusters} entry to recover from. */
    Map<String, Object> source(String serverName) {
        return backup.plugin()
                ? Map.of("name", store, "plugin", Map.of("name", PLUGIN, "parameters", parameters(serverName)))
                : Map.of("name", store, "barmanObjectStore", builtIn(serverName));
    }

    /** Returns the fields that a Backup and a ScheduledBackup share. */
    Map<String, Object> baseBackup() {
        Map<String, Object> spec = new LinkedHashMap<>(Map.of("cluster", Map.of("name", store)));
        if (backup.plugin()) {
            spec.put("method", "plugin");
            spec.put("pluginConfiguration", Map.of("name", PLUGIN));
        }
        return spec;
    }

    /**
     * Returns the spec of the Barman Cloud plugin's ObjectStore. The plugin's sidecar gets a CPU or memory limit if the
     * PostgreSQL container has that limit. This satisfies ResourceQuotas, and keeps the pod in QoS class Guaranteed.
     */
    Map<String, Object> objectStore(ComputeResources serverLimits) {
        Map<String, Object> amounts = new LinkedHashMap<>();
        serverLimits.cpu().ifPresent(any -> amounts.put("cpu", "500m"));
        serverLimits.memory().ifPresent(any -> amounts.put("memory", "512Mi"));
        Map<String, Object> sidecar = new LinkedHashMap<>();
        environment().ifPresent(variables -> sidecar.put("env", variables));
        if (!amounts.isEmpty()) {
            sidecar.put("resources", Map.of("requests", amounts, "limits", amounts));
        }
        return Map.of(
                "configuration", bucket(), "retentionPolicy", retention(), "instanceSidecarConfiguration", sidecar);
    }

    private String retention() {
        return backup.retentionDays() + "d";
    }

    private Map<String, Object> parameters(String serverName) {
        return Map.of("barmanObjectName", store, "serverName", serverName);
    }

    private Map<String, Object> builtIn(String serverName) {
        Map<String, Object> archive = bucket();
        archive.put("serverName", serverName);
        return archive;
    }

    private Map<String, Object> bucket() {
        Map<String, Object> bucket = new LinkedHashMap<>();
        bucket.put("destinationPath", backup.destinationPath());
        backup.endpointUrl().ifPresent(url -> bucket.put("endpointURL", url));
        backup.endpointCa().ifPresent(secret -> bucket.put("endpointCA", entry(secret, "ca.crt")));
        bucket.put(
                "s3Credentials",
                backup.inheritFromIamRole()
                        ? Map.of("inheritFromIAMRole", true)
                        : Map.of(
                                "accessKeyId",
                                entry(backup.secretName(), "ACCESS_KEY_ID"),
                                "secretAccessKey",
                                entry(backup.secretName(), "ACCESS_SECRET_KEY")));
        bucket.put("wal", Map.of("compression", "gzip"));
        // Start base backups without delay, because nothing can be restored until the first one has finished.
        bucket.put("data", Map.of("immediateCheckpoint", true));
        return bucket;
    }

    private static Map<String, Object> entry(String secret, String key) {
        return Map.of("name", secret, "key", key);
    }
}
