package io.hcp.core.internal.spec.form;

import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.ContinuousBackup;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.pod.PodSchemas;
import java.util.List;
import java.util.Optional;

/** The fields of {@code spec.cloudNativePg} of a {@code DataStore}. */
final class CloudNativePgSchema {
    private static final int MAX_URL = 2_048;

    static final ObjectCodec<ContinuousBackup, ContinuousBackup.Builder> BACKUP = backup(List.of(
            Field.required(
                    "destinationPath",
                    "Bucket and path for the backups, for example s3://backups/tenants.",
                    Codecs.text(Schema.text("s3://.+", MAX_URL)),
                    ContinuousBackup::destinationPath,
                    (b, path) -> b.destinationPath(path)),
            Field.optional(
                    "endpointUrl",
                    "URL of the object store. Defaults to AWS S3.",
                    Codecs.text(Schema.text("https?://.+", MAX_URL)),
                    ContinuousBackup::endpointUrl,
                    (b, url) -> b.endpointUrl(url)),
            Field.nested(
                    "credentials",
                    "Credentials for writing to the object store.",
                    backup(List.of(
                            Field.optional(
                                    "secretName",
                                    "Name of the Secret with the keys ACCESS_KEY_ID and ACCESS_SECRET_KEY.",
                                    Codecs.text(Schema.subdomain()),
                                    backup -> Optional.of(backup.secretName()).filter(name -> !name.isEmpty()),
                                    (b, name) -> b.secretName(name)),
                            Field.flag(
                                    "inheritFromIamRole",
                                    "Whether to use the IAM role of the pods or nodes instead of a Secret.",
                                    ContinuousBackup::inheritFromIamRole,
                                    (b, inherit) -> b.inheritFromIamRole(inherit)),
                            Field.optional(
                                    "roleArn",
                                    "ARN of the IAM role with which the ServiceAccount is annotated, for EKS.",
                                    Codecs.text(Schema.text("arn:.+", MAX_URL)),
                                    ContinuousBackup::roleArn,
                                    (b, arn) -> b.roleArn(arn))))),
            Field.optional(
                    "region",
                    "Region of the bucket.",
                    Codecs.text(Schema.text(".+", MAX_URL)),
                    ContinuousBackup::region,
                    (b, region) -> b.region(region)),
            Field.nested(
                    "endpointCa",
                    "CA certificates that verify the object store. Defaults to the public CAs.",
                    backup(List.of(Field.optional(
                            "secretName",
                            "Name of the Secret with the key ca.crt.",
                            Codecs.text(Schema.subdomain()),
                            ContinuousBackup::endpointCa,
                            (b, name) -> b.endpointCa(name))))),
            Field.flag(
                    "plugin",
                    "Whether to archive with the Barman Cloud plugin, which CloudNativePG requires from 1.32 on. Changing this restarts the PostgreSQL instances.",
                    ContinuousBackup::plugin,
                    (b, plugin) -> b.plugin(plugin)),
            Field.optional(
                    "retentionDays",
                    "Number of days for which point-in-time recovery is possible. Defaults to 14.",
                    Codecs.INTEGER.limited(days -> days.range(1, 3_650)),
                    backup -> Optional.of(backup.retentionDays()),
                    (b, days) -> b.retentionDays(days))));

    static final ObjectCodec<CloudNativePg, CloudNativePg.Builder> CLUSTER = cluster(List.of(
            Field.optional(
                    "instances",
                    "Number of PostgreSQL instances. Defaults to 3.",
                    Codecs.INTEGER.limited(count -> count.range(1, 9)),
                    cluster -> Optional.of(cluster.instances()),
                    (b, instances) -> b.instances(instances)),
            Field.optional(
                    "imageName",
                    "PostgreSQL image, whose tag must start with the version. Changing to a later major version upgrades the cluster, with downtime.",
                    Codecs.text(Schema.text(".+", MAX_URL)),
                    CloudNativePg::imageName,
                    (b, image) -> b.imageName(image)),
            Field.group(
                    "resources",
                    "Compute resources of each instance, also used while it is initialized. Set limits if a ResourceQuota restricts limits.",
                    PodSchemas.RESOURCES,
                    CloudNativePg::resources,
                    (b, resources) -> b.resources(resources)),
            Field.nested(
                    "storage",
                    "Data volume of each instance.",
                    cluster(List.of(
                            Field.required(
                                    "size",
                                    "Size of the volume, at least 1Gi. Can be increased.",
                                    Codecs.QUANTITY,
                                    CloudNativePg::storageSize,
                                    (b, size) -> b.storageSize(size)),
                            Field.optional(
                                    "storageClassName",
                                    "Name of the StorageClass. Defaults to the cluster's default StorageClass.",
                                    Codecs.text(Schema.subdomain()),
                                    CloudNativePg::storageClassName,
                                    (b, name) -> b.storageClassName(name))))),
            Field.nested(
                    "walStorage",
                    "Separate volume of each instance for the write-ahead log. Uses the same StorageClass as the data volume.",
                    cluster(List.of(Field.optional(
                            "size",
                            "Size of the volume, at least 1Gi. Can be increased, but not unset.",
                            Codecs.QUANTITY,
                            CloudNativePg::walStorageSize,
                            (b, size) -> b.walStorageSize(size))))),
            Field.flag(
                    "separateNodes",
                    "Whether each instance must run on a different node. By default, instances share a node if there are too few nodes.",
                    CloudNativePg::separateNodes,
                    (b, separate) -> b.separateNodes(separate)),
            Field.map(
                    "nodeSelector",
                    "Labels that a node must have to run the pods.",
                    Codecs.TEXT,
                    CloudNativePg::nodeSelector,
                    (b, all) -> b.nodeSelector(all)),
            Field.collection(
                    "tolerations",
                    "Tolerations of the pods.",
                    CollectionCodecs.list(PodSchemas.TOLERATION),
                    CloudNativePg::tolerations,
                    (b, tolerations) -> b.tolerations(tolerations)),
            Field.optional(
                    "priorityClassName",
                    "Name of the PriorityClass of the pods.",
                    Codecs.TEXT,
                    CloudNativePg::priorityClassName,
                    (b, name) -> b.priorityClassName(name)),
            Field.map(
                    "parameters",
                    "PostgreSQL configuration parameters, as in postgresql.conf.",
                    Codecs.TEXT,
                    CloudNativePg::parameters,
                    (b, all) -> b.parameters(all)),
            Field.optional(
                    "backup",
                    "Continuous backup to an object store.",
                    BACKUP,
                    CloudNativePg::backup,
                    (b, backup) -> b.backup(backup))));

    private CloudNativePgSchema() {}

    private static ObjectCodec<CloudNativePg, CloudNativePg.Builder> cluster(
            List<Field<CloudNativePg, CloudNativePg.Builder>> fields) {
        return new ObjectCodec<>(CloudNativePg::builder, CloudNativePg.Builder::build, fields);
    }

    private static ObjectCodec<ContinuousBackup, ContinuousBackup.Builder> backup(
            List<Field<ContinuousBackup, ContinuousBackup.Builder>> fields) {
        return new ObjectCodec<>(ContinuousBackup::builder, ContinuousBackup.Builder::build, fields);
    }
}
