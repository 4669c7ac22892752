package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * A shared etcd that the library runs. It has its own CAs, authenticates each tenant, and is compacted and defragmented
 * automatically. Immutable and thread-safe.
 *
 * <pre>{@code
 * hcp.sharedDataStores().apply(DataStore.builder()
 *         .name("shared")
 *         .managedEtcd(etcd -> etcd.members(3))
 *         .build());
 * }</pre>
 */
@Value.Immutable
@ModelStyle
public abstract class ManagedEtcd implements WithManagedEtcd {
    private static final int MEMBERS = 3;

    ManagedEtcd() {}

    /** Returns a new builder. No field is required. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * The settings that a tenant's own etcd has too. Their defaults are the same, except that of {@link #members()}.
     */
    @Value.Default
    public EtcdProfile profile() {
        return EtcdProfile.builder().build();
    }

    /**
     * The number of members in {@link #profile()}: 1, 3 or 5. Default: 3. It can be raised, but not lowered. The local
     * backend supports only 1.
     */
    public final int members() {
        return profile().members().orElse(MEMBERS);
    }

    /**
     * The etcd version, for example {@code 3.7.3}. It can be raised by one minor version at a time. Default: the version
     * that runs, or at creation a release of 3.7 (3.6 on the local backend). Several members need 3.7 or later.
     */
    public abstract Optional<String> version();

    /** The lifetime of the members' certificates, from 1 hour to 365 days. Default: 365 days. */
    public abstract Optional<Duration> leafValidity();

    /** Where the etcd image comes from. Not supported by the local backend. */
    @Value.Default
    public RegistrySettings registrySettings() {
        return RegistrySettings.builder().build();
    }

    /** Builds a {@link ManagedEtcd}. Not thread-safe. */
    public static final class Builder extends ImmutableManagedEtcd.Builder {
        Builder() {}

        /** Modifies {@link ManagedEtcd#profile()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder profile(Consumer<EtcdProfile.Builder> profile) {
            EtcdProfile.Builder builder = EtcdProfile.builder().from(build().profile());
            profile.accept(builder);
            return profile(builder.build());
        }

        /** Sets {@link ManagedEtcd#members()}. */
        @CanIgnoreReturnValue
        public Builder members(int members) {
            return profile(etcd -> etcd.members(members));
        }
    }
}
