package io.hcp.core.internal.datastore;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.MemberStatus;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.spec.value.EtcdVersions;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether a shared etcd isolates tenants from each other.
 *
 * <p>Isolation requires that etcd identifies users by their client certificates. This needs no separate check: the
 * checking client presents only a certificate, so an etcd with authentication enabled would otherwise reject its
 * requests.
 */
public final class EtcdIsolationCheck {
    /**
     * The number of uncompacted revisions above which auto-compaction is assumed to be off. A thousand idle tenants
     * create fewer revisions in an hour, which is the longest common compaction interval.
     */
    private static final long MANY_CHANGES = 5_000_000;

    /**
     * The advice to show when an etcd member is corrupt. It includes disarming the CORRUPT alarm, because the alarm
     * keeps blocking writes after the member is replaced.
     */
    static final String REPLACE =
            "remove the member whose data differs, add it again with an empty data directory, then run"
                    + " etcdctl alarm disarm";

    private static final Set<ErrorKind> AWAY = EnumSet.of(ErrorKind.IO, ErrorKind.TIMEOUT);

    private EtcdIsolationCheck() {}

    /**
     * Returns the reasons why tenants cannot share this etcd; empty if they can. Skips unreachable members, but throws
     * if all are unreachable.
     *
     * @param etcd a client that is authenticated by certificate, as a user with the role {@code root}
     */
    public static List<Obstacle> blockers(EtcdClient etcd, List<URI> endpoints) {
        List<Obstacle> blockers = new ArrayList<>();
        if (!etcd.auth().isEnabled()) {
            blockers.add(blocker(
                    "the etcd at " + endpoints.get(0) + " has authentication disabled",
                    "create user root with role root, and run etcdctl auth enable"));
        }
        Map<URI, MemberStatus> members = statuses(etcd, endpoints);
        members.forEach((endpoint, member) -> {
            if (!EtcdVersions.isSafe(member.version())) {
                blockers.add(blocker(
                        "etcd " + member.version() + " at " + endpoint
                                + " has known vulnerabilities that let a tenant access other tenants' data",
                        "upgrade it to " + EtcdVersions.SAFE + " or a later release"));
            }
        });
        etcd.cluster().alarms().stream().map(EtcdIsolationCheck::blocker).forEach(blockers::add);
        long changes = members.values().stream()
                .mapToLong(MemberStatus::revision)
                .max()
                .orElse(0);
        if (changes > MANY_CHANGES && remembers(etcd, changes - MANY_CHANGES)) {
            blockers.add(blocker(
                    "the etcd at " + endpoints.get(0) + " has not compacted its last " + MANY_CHANGES + " revisions",
                    "start its members with --auto-compaction-mode=periodic and --auto-compaction-retention=5m"));
        }
        return blockers;
    }

    /**
     * Returns an early warning, with a remedy, if a member's database file is close to the quota. Empty if there is
     * enough space, or if the etcd version does not report its quota.
     *
     * @param etcd as for {@link #blockers}
     */
    public static Optional<String> shortage(EtcdClient etcd, List<URI> endpoints) {
        return statuses(etcd, endpoints).values().stream()
                .filter(member ->
                        member.sizeBytes() > EtcdSpace.NEARLY * member.quotaBytes() && member.quotaBytes() > 0)
                .max(Comparator.comparingLong(MemberStatus::sizeBytes))
                .map(member -> String.format(
                        Locale.ROOT,
                        "the datastore is nearly full: its database file uses %.0f MiB of a %.0f MiB quota. Remedy: delete unneeded objects, and call defragment() on the datastore five minutes later; or raise"
                                + " --quota-backend-bytes",
                        member.sizeBytes() / EtcdSpace.MEBIBYTE,
                        member.quotaBytes() / EtcdSpace.MEBIBYTE));
    }

    /**
     * Returns a warning, with a remedy, if a tenant can make the members' data differ. This is no blocker, because it
     * would stop the tenants of every etcd before 3.7 with several members.
     *
     * @param etcd as for {@link #blockers}
     */
    public static Optional<String> divergence(EtcdClient etcd, List<URI> endpoints) {
        if (etcd.cluster().members().size() == 1) {
            return Optional.empty();
        }
        return statuses(etcd, endpoints).values().stream()
                .map(MemberStatus::version)
                .filter(version -> !EtcdVersions.keepsMembersEqual(version))
                .findFirst()
                .map(
                        version -> "with etcd " + version
                                + ", a client with the etcd certificate of one tenant can make the members' data differ, which breaks all tenants. Remedy: upgrade etcd to 3.7.1 or later, or drain it into a managed etcd");
    }

    private static Map<URI, MemberStatus> statuses(EtcdClient etcd, List<URI> endpoints) {
        Map<URI, MemberStatus> members = new LinkedHashMap<>();
        List<HcpException> away = new ArrayList<>();
        for (URI endpoint : endpoints) {
            try {
                members.put(endpoint, etcd.cluster().status(endpoint));
            } catch (HcpException e) {
                away.add(e);
                if (!AWAY.contains(e.kind()) || away.size() == endpoints.size()) {
                    throw e;
                }
            }
        }
        return members;
    }

    private static boolean remembers(EtcdClient etcd, long revision) {
        try {
            return etcd.keys().read(KeyRange.all(), revision, 1).revision() == revision;
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    private static Obstacle blocker(Alarm alarm) {
        return switch (alarm.kind()) {
            case NO_SPACE ->
                new Obstacle(
                        ErrorKind.DISK_FULL,
                        "etcd has exceeded its quota and rejects writes",
                        "delete unneeded objects, and call defragment() on the datastore; with the Kubernetes backend, the operator or maintain() defragments it automatically");
            case CORRUPT ->
                blocker(
                        alarm.memberId() == 0 // etcd 3.5 may not report which member is corrupt.
                                ? "the data of an etcd member differs from that of the other members"
                                : "the data of etcd member %x differs from that of the other members"
                                        .formatted(alarm.memberId()),
                        REPLACE);
        };
    }

    private static Obstacle blocker(String problem, String remedy) {
        return new Obstacle(ErrorKind.BLOCKED, problem, remedy);
    }
}
