package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** When a tenant hibernates, and how it is upgraded and deleted. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class LifecycleProfile implements WithLifecycleProfile {
    LifecycleProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /** What happens to the data when the tenant is deleted. Default: {@link DeletionPolicy#DELETE}. */
    public abstract Optional<DeletionPolicy> deletionPolicy();

    /**
     * The public key with which the tenant's final snapshot is encrypted: an age recipient, starting with {@code age1}.
     * It is required if the deletion policy is {@link DeletionPolicy#SNAPSHOT}, and for {@link
     * #allowMultiMinorUpgrade()}.
     */
    @Value.Redacted // Hidden in toString(), because a user may paste the private key here by mistake.
    public abstract Optional<String> snapshotRecipient();

    /** When scheduled upgrades and rotations may start. Default: at any time. Not supported by the local backend. */
    public abstract Optional<MaintenanceWindow> maintenanceWindow();

    /**
     * Whether the spec's Kubernetes version may rise by several minor versions at once. The tenant then passes through
     * each of them, after a snapshot for {@link #snapshotRecipient()}. Default: false. Not supported by the local
     * backend.
     */
    @Value.Default
    public boolean allowMultiMinorUpgrade() {
        return false;
    }

    /**
     * Whether the spec's Kubernetes version may rise although kubelets would then be more than three minor versions
     * behind. Default: false. Not supported by the local backend.
     */
    @Value.Default
    public boolean ignoreKubeletSkew() {
        return false;
    }

    /**
     * Whether the tenant hibernates: none of its components run, and its address, data and keys stay. Both values
     * override {@link #awakeHours()}. Default: the tenant follows those hours, and without them it always runs.
     */
    public abstract Optional<Boolean> hibernated();

    /** The hours in which the tenant runs. It needs the operator or {@code maintain()} to follow them. Default: none. */
    public abstract Optional<AwakeHours> awakeHours();

    /** Returns whether the tenant hibernates at any time: always, or outside of its {@link #awakeHours()}. */
    public boolean mayHibernate() {
        return hibernated().orElse(awakeHours().isPresent());
    }

    /** Returns a copy with which the tenant runs, even outside of its {@link #awakeHours()}. */
    public LifecycleProfile awake() {
        return withHibernated(awakeHours().map(any -> false));
    }

    /** Builds a {@link LifecycleProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableLifecycleProfile.Builder {
        Builder() {}

        /**
         * Sets {@link LifecycleProfile#maintenanceWindow()} to a value built from scratch, replacing any earlier value.
         */
        @CanIgnoreReturnValue
        public Builder maintenanceWindow(Consumer<MaintenanceWindow.Builder> maintenanceWindow) {
            MaintenanceWindow.Builder builder = MaintenanceWindow.builder();
            maintenanceWindow.accept(builder);
            return maintenanceWindow(builder.build());
        }

        /** Sets {@link LifecycleProfile#awakeHours()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder awakeHours(Consumer<AwakeHours.Builder> awakeHours) {
            AwakeHours.Builder builder = AwakeHours.builder();
            awakeHours.accept(builder);
            return awakeHours(builder.build());
        }
    }
}
