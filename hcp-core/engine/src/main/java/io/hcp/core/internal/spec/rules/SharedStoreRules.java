package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.ContinuousBackup;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.SharedEtcd;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates shared datastores. */
public final class SharedStoreRules {
    private static final int MAX_NAME_LENGTH = 40;
    private static final Pattern ENDPOINT = Pattern.compile("https://(?:\\[[0-9a-fA-F:]+]|[-a-zA-Z0-9.]+):[0-9]{1,5}");

    private static final Pattern SERVER = Pattern.compile("(?:\\[[0-9a-fA-F:]+]|[-a-zA-Z0-9.]+):[0-9]{1,5}");

    private static final Pattern BUCKET = Pattern.compile("s3://[-a-zA-Z0-9._]+(?:/[-a-zA-Z0-9._]++)*+");
    private static final int MAX_IDENTIFIER = 63;
    private static final int MOST_INSTANCES = 9;
    private static final long LEAST_STORAGE = 1L << 30;
    private static final int MOST_DAYS = 3_650;

    private SharedStoreRules() {}

    /** Adds every problem of a datastore's spec to {@code problems}. */
    public static void check(DataStore store, Problems problems) {
        name("metadata.name", store.name(), problems);
        List<String> sorts = Stream.of(
                        store.etcd().map(etcd -> "etcd"),
                        store.managedEtcd().map(etcd -> "managedEtcd"),
                        store.postgresql().map(server -> "postgresql"),
                        store.cloudNativePg().map(cluster -> "cloudNativePg"))
                .flatMap(Optional::stream)
                .toList();
        if (sorts.size() != 1) {
            problems.add(
                    "DataStoreAmbiguous",
                    "spec",
                    String.join(", ", sorts),
                    "set exactly one of etcd, managedEtcd, postgresql and cloudNativePg");
        }
        store.cloudNativePg().ifPresent(cluster -> check(cluster, problems));
        if (store.cloudNativePg().isPresent() && store.name().matches("[0-9].*")) {
            problems.add(
                    "DataStoreNameInvalid",
                    "metadata.name",
                    store.name(),
                    "start the name with a letter: CloudNativePG names Services after it");
        }
        store.etcd().ifPresent(etcd -> check(etcd, problems));
        store.postgresql().ifPresent(server -> {
            if (!SERVER.matcher(server.server()).matches()) {
                problems.add(
                        "ServerInvalid",
                        "spec.postgresql.server",
                        server.server(),
                        "write a host and a port, for example db.example.com:5432");
            }
            secret("postgresql.administrator", server.administrator(), problems);
            secret("postgresql.signer", server.signer(), problems);
            server.serverCa().ifPresent(name -> secret("postgresql.serverCa", name, problems));
            server.database()
                    .filter(name -> name.isEmpty() || name.length() > MAX_IDENTIFIER)
                    .ifPresent(name -> problems.add(
                            "DatabaseInvalid",
                            "spec.postgresql.database",
                            name,
                            "name a database of the server, or leave it out to use database postgres"));
        });
    }

    private static void check(CloudNativePg cluster, Problems problems) {
        if (cluster.instances() < 1 || cluster.instances() > MOST_INSTANCES) {
            problems.add(
                    "InstancesOutOfRange",
                    "spec.cloudNativePg.instances",
                    cluster.instances(),
                    "use 1 to " + MOST_INSTANCES + "; 3 instances tolerate the loss of one");
        }
        if (cluster.storageSize().bytes() < LEAST_STORAGE) {
            problems.add(
                    "StorageTooSmall",
                    "spec.cloudNativePg.storage.size",
                    cluster.storageSize(),
                    "give each server 1Gi or more");
        }
        cluster.walStorageSize()
                .filter(size -> size.bytes() < LEAST_STORAGE)
                .ifPresent(size -> problems.add(
                        "StorageTooSmall", "spec.cloudNativePg.walStorage.size", size, "give each server 1Gi or more"));
        ResourceRules.resources("spec.cloudNativePg", cluster.resources(), problems);
        PodRules.pods(
                "spec.cloudNativePg",
                PodProfile.builder()
                        .nodeSelector(cluster.nodeSelector())
                        .tolerations(cluster.tolerations())
                        .priorityClassName(cluster.priorityClassName())
                        .build(),
                problems);
        cluster.backup().ifPresent(backup -> {
            if (!BUCKET.matcher(backup.destinationPath()).matches()) {
                problems.add(
                        "DestinationInvalid",
                        "spec.cloudNativePg.backup.destinationPath",
                        backup.destinationPath(),
                        "write a bucket of an S3 object store and a path, for example s3://backups/tenants");
            }
            credentials(backup, problems);
            backup.endpointCa().ifPresent(name -> secret("cloudNativePg.backup.endpointCa", name, problems));
            if (backup.retentionDays() < 1 || backup.retentionDays() > MOST_DAYS) {
                problems.add(
                        "RetentionOutOfRange",
                        "spec.cloudNativePg.backup.retentionDays",
                        backup.retentionDays(),
                        "use 1 to " + MOST_DAYS);
            }
        });
    }

    private static void credentials(ContinuousBackup backup, Problems problems) {
        String path = "spec.cloudNativePg.backup.credentials";
        if (backup.inheritFromIamRole() != backup.secretName().isEmpty()) {
            problems.add(
                    "CredentialsAmbiguous",
                    path + ".secretName",
                    backup.secretName(),
                    "either name a Secret, or set inheritFromIamRole");
        } else if (!backup.inheritFromIamRole()) {
            secret("cloudNativePg.backup.credentials", backup.secretName(), problems);
            backup.roleArn()
                    .ifPresent(arn -> problems.add(
                            "CredentialsAmbiguous",
                            path + ".roleArn",
                            arn,
                            "leave it out, or set inheritFromIamRole instead of secretName"));
        }
    }

    private static void check(SharedEtcd etcd, Problems problems) {
        if (etcd.endpoints().isEmpty()) {
            problems.add("EndpointsMissing", "spec.etcd.endpoints", "[]", "write the client URL of each member");
        }
        for (int index = 0; index < etcd.endpoints().size(); index++) {
            String endpoint = etcd.endpoints().get(index);
            if (!ENDPOINT.matcher(endpoint).matches()) {
                problems.add(
                        "EndpointInvalid",
                        "spec.etcd.endpoints[" + index + "]",
                        endpoint,
                        "write a URL with a port and no path, for example https://10.0.0.5:2379");
            }
        }
        secret("etcd.administrator", etcd.administrator(), problems);
        secret("etcd.signer", etcd.signer(), problems);
    }

    /** Validates a datastore name, in the datastore itself or in a tenant's reference to it. */
    static void name(String path, String name, Problems problems) {
        if (!Names.isLabel(name, MAX_NAME_LENGTH)) {
            problems.add(
                    "DataStoreNameInvalid",
                    path,
                    name,
                    "use at most 40 lower-case letters, digits and hyphens, with a letter or digit at both ends");
        }
    }

    private static void secret(String use, String name, Problems problems) {
        if (!Names.isSubdomain(name)) {
            problems.add(
                    "SecretNameInvalid",
                    "spec." + use + ".secretName",
                    name,
                    "use lower-case letters, digits, hyphens and dots, with a letter or digit at both ends");
        }
    }
}
