package io.hcp.core.internal.datastore;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.MemberStatus;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.time.Time;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The space usage of an etcd. Compaction frees pages inside the database file, but does not shrink the file. Once the
 * file reaches the quota, etcd rejects writes, even if many of its pages are free.
 *
 * @param sizeBytes the size of the largest member's database file
 * @param usedBytes the part of that file that is in use
 * @param quotaBytes the maximum size of the file
 * @param full true if the NOSPACE alarm is raised; etcd then accepts no writes except deletions until the alarm is
 *     disarmed
 * @param revision the latest revision
 */
public record EtcdSpace(long sizeBytes, long usedBytes, long quotaBytes, boolean full, long revision) {
    /** The fraction of the quota above which an etcd is reported as nearly full. */
    public static final double NEARLY = 0.8;

    /**
     * The fraction of the quota below which the "nearly full" warning is cleared. It is lower than {@link #NEARLY}, so
     * that the warning does not flap.
     */
    private static final double OVER = 0.7;

    /**
     * The fraction of the quota that must be free before a full etcd counts as recovered. With less free space, the
     * etcd would be full again at once.
     */
    private static final double ROOM = 0.05;

    /**
     * How long to wait after a compaction for etcd to report the freed space. etcd updates that figure only at its next
     * commit.
     */
    private static final Duration COUNTED = Duration.ofSeconds(2);

    static final double MEBIBYTE = 1 << 20;

    /**
     * Measures a tenant's dedicated etcd.
     *
     * @param etcd a client that may read the status of members
     * @param quota the maximum size of a member's database file
     */
    public static EtcdSpace of(EtcdClient etcd, List<URI> endpoints, Quantity quota) {
        EtcdCluster cluster = etcd.cluster();
        MemberStatus largest = statuses(cluster, endpoints).values().stream()
                .max(Comparator.comparingLong(MemberStatus::sizeBytes))
                .orElseThrow();
        return new EtcdSpace(
                largest.sizeBytes(), largest.usedBytes(), quota.bytes(), isFull(cluster), largest.revision());
    }

