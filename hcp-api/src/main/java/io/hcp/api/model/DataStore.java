package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The spec of a datastore that several tenants share: an etcd or a PostgreSQL server, which either exists or is
 * created by the library. Each tenant gets its own key prefix or database, which other tenants cannot access.
 * A tenant selects the datastore with {@link DataStoreProfile#name()}. Immutable and thread-safe.
 *
 * <pre>{@code
 * hcp.apply(DataStore.builder()
 *         .name("shared")
 *         .etcd(e -> e.addEndpoint("https://10.0.0.5:2379").administrator("etcd-root").signer("etcd-tenants"))
 *         .build());
 * hcp.apply(spec.withDataStore(d -> d.name("shared")));
 * }</pre>
 */
@Value.Immutable
@ModelStyle
public abstract class DataStore implements WithDataStore {
    DataStore() {}

    /**
     * Returns a new builder. {@code name} is required, and so is one of {@code etcd}, {@code managedEtcd}, {@code postgresql} and
     * {@code cloudNativePg}.
     */
    public static Builder builder() {
        return new Builder();
    }

    /** The datastore's name, unique within its backend: a DNS-1123 label of at most 40 characters. */
    public abstract String name();

    /** The endpoints and credentials of an existing etcd. */
    public abstract Optional<SharedEtcd> etcd();

    /** The etcd to create. It is deleted, with its data, when this datastore is deleted. */
    public abstract Optional<ManagedEtcd> managedEtcd();

    /** The address and credentials of an existing PostgreSQL server. */
    public abstract Optional<SharedPostgresql> postgresql();

    /**
     * The PostgreSQL cluster to create. It is deleted, with its volumes, when this datastore is deleted. Kubernetes
     * backend only.
     */
    public abstract Optional<CloudNativePg> cloudNativePg();

    /** Builds a {@link DataStore}. Not thread-safe. */
    public static final class Builder extends ImmutableDataStore.Builder {
        Builder() {}

        /** Sets {@link DataStore#etcd()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder etcd(Consumer<SharedEtcd.Builder> etcd) {
            SharedEtcd.Builder builder = SharedEtcd.builder();
            etcd.accept(builder);
            return etcd(builder.build());
        }

        /** Sets {@link DataStore#managedEtcd()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder managedEtcd(Consumer<ManagedEtcd.Builder> etcd) {
            ManagedEtcd.Builder builder = ManagedEtcd.builder();
            etcd.accept(builder);
            return managedEtcd(builder.build());
        }

        /** Sets {@link DataStore#postgresql()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder postgresql(Consumer<SharedPostgresql.Builder> postgresql) {
            SharedPostgresql.Builder builder = SharedPostgresql.builder();
            postgresql.accept(builder);
            return postgresql(builder.build());
        }

        /** Sets {@link DataStore#cloudNativePg()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder cloudNativePg(Consumer<CloudNativePg.Builder> cluster) {
            CloudNativePg.Builder builder = CloudNativePg.builder();
            cluster.accept(builder);
            return cloudNativePg(builder.build());
        }
    }
}
