package io.hcp.core.internal.cluster.datastore.cnpg.objects;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.List;
import java.util.Map;

/** Derives a DataStore's WAL archiving and backup conditions from the status of its PostgreSQL cluster. No I/O. */
public final class ArchiveConditions {
    static final String ARCHIVING = "ContinuousArchiving";
    private static final String BASE_BACKUP = "LastBackupSucceeded";
    private static final String SUPPORTED = "ArchiveSupported";

    private ArchiveConditions() {}

    /** Returns the conditions for a cluster that has a backup configured. */
    public static List<Condition> of(ClusterObject cluster) {
        String remedy = "run kubectl logs -l cnpg.io/cluster=" + cluster.name()
                + " --all-containers and look for object store errors";
        return List.of(
                copy(
                        cluster,
                        ARCHIVING,
                        "WAL files accumulate on the volumes, and PostgreSQL stops when they are full. Remedy: "
                                + remedy),
                copy(cluster, BASE_BACKUP, "restores begin at an earlier base backup. Remedy: " + remedy),
                cluster.objects("spec", "plugins").isEmpty()
                        ? new Condition(
                                SUPPORTED,
                                Status.FALSE,
                                "BuiltInArchive",
                                "CloudNativePG 1.31 is the last version that archives without a plugin. Remedy: install the Barman Cloud plugin, and set spec.cloudNativePg.backup.plugin")
                        : new Condition(
                                SUPPORTED, Status.TRUE, "Plugin", "the Barman Cloud plugin writes the archive"));
    }

    private static Condition copy(ClusterObject cluster, String type, String consequence) {
        return cluster.objects("status", "conditions").stream()
                .filter(found -> type.equals(found.get("type")))
                .findFirst()
                .map(found -> copy(type, found, consequence))
                .orElseGet(() ->
                        new Condition(type, Status.UNKNOWN, "NotReported", "CloudNativePG has not reported it yet"));
    }

    private static Condition copy(String type, Map<String, Object> found, String consequence) {
        String reason = String.valueOf(found.getOrDefault("reason", "NotReported"));
        String message = String.valueOf(found.getOrDefault("message", ""));
        if ("True".equals(found.get("status"))) {
            return new Condition(type, Status.TRUE, reason, message);
        }
        // CloudNativePG reports False while a base backup is still running. That is not a failure, so map it to
        // Unknown.
        return "False".equals(found.get("status")) && !reason.equals("BackupStarted")
                ? new Condition(type, Status.FALSE, reason, message + "; " + consequence)
                : new Condition(type, Status.UNKNOWN, reason, message);
    }
}
