package io.hcp.core.internal.sharing;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.model.DataStore;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlHealth;
import io.hcp.core.internal.datastore.StoreAccess;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the warning conditions of a PostgreSQL server. They report problems that do not keep tenants from using the
 * server. No I/O.
 */
record PostgresqlConditions(DataStore store, PostgresqlClient.Server server, Optional<PostgresqlHealth> health) {
    /**
     * The base year of PostgreSQL's release schedule. Major version N gets its first minor release in November of
     * {@code FIRST_YEAR + N}, and its last minor release five years later.
     */
    private static final int FIRST_YEAR = 2007;

    private static final int YEARS_MAINTAINED = 5;
    private static final int MONTHS_BETWEEN_RELEASES = 3;
    private static final int SHOWN = 20;

    /** The databases that cloud providers keep for themselves. Their customers cannot change who may connect. */
    private static final Set<String> OF_PROVIDERS =
            Set.of("cloudsqladmin", "alloydbadmin", "alloydbmetadata", "rdsadmin", "azure_maintenance", "azure_sys");

    List<Condition> at(Instant now) {
        List<Condition> all = new ArrayList<>(List.of(isolated(), current(LocalDate.ofInstant(now, ZoneOffset.UTC))));
        health.ifPresent(known -> {
            all.add(connections(known));
            all.add(roles(known));
            if (store.cloudNativePg().isPresent()) {
                all.add(monitored(known));
            }
        });
        return all;
    }

    private static Condition problem(String type, String reason, String problem, String remedy) {
        return new Condition(type, Status.FALSE, reason, problem + ". Remedy: " + remedy);
    }

    private Condition isolated() {
        String type = "Isolated";
        List<String> open = server.open().stream()
                .filter(name -> !OF_PROVIDERS.contains(name))
                .toList();
        return open.isEmpty()
                ? new Condition(type, Status.TRUE, "NoOpenDatabases", "tenants can connect only to their own databases")
                : problem(
                        type,
                        "OpenDatabases",
                        "tenants can connect to databases " + open,
                        "run REVOKE CONNECT ON DATABASE ... FROM PUBLIC for each of them, and grant CONNECT to the roles that need it");
    }

    /**
     * Returns the condition that reports whether the PostgreSQL version is maintained and up to date. The latest minor
     * version is estimated from the schedule at https://www.postgresql.org/support/versioning/. Unscheduled releases
     * can only make the real number higher than the estimate.
     */
    private Condition current(LocalDate today) {
        String type = "VersionCurrent";
        YearMonth first = YearMonth.of(FIRST_YEAR + server.version(), Month.NOVEMBER);
        LocalDate end = first.plusYears(YEARS_MAINTAINED)
                .atDay(1)
                .with(TemporalAdjusters.dayOfWeekInMonth(2, DayOfWeek.THURSDAY));
        String how = store.cloudNativePg().isPresent() ? " by setting spec.cloudNativePg.imageName" : "";
        if (today.isAfter(end)) {
            return problem(
                    type,
                    "EndOfLife",
                    "PostgreSQL %d reached end of life on %s".formatted(server.version(), end),
                    "upgrade to a later major version" + how);
        }
        long months = first.until(YearMonth.from(today), ChronoUnit.MONTHS);
        long released = Math.floorDiv(months - 1, MONTHS_BETWEEN_RELEASES) + 1;
        return health.filter(known -> known.minorVersion() < released)
                .map(known -> problem(
                        type,
                        "MinorOutdated",
                        "PostgreSQL %d.%d lacks the fixes of later minor versions"
                                .formatted(server.version(), known.minorVersion()),
                        "update to the latest minor version" + how))
                .orElseGet(() -> new Condition(
                        type,
                        Status.TRUE,
                        "Maintained",
                        "PostgreSQL %d gets fixes until %s".formatted(server.version(), end)));
    }

    private static Condition connections(PostgresqlHealth health) {
        String type = "ConnectionsAvailable";
        return health.connections() * 5L < health.maxConnections() * 4L
                ? new Condition(type, Status.TRUE, "Available", "more than a fifth of the connections are free")
                : problem(
                        type,
                        "NearlyExhausted",
                        "%d of %d connections are in use".formatted(health.connections(), health.maxConnections()),
                        "raise max_connections, or put new tenants into another datastore");
    }

    private static Condition roles(PostgresqlHealth health) {
        String type = "RolesManaged";
        List<String> roles = health.unmanagedRoles();
        return roles.isEmpty()
                ? new Condition(
                        type,
                        Status.TRUE,
                        "AdminOptionGranted",
                        "the administrator may change the roles of all tenants")
                : problem(
                        type,
                        "AdminOptionMissing",
                        "the administrator may not change or drop %d tenant roles".formatted(roles.size()),
                        "as a superuser run GRANT %s TO \"%s\" WITH ADMIN OPTION"
                                .formatted(
                                        roles.stream().limit(SHOWN).collect(Collectors.joining(", ")),
                                        health.administrator()));
    }

    /**
     * Returns the condition that reports whether CloudNativePG's metrics exporter can connect. If an earlier version of
     * this library created the PostgreSQL cluster, only a superuser can grant the missing permission.
     */
    private Condition monitored(PostgresqlHealth health) {
        String type = "Monitored";
        List<String> closed = health.closedToMonitoring().stream()
                .filter(List.of("postgres", StoreAccess.ADMINISTRATOR)::contains)
                .toList();
        return closed.isEmpty()
                ? new Condition(type, Status.TRUE, "ExporterAdmitted", "the exporter of CloudNativePG can connect")
                : problem(
                        type,
                        "ExporterRefused",
                        "the exporter of CloudNativePG cannot connect to databases " + closed,
                        "run kubectl exec service/%s-rw -c postgres -- psql -c 'GRANT CONNECT ON DATABASE %s TO pg_monitor'"
                                .formatted(store.name(), String.join(", ", closed)));
    }
}
