package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.engine.DataStoreBackend;
import java.util.List;
import java.util.Optional;

/**
 * Registers, finds and unregisters the datastores that tenants share. Thread-safe.
 *
 * <pre>{@code
 * hcp.sharedDataStores().apply(Manifests.readDataStore(yaml));
 * hcp.create(spec.withDataStore(d -> d.name("shared")));
 * }</pre>
 */
public final class SharedDataStores {
    private final DataStoreBackend backend;

    SharedDataStores(DataStoreBackend backend) {
        this.backend = backend;
    }

    /**
     * Registers a datastore for tenants to share; a tenant selects it with {@link DataStoreProfile#name()}. Blocking
     * and idempotent. The spec is stored only after a connection test. The datastore must be available, accept the
     * credentials in the {@code administrator} and {@code signer} secrets, isolate tenants from each other, and hold
     * the data of the tenants that already use it.
     *
     * <p>On the local backend, a secret is a directory below {@code secrets} in the data directory, with one file per
     * entry, and {@link LocalOptions#etcd} sets the etcd connector. On the Kubernetes backend, the Secrets and the
     * stored spec are in the tenants' namespace, and {@link KubernetesBackend#etcd} sets the connector.
     *
     * @throws InvalidSpecException if the spec is invalid, or would disconnect tenants from their data
     * @throws HcpException with kind {@code BLOCKED} and a remedy if the datastore is not fit for sharing,
     *     {@code UNSUPPORTED} if no connector is configured, {@code LOCKED} if another caller is changing the
     *     datastore, {@code PKI_DAMAGED}, {@code TIMEOUT} or {@code IO}
     */
    @CanIgnoreReturnValue
    public SharedDataStore apply(DataStore spec) {
        return backend.apply(spec);
    }

    /**
     * Returns handles for all shared datastores, sorted by name.
     *
     * @throws HcpException with kind {@code RECORD_DAMAGED} or {@code IO}
     */
    public List<SharedDataStore> list() {
        return backend.all();
    }

    /**
     * Returns a handle for a shared datastore, or empty if {@link #apply} has not registered one with this
     * name.
     *
     * @throws HcpException as {@link #list} does
     */
    public Optional<SharedDataStore> get(String name) {
        return backend.find(name);
    }

    /**
     * Unregisters a shared datastore. The datastore itself is not changed, except that a PostgreSQL cluster created by
     * {@link #apply} is deleted with its volumes.
     *
     * @throws HcpException with kind {@code BLOCKED} if tenants use the datastore or data kept from deleted tenants
     *     would be lost, {@code NOT_FOUND} if the datastore does not exist, or as {@link #list} does
     */
    public void delete(String name) {
        backend.delete(name);
    }
}
