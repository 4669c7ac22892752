package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** What becomes of a tenant in the course of time. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class LifecycleProfile implements WithLifecycleProfile {
    LifecycleProfile() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return what becomes of the data when the tenant is deleted; unset: {@link DeletionPolicy#DELETE}} */
    public abstract Optional<DeletionPolicy> deletionPolicy();

    /** {@return the age recipient of the last snapshot; needed with {@link DeletionPolicy#SNAPSHOT}, and without it of no account} */
    @Value.Redacted // the private key is easily pasted here
    public abstract Optional<String> snapshotRecipient();

    /** {@return when upgrades and rotations may begin; default always; not on the local backend} */
    public abstract Optional<MaintenanceWindow> maintenanceWindow();

    /** Builds a {@link LifecycleProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableLifecycleProfile.Builder {
        Builder() {}

        /**
         * Describes when upgrades and rotations may begin.
         *
         * @param maintenanceWindow fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder maintenanceWindow(Consumer<MaintenanceWindow.Builder> maintenanceWindow) {
            MaintenanceWindow.Builder builder = MaintenanceWindow.builder();
            maintenanceWindow.accept(builder);
            return maintenanceWindow(builder.build());
        }
    }
}
