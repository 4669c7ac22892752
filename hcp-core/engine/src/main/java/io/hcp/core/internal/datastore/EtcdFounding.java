package io.hcp.core.internal.datastore;

import io.hcp.api.etcd.EtcdAuth;
import java.time.Instant;

/** Prepares a new shared etcd that the library runs. */
public final class EtcdFounding {
    /** The user and the role that have full access. */
    static final String ROOT = "root";

    /** No etcd reaches this write rate, and a restore raises revisions by as much. */
    private static final long REVISIONS_PER_SECOND = 100_000;

    private EtcdFounding() {}

    /**
     * Returns the first revision of an etcd that is created now. It is higher than the revisions of every older datastore,
     * so tenants can move into the new etcd, and the clients of a restored etcd list again.
     */
    public static long firstRevision(Instant now) {
        return now.getEpochSecond() * REVISIONS_PER_SECOND;
    }

    /** Creates user {@code root} and enables authentication. Idempotent. */
    public static void enableAuthentication(EtcdAuth auth) {
        auth.addUser(ROOT);
        auth.addRole(ROOT);
        auth.grantRole(ROOT, ROOT);
        auth.enable();
    }
}
