package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * A PostgreSQL cluster that the library has the operator <a href="https://cloudnative-pg.io">CloudNativePG</a> run in the under
 * cluster: a primary, standbys that are written to before a change is acknowledged, and backups from which any moment can be
 * brought back. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class CloudNativePg implements WithCloudNativePg {
    private static final int INSTANCES = 3;

    CloudNativePg() {}

    /**
     * Starts a description. {@code storageSize} is required.
     *
     * @return an empty builder
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * How many servers there are, each with a copy of everything.
     *
     * @return 1 to 9; default 3. With two or more no change is acknowledged before a standby has it: of two, none is while one of
     *     them is away
     */
    @Value.Default
    public int instances() {
        return INSTANCES;
    }

    /** {@return the image of PostgreSQL, whose tag begins with the version; unset: the one that the cluster has, or the operator's default} */
    public abstract Optional<String> imageName();

    /** {@return what each server is given of its node, also while it is set up; default small requests for a new cluster} */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** {@return how large the volume of each server is; it can grow} */
    public abstract Quantity storageSize();

    /** {@return a StorageClass of the under cluster; unset: its default} */
    public abstract Optional<String> storageClassName();

    /** {@return the size of a volume for the write-ahead log, so that data cannot fill it; it cannot be removed again. Unset: none} */
    public abstract Optional<Quantity> walStorageSize();

    /** {@return true if no two servers may share a node; default false: they share one only if there are too few} */
    @Value.Default
    public boolean separateNodes() {
        return false;
    }

    /** {@return the labels that a node must have; default none} */
    public abstract Map<String, String> nodeSelector();

    /** {@return the taints of nodes that do not matter; default none} */
    public abstract List<Toleration> tolerations();

    /** {@return a PriorityClass of the under cluster; unset: its default} */
    public abstract Optional<String> priorityClassName();

    /** {@return PostgreSQL's own parameters, as in {@code postgresql.conf}; {@code max_connections} is 1000 unless given} */
    @Value.NaturalOrder
    public abstract SortedMap<String, String> parameters();

    /** {@return where everything is copied to, all the time; unset: nowhere} */
    public abstract Optional<ContinuousBackup> backup();

    /** Builds a {@link CloudNativePg}. Not thread-safe. */
    public static final class Builder extends ImmutableCloudNativePg.Builder {
        Builder() {}

        /**
         * Sets the size from text.
         *
         * @param text for example {@code 20Gi}
         * @return this builder
         * @throws InvalidSpecException if the text is no quantity
         */
        @CanIgnoreReturnValue
        public Builder storageSize(String text) {
            return storageSize(Texts.one("spec.cloudNativePg.storage.size", Quantity::parse, text));
        }

        /**
         * Tells what each server is given of its node.
         *
         * @param profile fills in the description, which replaces an earlier one
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> profile) {
            ResourceProfile.Builder builder = ResourceProfile.builder();
            profile.accept(builder);
            return resources(builder.build());
        }

        /**
         * Describes the backup.
         *
         * @param backup fills in the description, which replaces an earlier one
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder backup(Consumer<ContinuousBackup.Builder> backup) {
            ContinuousBackup.Builder builder = ContinuousBackup.builder();
            backup.accept(builder);
            return backup(builder.build());
        }
    }
}
