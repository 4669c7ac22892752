package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.cluster.database.DatabaseObjects;
import io.hcp.core.internal.cluster.database.MissingPrimary;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.datastore.StoreAccess;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The PostgreSQL clusters of datastores, which the operator CloudNativePG runs. */
record DatabaseClusters(UnderCluster cluster, Time time, StoreAccess access) {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseClusters.class);
    private static final Duration LIMIT = Duration.ofMinutes(20);

    /** All that the tenants have stored is fetched, and all changes since then are made again. */
    private static final Duration RECOVERED = Duration.ofHours(12);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration ARCHIVED = Duration.ofMinutes(3);
    private static final String HEALTHY = "Cluster in healthy state";
    private static final int PORT = 5432;

    /** What to do with a cluster that is as another one was. */
    interface Work<T, E extends Exception> {
        T with(PostgresqlClient past) throws E;
    }

    /** Makes it, or what is missing of it, and waits until all servers are there and changes come to the archive. */
    void make(Lease lease, DataStore described, DatabaseObjects objects) {
        new DatabaseImage(cluster, time, lease).pull(objects);
        new DatabaseLifecycle(cluster, time).apply(lease, objects);
        awaitHealth(objects.store(), LIMIT);
        if (objects.wanted().backup().isPresent()) {
            awaitArchive(described);
        }
    }

    private void awaitHealth(String name, Duration limit) {
        long deadline = time.nanoTime() + limit.toNanos();
        String told = "";
        while (true) {
            ClusterObject found = cluster.objects()
                    .get(Kind.DATABASE_CLUSTER, name)
                    .orElseThrow(() -> new HcpException(
                            ErrorKind.CONFLICT, "Cluster " + name + " was deleted", "make the same call again"));
            String phase = found.text("status", "phase").orElse("not seen by the operator yet");
            String state = "%s, %d of %d servers ready"
                    .formatted(phase, found.number("status", "readyInstances"), found.number("spec", "instances"));
            if (phase.equals(HEALTHY)
                    && found.number("status", "readyInstances") == found.number("spec", "instances")) {
                return;
            }
            if (!state.equals(told)) {
                LOG.info("PostgreSQL cluster {}: {}", name, state);
                told = state;
            }
            if (time.nanoTime() >= deadline) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        "PostgreSQL cluster %s does not come up: %s; %s"
                                .formatted(
                                        name,
                                        state,
                                        found.text("status", "phaseReason").orElse("no reason told")),
                        "see that CloudNativePG runs and what kubectl describe cluster " + name + " tells"
                                + (found.object("spec", "resources").isEmpty()
                                        ? ", and set cloudNativePg.resources if the namespace has a quota on limits"
                                        : "")
                                + "; then make the same call again");
            }
            time.pause(POLL);
        }
    }

    /** Services may not be reached from here; ports of pods always are. */
    PostgresqlClient connect(PostgresqlAddress who, String name) {
        Map<String, String> labels = Map.of("cnpg.io/cluster", name, "cnpg.io/instanceRole", "primary");
        String primary = cluster.objects().list(Kind.POD, labels).stream()
                .findFirst()
                .map(ClusterObject::name)
                .orElseThrow(() -> MissingPrimary.of(name, cluster.objects().get(Kind.DATABASE_CLUSTER, name)));
        Pods.PodPort way = cluster.pods().open(primary, PORT);
        try {
            return new DatabaseThroughPod(access.connect(who.through(way.url().getAuthority())), way);
        } catch (RuntimeException e) {
            way.close();
            throw e;
        }
    }

    /**
     * Makes another cluster from the archive, for as long as the work lasts, which enters it as somebody: whose certificate is made then,
     * since it does not last as long as that may take. One that an interrupted call left goes before.
     */
    <T, E extends Exception> T past(
            Lease lease,
            DataStore described,
            DatabaseObjects objects,
            Instant moment,
            Supplier<PostgresqlAddress> who,
            Work<T, E> work)
            throws E {
        awaitArchive(described);
        Map<String, String> mark = Map.of(DatabaseObjects.PAST_OF, objects.store());
        cluster.objects().deleteAll(lease, Kind.DATABASE_CLUSTER, mark);
        String name = objects.store() + "-" + Long.toString(time.instant().getEpochSecond(), Character.MAX_RADIX);
        cluster.objects().create(lease, objects.past(name, moment));
        try {
            awaitHealth(name, RECOVERED);
            try (PostgresqlClient past = connect(who.get(), name)) {
                return work.with(past);
            }
        } finally {
            cluster.objects().deleteAll(lease, Kind.DATABASE_CLUSTER, mark);
        }
    }

    private void awaitArchive(DataStore described) {
        try (PostgresqlClient present = connect(access.administratorOf(described), described.name())) {
            String file = present.endLogFile();
            if (!time.until(ARCHIVED, () -> present.isArchived(file))) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        "the changes of the last minute do not come to the archive of datastore \"" + described.name()
                                + "\"",
                        "see what kubectl describe cluster " + described.name()
                                + " tells of its backup, then make the same call again");
            }
        }
    }
}
