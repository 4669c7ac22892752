package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/**
 * Where a PostgreSQL cluster is copied to: all of it once a day, and the log of changes all the time, at the latest a minute
 * after they were made. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class ContinuousBackup implements WithContinuousBackup {
    private static final int DAYS = 14;

    ContinuousBackup() {}

    /**
     * Starts a description. {@code destinationPath} is required, and {@code secretName} or {@code inheritFromIamRole}.
     *
     * @return an empty builder
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return a place in an S3 object store, for example {@code s3://backups/tenants}} */
    public abstract String destinationPath();

    /** {@return the URL of the object store; unset: that of AWS} */
    public abstract Optional<String> endpointUrl();

    /** {@return the name of a secret with {@code ACCESS_KEY_ID} and {@code ACCESS_SECRET_KEY}; empty with {@link #inheritFromIamRole}} */
    @Value.Default
    public String secretName() {
        return "";
    }

    /** {@return true if the servers use the IAM role of their pods or nodes instead of a secret; default false} */
    @Value.Default
    public boolean inheritFromIamRole() {
        return false;
    }

    /** {@return the ARN of an IAM role, with which the service account of the servers is annotated for EKS; unset: none} */
    public abstract Optional<String> roleArn();

    /** {@return the region of the bucket; unset: the default of the AWS SDK} */
    public abstract Optional<String> region();

    /** {@return the name of a secret with {@code ca.crt}, the authorities of the object store; unset: the public ones} */
    public abstract Optional<String> endpointCa();

    /**
     * Whether the Barman Cloud plugin writes the archive. CloudNativePG 1.32 is the last version that can do without it. A change restarts
     * the servers one by one, and keeps the archive.
     *
     * @return default false
     */
    @Value.Default
    public boolean plugin() {
        return false;
    }

    /** {@return for how many days any moment can be brought back; default 14} */
    @Value.Default
    public int retentionDays() {
        return DAYS;
    }

    /** Builds a {@link ContinuousBackup}. Not thread-safe. */
    public static final class Builder extends ImmutableContinuousBackup.Builder {
        Builder() {}
    }
}
