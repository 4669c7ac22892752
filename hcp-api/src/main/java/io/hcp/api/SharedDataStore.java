package io.hcp.api;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A handle to a datastore that several tenants share. {@code HostedControlPlanes} returns handles from
 * {@code apply(DataStore)} and {@code dataStore(name)}.
 *
 * <pre>{@code
 * SharedDataStore shared = hcp.dataStore("shared").orElseThrow();
 * System.out.println(shared.status().ready());
 * shared.usage().forEach(System.out::println);
 * }</pre>
 *
 * <p>A handle is thread-safe and does not need to be closed.
 */
public interface SharedDataStore {
    /** Returns the stored spec. */
    DataStore spec();

    /**
     * Connects to the datastore, and returns whether it is usable and which tenants use it. An unreachable datastore is
     * reported in the status, not by an exception.
     */
    DataStoreStatus status();

    /**
     * Connects to the datastore, and checks for problems that need attention but do not yet affect tenants: for example
     * a failing WAL archive, an outdated version, or few free connections.
     *
     * @return the conditions, each of which is true if its check found no problem. The conditions about a
     *     server are absent while the server is unreachable
     */
    default List<Condition> conditions() {
        return List.of();
    }

    /**
     * Measures the storage that each tenant uses. For etcd, this reads all keys page by page, which is slow for a large
     * datastore.
     *
     * @return one entry per tenant ID, sorted. This includes data that was kept when its tenant was deleted, and the
     *     tenants of other installations of this library
     * @throws HcpException if the datastore cannot be read, for example with kind {@code IO}
     */
    List<DataStoreShare> usage();

    /**
     * Defragments a shared etcd, which releases unused database space to the members' file systems. Members are
     * defragmented one at a time. Each member is unavailable for a few seconds per GiB, while the others keep serving.
     *
     * <p>If etcd has reached its quota, this method also makes etcd writable again. In that case it first compacts away
     * all old revisions, so the tenants' clients may have to relist. If the current data alone exceeds the quota, etcd
     * rejects writes again, so delete objects before you call this method.
     *
     * @return the number of bytes freed, summed over all members
     * @throws HcpException with kind {@code BLOCKED} or {@code IO}, before anything is changed, if a member is
     *     unreachable, is corrupt, or has no endpoint in the spec; with kind {@code UNSUPPORTED} for PostgreSQL
     */
    long defragment();

    /**
     * Writes an encrypted snapshot of a whole shared etcd, including its users and roles, while etcd keeps serving. The
     * snapshot contains all writes made before the call. It is meant for disaster recovery after the loss of all
     * members; to back up one tenant, use {@link ControlPlane#snapshot}. The snapshot of a managed etcd has all keys except
     * events, and no users, because a restore creates them.
     *
     * @param target receives the snapshot, and is closed at the end. After a failure, its content is unreadable
     * @param recipient the age public key to encrypt for, starting with {@code age1}
     * @throws HcpException if etcd cannot be read, for example with kind {@code IO}; with kind {@code UNSUPPORTED} for
     *     PostgreSQL
     * @throws IOException if writing to {@code target} fails
     */
    DataStoreSnapshot snapshot(OutputStream target, String recipient) throws IOException;
}
