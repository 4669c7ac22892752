package io.hcp.datastore.postgresql;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads and writes kine's PostgreSQL table through the {@code EtcdKeys} interface. In that table, each row is one
 * version of one key and refers to the previous version. The row's id is the etcd revision.
 *
 * @see <a href="https://github.com/k3s-io/kine/blob/v0.17.6/pkg/drivers/generic/generic.go">how kine reads and writes
 *     rows</a>
 */
final class KineKeys implements EtcdKeys {
    /** Selects the latest row of each key in a range as of a revision, including deleted keys. */
    private static final String STATES = """
            (SELECT DISTINCT ON (name) * FROM kine.kine WHERE name >= ? AND (name < ? OR ? = '') AND id <= ?
             ORDER BY name, id DESC) AS state""";

    private static final String PUT = """
            INSERT INTO kine.kine (name, created, deleted, create_revision, prev_revision, lease, value, old_value)
            SELECT wanted.name, coalesce(deleted, 1), 0,
                   CASE WHEN coalesce(deleted, 1) = 1 THEN 0 WHEN created = 1 THEN id ELSE create_revision END,
                   coalesce(id, 0), 0, ?, value
            FROM (SELECT ?::text AS name) AS wanted
            LEFT JOIN LATERAL (SELECT * FROM kine.kine WHERE name = wanted.name ORDER BY id DESC LIMIT 1) AS state ON true""";

    private static final String DELETE = """
            INSERT INTO kine.kine (name, created, deleted, create_revision, prev_revision, lease, value, old_value)
            SELECT name, 0, 1, CASE WHEN created = 1 THEN id ELSE create_revision END, id, 0, value, value
            FROM""" + " " + STATES + " WHERE deleted = 0";

    /** Selects the revision up to which kine has compacted. */
    private static final String FORGOTTEN =
            "SELECT coalesce(max(prev_revision), 0) FROM kine.kine WHERE name = 'compact_rev_key'";

    /**
     * The SQL statements that compact kine's table. They keep the latest row even if it records a deletion, because the
     * id of that row is the current revision.
     */
    private static final List<String> FORGET = List.of(
            """
            INSERT INTO kine.kine (name, created, deleted, create_revision, prev_revision, lease, value)
            SELECT 'compact_rev_key', 1, 0, 0, 0, 0, '' WHERE NOT EXISTS (SELECT FROM kine.kine WHERE name = 'compact_rev_key')""", "UPDATE kine.kine SET prev_revision = greatest(prev_revision, ?) WHERE name = 'compact_rev_key'", """
            DELETE FROM kine.kine USING (
                SELECT prev_revision AS id FROM kine.kine WHERE name <> 'compact_rev_key' AND prev_revision <> 0 AND id <= ?
                UNION SELECT id FROM kine.kine WHERE deleted <> 0 AND id <= ?) AS old
            WHERE kine.id = old.id AND kine.id < (SELECT max(id) FROM kine.kine)""");

    private static final String RAISE = """
            INSERT INTO kine.kine (id, name, deleted) SELECT ?, 'gap-' || ?, 1
            WHERE (SELECT coalesce(max(id), 0) FROM kine.kine) < ?""";

    private final String server;
    private final Connection connection;

    KineKeys(String server, Connection connection) {
        this.server = server;
        this.connection = connection;
    }

    /** An action on a prepared statement. */
    private interface Work<T> {
        T with(PreparedStatement statement) throws SQLException;
    }

