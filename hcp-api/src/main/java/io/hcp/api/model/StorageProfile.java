package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * The persistent volume of each member of a tenant's own etcd. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class StorageProfile implements WithStorageProfile {
    StorageProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * The size of each etcd volume. It must be at least twice {@link EtcdProfile#quotaBackendBytes()}, because
     * defragmentation writes a copy of the database. Default at creation: {@code 3 * quotaBackendBytes + 2Gi}, which is
     * 8Gi for the default quota.
     *
     * <p>The size of an existing tenant can be increased if the StorageClass has {@code allowVolumeExpansion}; otherwise
     * the plan is blocked. It cannot be decreased.
     */
    public abstract Optional<Quantity> size();

    /** The StorageClass, which cannot be changed after creation. Default: the under cluster's default class. */
    public abstract Optional<String> storageClassName();

    /** Builds a {@link StorageProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableStorageProfile.Builder {
        Builder() {}

        /**
         * Sets {@link StorageProfile#size()} from a string such as {@code 20Gi}.
         *
         * @throws InvalidSpecException if the string is not a valid quantity
         */
        @CanIgnoreReturnValue
        public Builder size(String text) {
            return size(Texts.one("spec.dataStore.etcd.storage.size", Quantity::parse, text));
        }
    }
}
