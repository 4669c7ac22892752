package io.hcp.core.internal.snapshot;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells apart the snapshots of a tenant and of its copies in other under clusters, which have the same name and tenant
 * id. The origin is the time at which the tenant's CA Secret was created in its cluster. It is appended to the
 * snapshot's id, so that a listing shows it, in a file name that earlier library versions accept.
 */
public final class SnapshotOrigin {
    /** Base 8 without the digit 0, which separates the ids in a file name. */
    private static final Pattern ORIGIN = Pattern.compile("[a-z1-9]{10}o([1-8]{1,12})");

    private SnapshotOrigin() {}

    public static String append(String id, Instant origin) {
        return id + "o" + Long.toOctalString(origin.getEpochSecond()).replace('0', '8');
    }

    /** Returns empty for the snapshots of local tenants and of earlier library versions. */
    public static Optional<Instant> of(String id) {
        Matcher origin = ORIGIN.matcher(id);
        return origin.matches()
                ? Optional.of(
                        Instant.ofEpochSecond(Long.parseLong(origin.group(1).replace('8', '0'), 8)))
                : Optional.empty();
    }
}
