package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * Where a tenant's objects are stored: in its own etcd, which is the default, or in a shared {@link DataStore}.
 * Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class DataStoreProfile implements WithDataStoreProfile {
    /** Stands for the tenant's own etcd in {@link #moveFrom()} and {@link #movedTo}. No DataStore can have this name. */
    public static final String DEDICATED_ETCD = "DedicatedEtcd";

    DataStoreProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * The name of the shared {@link DataStore} to use. Default: none, so the tenant gets its own etcd. Can be
     * changed only together with {@link #moveFrom()}.
     */
    public abstract Optional<String> name();

    /**
     * The datastore that the tenant's data moves from: the name of a {@link DataStore}, or {@link #DEDICATED_ETCD}.
     * Setting it permits a change of {@link #name()}. The API is unavailable while the data is copied. Not supported by
     * the local backend.
     *
     * <p>After the move, that datastore keeps its copy, which the tenant can no longer access. Unsetting this field
     * confirms the move, and deletes the copy.
     *
     * <pre>{@code
     * hcp.update("acme", t -> t.withDataStore(t.dataStore().movedTo("postgres"))).awaitReady(limit);
     * hcp.update("acme", t -> t.withDataStore(t.dataStore().confirmed())).awaitReady(limit);
     * }</pre>
     */
    public abstract Optional<String> moveFrom();

    /**
     * The tenant's storage quota, at least 16Mi. Default: no quota. Not supported by the local backend.
     *
     * <p>A tenant over its quota cannot create objects until it deletes some. It can still read, update and delete
     * objects, and the heartbeats of its nodes and controllers keep working.
     *
     * <p>Usage is checked every 10 to 15 minutes, and every minute once usage reaches 80% of the quota. A tenant can
     * therefore exceed the quota until the next check.
     */
    public abstract Optional<Quantity> quota();

    /** The settings of the tenant's own etcd. They must stay unset in a shared datastore, unless the tenant moves from its own etcd. */
    @Value.Default
    public EtcdProfile etcd() {
        return EtcdProfile.builder().build();
    }

    /**
     * Returns a copy that moves the tenant to another datastore, or this profile if it already names that datastore.
     * An earlier move must have finished; see {@link #redirectedTo}.
     *
     * @param target the name of a {@link DataStore}, or {@link #DEDICATED_ETCD}
     */
    public final DataStoreProfile movedTo(String target) {
        String source = name().orElse(DEDICATED_ETCD);
        boolean needsEtcd = source.equals(DEDICATED_ETCD) || target.equals(DEDICATED_ETCD);
        return source.equals(target)
                ? this
                : withName(Optional.of(target).filter(store -> !store.equals(DEDICATED_ETCD)))
                        .withMoveFrom(source)
                        .withEtcd(needsEtcd ? etcd() : EtcdProfile.builder().build());
    }

    /**
     * Returns a copy that gives an unfinished move another target. If that is the source, the copy cancels the move.
     * Condition {@code DataMoved} is false while a move is unfinished.
     */
    public final DataStoreProfile redirectedTo(String target) {
        return name().orElse(DEDICATED_ETCD).equals(target)
                ? this
                : moveFrom()
                        .map(source -> movedTo(source).confirmed())
                        .orElse(this)
                        .movedTo(target);
    }

    /** Returns a copy that confirms a finished move, so that the former datastore's copy of the data is deleted. */
    public final DataStoreProfile confirmed() {
        return withMoveFrom(Optional.empty())
                .withEtcd(name().isEmpty() ? etcd() : EtcdProfile.builder().build());
    }

    /** Builds a {@link DataStoreProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableDataStoreProfile.Builder {
        Builder() {}

        /**
         * Sets {@link DataStoreProfile#quota()} from a string such as {@code 500Mi}.
         *
         * @throws io.hcp.api.error.InvalidSpecException if the string is not a valid quantity
         */
        @CanIgnoreReturnValue
        public Builder quota(String text) {
            return quota(Texts.one("spec.dataStore.quota", Quantity::parse, text));
        }

        /** Modifies {@link DataStoreProfile#etcd()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder etcd(Consumer<EtcdProfile.Builder> profile) {
            EtcdProfile.Builder builder = EtcdProfile.builder().from(build().etcd());
            profile.accept(builder);
            return etcd(builder.build());
        }
    }
}