    private static boolean isFull(EtcdCluster cluster) {
        return cluster.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NO_SPACE);
    }

    /**
     * Compacts and defragments a tenant's dedicated etcd if it is full, and re-enables writes if that frees enough
     * space. API servers normally compact etcd themselves. They cannot while it is full, because they write a key for
     * each compaction.
     *
     * <p>Does nothing if the etcd is not full, because it then reuses its free pages.
     *
     * @param etcd as for {@link #reclaim}
     * @param endpoints one endpoint per member
     * @param quota the maximum size of a member's database file
     * @return the space usage afterwards
     */
    public static EtcdSpace relieve(EtcdClient etcd, List<URI> endpoints, Quantity quota, Time time) {
        EtcdSpace found = of(etcd, endpoints, quota);
        if (!found.full()) {
            return found;
        }
        requireWhole(etcd.cluster(), statuses(etcd.cluster(), endpoints));
        etcd.keys().compact(found.revision());
        // Disarming the alarm forces a commit, after which etcd reports the freed space. If space is still short, the
        // next write raises the alarm again.
        takeWrites(etcd.cluster());
        if (!time.until(COUNTED, () -> of(etcd, endpoints, quota).hasRoom())) {
            return of(etcd, endpoints, quota).asFull();
        }
        // Defragment only if the file is close to the quota. If it is not, the quota was raised after the alarm.
        if (found.sizeBytes() > NEARLY * quota.bytes()) {
            var _ = reclaim(etcd, endpoints);
        }
        return of(etcd, endpoints, quota);
    }

    /**
     * Compacts and defragments a shared etcd if it is full. Compaction discards the revisions from which watches could
     * resume, so the API servers of all tenants must relist.
     *
     * <p>The quota is read from the members. Before etcd 3.6 they do not report it, and their current file size is used
     * instead.
     *
     * @param etcd as for {@link #reclaim}
     * @param endpoints one endpoint per member
     * @return the space usage afterwards
     */
    public static EtcdSpace relieve(EtcdClient etcd, List<URI> endpoints, Time time) {
        long quota = statuses(etcd.cluster(), endpoints).values().stream()
                .mapToLong(member -> member.quotaBytes() > 0 ? member.quotaBytes() : member.sizeBytes())
                .min()
                .orElseThrow();
        return relieve(etcd, endpoints, Quantity.parse(Long.toString(quota)), time);
    }

    private EtcdSpace asFull() {
        return new EtcdSpace(sizeBytes, usedBytes, quotaBytes, true, revision);
    }

    /** Returns true if enough of the quota is free for the etcd to accept writes for a while. */
    public boolean hasRoom() {
        return usedBytes < (1 - ROOM) * quotaBytes;
    }

    /**
     * Returns the condition that reports whether the etcd has enough space.
     *
     * @param reported true if the status already reports a shortage. A lower threshold then applies, so that the
     *     condition does not flap
     */
    public Condition condition(boolean reported) {
        String text = String.format(
                Locale.ROOT, "etcd uses %.1f MiB of its %.0f MiB quota", usedBytes / MEBIBYTE, quotaBytes / MEBIBYTE);
        String remedy = "Remedy: delete objects in the tenant, or raise dataStore.etcd.quotaBackendBytes";
        if (full) {
            return new Condition(
                    Condition.DATASTORE_HAS_SPACE,
                    Status.FALSE,
                    "NoSpace",
                    text + ", and rejects all writes except deletions. " + remedy);
        }
        return usedBytes > (reported ? OVER : NEARLY) * quotaBytes
                ? new Condition(Condition.DATASTORE_HAS_SPACE, Status.FALSE, "NearlyFull", text + ". " + remedy)
                : new Condition(Condition.DATASTORE_HAS_SPACE, Status.TRUE, "HasSpace", text);
    }

    /**
     * Defragments all etcd members and disarms the NOSPACE alarm. A member is unresponsive while it is defragmented.
     * All members must therefore be reachable, and they are defragmented one at a time. The leader comes last, after it
     * has transferred its leadership. A full etcd is compacted first, so that recent deletions free space too.
     *
     * @param etcd a client with the role {@code root}
     * @param endpoints one endpoint per member
     * @return the bytes freed, summed over all members
     * @throws HcpException with kind {@code BLOCKED}, before any change, if a member is corrupt or is missing from
     *     {@code endpoints}
     */
    public static long reclaim(EtcdClient etcd, List<URI> endpoints) {
        EtcdCluster cluster = etcd.cluster();
        Map<URI, MemberStatus> members = statuses(cluster, endpoints);
        requireWhole(cluster, members);
        if (isFull(cluster)) {
            etcd.keys()
                    .compact(members.values().stream()
                            .mapToLong(MemberStatus::revision)
                            .max()
                            .orElseThrow());
        }
        for (Map.Entry<URI, MemberStatus> member : leaderLast(members)) {
            handOver(cluster, member.getKey(), member.getValue());
            cluster.defragment(member.getKey());
        }
        takeWrites(cluster);
        return bytes(members) - bytes(statuses(cluster, endpoints));
    }

    /** Disarms only NOSPACE alarms. A CORRUPT alarm must stay, since freeing space does not repair a member. */
    private static void takeWrites(EtcdCluster cluster) {
        cluster.alarms().stream()
                .filter(alarm -> alarm.kind() == Alarm.Kind.NO_SPACE)
                .forEach(cluster::disarm);
    }

    private static Map<URI, MemberStatus> statuses(EtcdCluster cluster, List<URI> endpoints) {
        Map<URI, MemberStatus> members = new LinkedHashMap<>();
        endpoints.forEach(endpoint -> members.put(endpoint, cluster.status(endpoint)));
        return members;
    }

    private static long bytes(Map<URI, MemberStatus> members) {
        return members.values().stream().mapToLong(MemberStatus::sizeBytes).sum();
    }

    private static void requireWhole(EtcdCluster cluster, Map<URI, MemberStatus> members) {
        if (cluster.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the data of an etcd member differs from that of the other members",
                    EtcdIsolationCheck.REPLACE);
        }
        Set<Long> reached =
                members.values().stream().map(MemberStatus::memberId).collect(Collectors.toSet());
        cluster.members().stream()
                .filter(member -> !reached.contains(member.id()))
                .findFirst()
                .ifPresent(member -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "etcd member \"%s\" is not among the datastore's endpoints".formatted(member.name()),
                            "list an endpoint for each member in the datastore's spec, then retry");
                });
    }

    private static List<Map.Entry<URI, MemberStatus>> leaderLast(Map<URI, MemberStatus> members) {
        return members.entrySet().stream()
                .sorted(Comparator.comparing(member -> member.getValue().isLeader()))
                .toList();
    }

    /** Transfers the leadership to another voting member, if the member at {@code endpoint} leads. */
    public static void handOver(EtcdCluster cluster, URI endpoint, MemberStatus leader) {
        if (!leader.isLeader()) {
            return;
        }
        cluster.members().stream()
                .filter(member -> !member.learner() && member.id() != leader.memberId())
                .findFirst()
                .map(Member::id)
                .ifPresent(successor -> cluster.moveLeader(endpoint, successor));
    }
}
