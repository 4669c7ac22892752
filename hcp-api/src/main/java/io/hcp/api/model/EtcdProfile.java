package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The settings of a tenant's own etcd. Immutable and thread-safe.
 *
 * @see <a href="https://etcd.io/docs/v3.6/op-guide/configuration/">etcd: configuration options</a>
 */
@Value.Immutable
@ModelStyle
public abstract class EtcdProfile implements WithEtcdProfile {
    EtcdProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * The number of members, 1 or 3. Default at creation: 1. It can be raised from 1 to 3, but not lowered. The local
     * backend supports only 1.
     */
    public abstract OptionalInt members();

    /** The database size at which etcd starts to reject writes, from 64Mi to 16Gi. Default: 2Gi, as in etcd. */
    public abstract Optional<Quantity> quotaBackendBytes();

    /** The leader's heartbeat interval, from 10 ms to 10 s. Default: 100 ms, as in etcd. */
    public abstract Optional<Duration> heartbeatInterval();

    /**
     * How long a member waits for a heartbeat before it starts an election. The minimum is 5 heartbeat intervals. The
     * maximum is 50 s, or 10 s on the local backend. Default: 1 s, as in etcd.
     */
    public abstract Optional<Duration> electionTimeout();

    /** The number of committed changes after which a member writes a Raft snapshot. Default: 10,000, as in etcd. */
    public abstract OptionalLong snapshotCount();

    /**
     * The resource requests and limits of each etcd member. Not supported by the local backend.
     *
     * <p>Default at creation: requests of 50m CPU and 128Mi memory. The default memory limit is {@code 10 * max(memory
     * request, 128Mi, quotaBackendBytes / 8)}, which is 2560Mi with the default {@link #quotaBackendBytes()}.
     */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** The persistent volume of each member. Not supported by the local backend. */
    @Value.Default
    public StorageProfile storage() {
        return StorageProfile.builder().build();
    }

    /** The placement, labels and annotations of the etcd pods. Not supported by the local backend. */
    @Value.Default
    public PodProfile pods() {
        return PodProfile.builder().build();
    }

    /** Additional etcd flags, in the same form as {@link ComponentProfile#extraArgs()}. Default: none. */
    public abstract Map<String, String> extraArgs();

    /** Additional environment variables; see {@link ComponentProfile#env()}. Not supported by the local backend. */
    public abstract Map<String, String> env();

    /** Builds an {@link EtcdProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableEtcdProfile.Builder {
        Builder() {}

        /** Modifies {@link EtcdProfile#resources()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> profile) {
            ResourceProfile.Builder builder = ResourceProfile.builder().from(build().resources());
            profile.accept(builder);
            return resources(builder.build());
        }

        /** Modifies {@link EtcdProfile#storage()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder storage(Consumer<StorageProfile.Builder> profile) {
            StorageProfile.Builder builder = StorageProfile.builder().from(build().storage());
            profile.accept(builder);
            return storage(builder.build());
        }

        /** Modifies {@link EtcdProfile#pods()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder pods(Consumer<PodProfile.Builder> profile) {
            PodProfile.Builder builder = PodProfile.builder().from(build().pods());
            profile.accept(builder);
            return pods(builder.build());
        }

        /**
         * Sets {@link EtcdProfile#quotaBackendBytes()} from a string such as {@code 8Gi}.
         *
         * @throws InvalidSpecException if the string is not a valid quantity
         */
        @CanIgnoreReturnValue
        public Builder quotaBackendBytes(String text) {
            return quotaBackendBytes(Texts.one("spec.dataStore.etcd.quotaBackendBytes", Quantity::parse, text));
        }
    }
}