    private <T> T run(String sql, Work<T> work, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return work.with(statement);
        } catch (SQLException e) {
            throw Failures.of(server, e);
        }
    }

    private long number(String sql, Object... parameters) {
        return run(
                sql,
                statement -> {
                    try (ResultSet row = statement.executeQuery()) {
                        return row.next() ? row.getLong(1) : 0;
                    }
                },
                parameters);
    }

    private synchronized <T> T atomically(Supplier<T> work) {
        try {
            connection.setAutoCommit(false);
            try {
                T done = work.get();
                connection.commit();
                return done;
            } finally {
                connection.rollback(); // The rollback has no effect after a commit.
                connection.setAutoCommit(true);
            }
        } catch (SQLException e) {
            throw Failures.of(server, e);
        }
    }

    private long latest() {
        return number("SELECT coalesce(max(id), 0) FROM kine.kine");
    }

    private static Object[] states(KeyRange range, long revision, Object... more) {
        String to = text(range.to());
        return Stream.concat(Stream.of(text(range.from()), to, to, revision), Stream.of(more))
                .toArray();
    }

    /**
     * Converts the start or end of a key range to SQL text. The end of a single-key range is the key plus a zero byte,
     * and PostgreSQL rejects zero bytes in text. Byte 1 is used instead, which selects the same keys because no key
     * contains that byte.
     */
    private static String text(Octets bound) {
        return bound.text().replace('\0', '\1');
    }

    @Override
    public synchronized KeyPage read(KeyRange range, long revision, int limit) {
        long latest = latest();
        long asOf = revision == LATEST ? latest : revision;
        if (asOf > latest || asOf < number(FORGOTTEN)) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "revision " + asOf + " of the PostgreSQL server at " + server
                            + " has been compacted or does not exist yet",
                    "read the current state again, then retry");
        }
        List<KeyValue> found = run(
                "SELECT name, value, coalesce(lease, 0) FROM " + STATES + " WHERE deleted = 0 ORDER BY name LIMIT ?",
                KineKeys::entries,
                states(range, asOf, limit + 1));
        return new KeyPage(asOf, found.subList(0, Math.min(limit, found.size())), found.size() > limit);
    }

    private static List<KeyValue> entries(PreparedStatement statement) throws SQLException {
        List<KeyValue> found = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                byte[] value = rows.getBytes(2);
                found.add(new KeyValue(
                        Octets.utf8(rows.getString(1)),
                        value == null ? Octets.of() : Octets.of(value),
                        rows.getLong(3)));
            }
        }
        return found;
    }

    @Override
    public synchronized List<Octets> names(KeyRange range, int limit) {
        return run(
                        "SELECT name, NULL, 0 FROM " + STATES + " WHERE deleted = 0 ORDER BY name LIMIT ?",
                        KineKeys::entries,
                        states(range, Long.MAX_VALUE, limit))
                .stream()
                .map(KeyValue::key)
                .toList();
    }

    @Override
    public synchronized long count(KeyRange range) {
        return number("SELECT count(*) FROM " + STATES + " WHERE deleted = 0", states(range, Long.MAX_VALUE));
    }

    @Override
    public long put(List<KeyValue> entries) {
        return atomically(() -> {
            for (KeyValue entry : entries) {
                int written = run(
                        PUT,
                        PreparedStatement::executeUpdate,
                        entry.value().toByteArray(),
                        entry.key().text());
                if (entry.lease() != 0 || written != 1) {
                    throw new HcpException(
                            ErrorKind.CONFLICT,
                            "key " + entry.key().text()
                                    + " cannot be written: it has an etcd lease, or another client is writing it",
                            "stop the other client that writes this key, then retry");
                }
            }
            return latest();
        });
    }

    @Override
    public synchronized long delete(KeyRange range) {
        return run(DELETE, PreparedStatement::executeUpdate, states(range, Long.MAX_VALUE));
    }

    @Override
    public void compact(long revision) {
        var _ = atomically(() -> run(FORGET.get(0), PreparedStatement::executeUpdate)
                + run(FORGET.get(1), PreparedStatement::executeUpdate, revision)
                + run(FORGET.get(2), PreparedStatement::executeUpdate, revision, revision));
    }

    /**
     * Ensures that later writes get revisions above {@code revision}. If the table has not reached that revision,
     * inserts a placeholder row (a "gap" row in kine's terms) with that id.
     */
    void raise(long revision) {
        var _ = run(RAISE, PreparedStatement::executeUpdate, revision, revision, revision);
    }

    @Override
    public long grantLease(Duration lasts) {
        throw leases();
    }

    @Override
    public Optional<Duration> remaining(long lease) {
        throw leases();
    }

    private static HcpException leases() {
        return new HcpException(
                ErrorKind.UNSUPPORTED, "kine does not support lease queries", "write keys without a lease");
    }
}
