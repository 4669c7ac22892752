package io.hcp.core.internal.datastore;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Octets;
import java.util.List;

/** Deletes many keys in batches, so that other writers are not blocked for long. */
public final class KeyRemoval {
    /**
     * The number of keys per delete request. It is small because etcd blocks all other writes while it handles a
     * request.
     */
    static final int BATCH = 500;

    private KeyRemoval() {}

    /**
     * Deletes all keys in a range. Can be repeated after an interruption.
     *
     * @throws HcpException with kind {@code CONFLICT} if another client writes to the range
     */
    public static void removeAll(EtcdKeys keys, KeyRange range) {
        List<Octets> batch = keys.names(range, BATCH);
        while (!batch.isEmpty()) {
            Octets last = batch.getLast();
            var _ = keys.delete(new KeyRange(range.from(), last.next()));
            batch = keys.names(range.after(last), BATCH);
        }
        long left = keys.count(range);
        if (left > 0) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    left + " keys in " + range + " were written while the range was being deleted",
                    "stop the client that writes these keys, then retry");
        }
    }
}
