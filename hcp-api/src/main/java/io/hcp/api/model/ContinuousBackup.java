package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/**
 * The backup of a {@link CloudNativePg} cluster to S3: a daily base backup, and continuous WAL archiving with a delay
 * of at most one minute. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class ContinuousBackup implements WithContinuousBackup {
    private static final int DAYS = 14;

    ContinuousBackup() {}

    /**
     * Returns a new builder. {@code destinationPath} is required, and so is either {@code secretName} or
     * {@code inheritFromIamRole}.
     */
    public static Builder builder() {
        return new Builder();
    }

    /** The bucket and path, for example {@code s3://backups/tenants}. */
    public abstract String destinationPath();

    /** The URL of the object store. Default: AWS S3. */
    public abstract Optional<String> endpointUrl();

    /**
     * The name of a Secret with the S3 credentials, in the keys {@code ACCESS_KEY_ID} and {@code ACCESS_SECRET_KEY}.
     * Leave the name empty if {@link #inheritFromIamRole} is true.
     */
    @Value.Default
    public String secretName() {
        return "";
    }

    /**
     * Whether the PostgreSQL instances access the bucket with the IAM role of their pods or nodes, instead of
     * credentials from a Secret. Default: false.
     */
    @Value.Default
    public boolean inheritFromIamRole() {
        return false;
    }

    /**
     * The ARN of an IAM role, for use on EKS. It is set as an annotation on the ServiceAccount of the PostgreSQL
     * instances. Default: none.
     */
    public abstract Optional<String> roleArn();

    /** The bucket's region. Default: the AWS SDK's default region. */
    public abstract Optional<String> region();

    /** The name of a Secret whose {@code ca.crt} has the CAs that verify the object store. Default: the public CAs. */
    public abstract Optional<String> endpointCa();

    /**
     * Whether to write the backup with the Barman Cloud plugin, which CloudNativePG requires from version 1.32 on.
     * Default: false. Changing this setting restarts the PostgreSQL instances one at a time. The existing backups are
     * kept.
     */
    @Value.Default
    public boolean plugin() {
        return false;
    }

    /** How many days into the past point-in-time recovery can reach. Default: 14. */
    @Value.Default
    public int retentionDays() {
        return DAYS;
    }

    /** Builds a {@link ContinuousBackup}. Not thread-safe. */
    public static final class Builder extends ImmutableContinuousBackup.Builder {
        Builder() {}
    }
}
