package io.hcp.core.internal.snapshotstore;

import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.snapshot.SnapshotOrigin;
import io.hcp.core.internal.spec.form.TenantSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parsed name of a snapshot file: {@code TENANT-TIME-ID.age}. ID is the snapshot's id and the tenant's id, joined
 * with the digit 0 as a separator. In files written by earlier versions of the library, ID is only the snapshot's id.
 *
 * @param takenAt the time of the snapshot, to the second
 * @param tenantId the tenant's id, if the name contains it
 * @param origin when the tenant was created or restored in its under cluster, if the name contains it
 * @param purpose why the snapshot was taken
 */
public record SnapshotName(
        Path file,
        String tenant,
        Instant takenAt,
        Optional<String> tenantId,
        Optional<Instant> origin,
        Purpose purpose) {
    /** Why a snapshot was taken. Retention counts and deletes only regular snapshots. */
    public enum Purpose {
        REGULAR(""),
        /** The final snapshot of a deleted tenant. */
        LAST(".last"),
        /** The way back from a Kubernetes upgrade. */
        BEFORE_UPGRADE(".before-upgrade");

        private final String suffix;

        Purpose(String suffix) {
            this.suffix = suffix;
        }

        private static Purpose of(String suffix) {
            return Stream.of(values())
                    .filter(purpose -> purpose.suffix.equals(suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static final String DATA_STORE = ".datastore";

    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile(
            "(?<tenant>.+)-(?<time>\\d{8}T\\d{6}Z)-(?<id>[a-z0-9][a-z0-9_-]*)(?<purpose>|\\.last|\\.before-upgrade)\\.age");

    /**
     * Extracts the tenant's id from the ID part of a file name. The snapshot's id comes first and never contains the
     * digit 0, so the first 0 separates the two ids.
     */
    private static final Pattern ID = Pattern.compile("[a-z1-9]+0(?<tenantId>" + TenantSchema.ID_IN_ETCD + ")");

    /** The tolerated clock skew between machines. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    public static String of(TenantSnapshot taken, Purpose purpose) {
        return "%s-%s-%s%s%s.age"
                .formatted(
                        taken.tenant(),
                        TIME.format(taken.takenAt()),
                        taken.id(),
                        taken.tenantId().isEmpty() ? "" : "0" + taken.tenantId(),
                        purpose.suffix);
    }

    /**
     * Returns {@code STORE.datastore}, which takes the place of the tenant name in the file name of a snapshot of a
     * whole datastore. It cannot clash with a real tenant name, because tenant names contain no dot.
     */
    public static String ofDataStore(String store) {
        return store + DATA_STORE;
    }

    public static String of(DataStoreSnapshot taken) {
        String id = UUID.randomUUID().toString().substring(0, 8).replace('0', 'z');
        return "%s-%s-%s.age".formatted(ofDataStore(taken.dataStore()), TIME.format(taken.takenAt()), id);
    }

    /** Throws unless an untrusted name is a valid snapshot name without path separators. */
    public static void require(String name) {
        boolean plain = name.indexOf('/') < 0 && name.indexOf('\0') < 0;
        if (!plain || of(Path.of(name)).isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "\"" + name + "\" is not a valid snapshot name",
                    "use a name that ends with .age");
        }
    }

    /** Returns whether this is the final snapshot of a deleted tenant. */
    public boolean last() {
        return purpose == Purpose.LAST;
    }

    public boolean isOfDataStore() {
        return tenant.endsWith(DATA_STORE);
    }

    public String name() {
        return String.valueOf(file.getFileName());
    }

    /** Parses a file's name. Returns empty if it is not a snapshot name. */
    public static Optional<SnapshotName> of(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return Optional.empty();
        }
        Matcher id = ID.matcher(name.group("id"));
        try {
            return Optional.of(new SnapshotName(
                    file,
                    name.group("tenant"),
                    TIME.parse(name.group("time"), Instant::from),
                    id.matches() ? Optional.of(id.group("tenantId")) : Optional.empty(),
                    SnapshotOrigin.of(name.group("id").split("0", 2)[0]),
                    Purpose.of(name.group("purpose"))));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the snapshot is dated in the future, which means that the writer's clock was ahead. */
    public boolean isInFuture(Instant now) {
        return takenAt.isAfter(now.plus(SKEW));
    }
}
