package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.Octets;
import io.hcp.api.etcd.Permission;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.datastore.EtcdIsolationCheck;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.time.Time;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that need real etcd members: timeouts, adding and replacing members, and a full database. */
class EtcdCareIT {
    private static final Duration BRIEF = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String QUOTA = "--quota-backend-bytes=" + (8 << 20);

    /** The CORRUPT alarm type, which the generated client does not have. */
    private static final int CORRUPT = 2;

    private static final String REPLACE =
            "remove the member whose data differs, add it again with an empty data directory, then run etcdctl alarm disarm";

    private final CertificateAuthority authority = ContractEtcd.newAuthority();

    private EtcdClient connect(URI... endpoints) {
        return new GrpcEtcdConnector().connect(address(endpoints));
    }

    private EtcdAddress address(URI... endpoints) {
        return EtcdAddress.of(
                List.of(endpoints), authority.credential().certificatePem(), ContractEtcd.identity(authority, "root"));
    }

    private static KeyValue entry(String key, int size) {
        return new KeyValue(Octets.utf8(key), Octets.of(new byte[size]), 0);
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Time.system().until(SOON, condition)).isTrue();
    }

    @Test
    void call_endpointIsSilent_endsWithinItsLimit() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                EtcdClient etcd = new GrpcEtcdConnector()
                        .connect(address(URI.create("https://127.0.0.1:" + silent.getLocalPort()))
                                .withLimit(BRIEF))) {
            long start = System.nanoTime();
            assertThatThrownBy(() -> etcd.keys().count(KeyRange.all()))
                    .isInstanceOf(HcpException.class)
                    .hasMessageContaining(
                            "Range request to etcd at https://127.0.0.1:" + silent.getLocalPort() + " failed")
                    .satisfies(
                            thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.TIMEOUT));
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isBetween(BRIEF, BRIEF.multipliedBy(2));
        }
    }

    @Test
    void put_storeIsFull_isReportedAndSpaceCanBeReclaimed() {
        try (EtcdProcess process = EtcdProcess.single(authority, QUOTA);
                EtcdClient etcd = connect(process.endpoint())) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 20; i++) {
                            var _ = etcd.keys().put(List.of(entry("/a/" + i, 1_000_000)));
                        }
                    })
                    .isInstanceOf(HcpException.class)
                    .satisfies(
                            thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.DISK_FULL));
            EtcdCluster cluster = etcd.cluster();
            long id = cluster.members().get(0).id();
            await(() -> cluster.alarms().equals(Set.of(new Alarm(id, Alarm.Kind.NO_SPACE))));

            var _ = etcd.keys().delete(KeyRange.below("/a/"));
            etcd.keys().compact(cluster.status(process.endpoint()).revision());
            cluster.defragment(process.endpoint());
            cluster.disarm(new Alarm(id, Alarm.Kind.CORRUPT));
            assertThat(cluster.alarms()).hasSize(1);
            cluster.disarm(new Alarm(id, Alarm.Kind.NO_SPACE));
            assertThat(cluster.alarms()).isEmpty();
            assertThat(etcd.keys().put(List.of(entry("/a/x", 1)))).isPositive();
        }
    }

    @Test
    void reclaim_threeMembersWithoutSpace_takeWritesAgain() {
        try (EtcdProcess one = EtcdProcess.single(authority, QUOTA);
                EtcdProcess two = new EtcdProcess(authority, "etcd-1");
                EtcdProcess three = new EtcdProcess(authority, "etcd-2");
                EtcdClient etcd = connect(one.endpoint(), two.endpoint(), three.endpoint())) {
            join(etcd, two, one.asMember());
            join(etcd, three, one.asMember() + "," + two.asMember());
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 20; i++) {
                            var _ = etcd.keys().put(List.of(entry("/a/" + i, 1_000_000)));
                        }
                    })
                    .satisfies(
                            thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.DISK_FULL));
            var _ = etcd.keys().delete(KeyRange.below("/a/"));
            long freed = EtcdSpace.reclaim(etcd, List.of(one.endpoint(), two.endpoint(), three.endpoint()));
            assertThat(freed).isGreaterThan(10_000_000);
            assertThat(etcd.keys().put(List.of(entry("/a/x", 1)))).isPositive();
        }
    }

    @Test
    void members_oneForAnother_keepAllKeys() {
        try (EtcdProcess old = EtcdProcess.single(authority);
                EtcdProcess next = new EtcdProcess(authority, "etcd-1");
                EtcdProcess third = new EtcdProcess(authority, "etcd-2");
                EtcdClient etcd = connect(old.endpoint(), next.endpoint(), third.endpoint())) {
            var _ = etcd.keys().put(List.of(entry("/a/x", 1_000)));
            Member first = etcd.cluster().members().get(0);
            Member second = join(etcd, next, old.asMember());
            join(etcd, third, old.asMember() + "," + next.asMember());
            assertThat(etcd.cluster().members()).hasSize(3).noneMatch(Member::learner);

            etcd.cluster().moveLeader(old.endpoint(), second.id());
            assertThat(etcd.cluster().status(next.endpoint()).isLeader()).isTrue();
            old.signal("STOP");
            assertThat(etcd.keys().count(KeyRange.below("/a/"))).isEqualTo(1);
            // The other members accept the removal only after they have been connected for 5 s.
            retry(() -> {
                etcd.cluster().remove(first.id());
                return first;
            });
            assertThat(etcd.cluster().members()).hasSize(2).doesNotContain(first);
            assertThat(etcd.keys().put(List.of(entry("/a/y", 1)))).isPositive();
        }
    }

    @Test
    @Tag("remedy")
    void reclaim_memberHasOtherData_worksOnceItIsReplacedAndTheAlarmDisarmed() {
        try (EtcdProcess one = EtcdProcess.single(authority);
                EtcdProcess two = new EtcdProcess(authority, "etcd-1");
                EtcdProcess three = new EtcdProcess(authority, "etcd-2");
                EtcdProcess next = new EtcdProcess(authority, "etcd-2");
                EtcdClient etcd = connect(one.endpoint(), two.endpoint(), three.endpoint(), next.endpoint())) {
            join(etcd, two, one.asMember());
            Member damaged = join(etcd, three, one.asMember() + "," + two.asMember());
            var _ = etcd.keys().put(List.of(entry("/a/x", 1)));
            raise(one, damaged);
            List<URI> endpoints = List.of(one.endpoint(), two.endpoint(), next.endpoint());

            assertThat(EtcdIsolationCheck.blockers(etcd, List.of(one.endpoint())))
                    .extracting(Obstacle::remedy)
                    .contains(REPLACE);
            assertThatThrownBy(() -> EtcdSpace.reclaim(etcd, List.of(one.endpoint(), two.endpoint(), three.endpoint())))
                    .hasMessageEndingWith("Remedy: " + REPLACE);
            assertThatThrownBy(() -> etcd.keys().put(List.of(entry("/a/y", 1)))).hasMessageEndingWith(REPLACE);
            three.kill();
            retry(() -> {
                etcd.cluster().remove(damaged.id());
                return damaged;
            });
            join(etcd, next, one.asMember() + "," + two.asMember());
            assertThat(etcd.cluster().alarms()).as("outlives the member").hasSize(1);
            etcd.cluster().alarms().forEach(etcd.cluster()::disarm);

            var _ = EtcdSpace.reclaim(etcd, endpoints);
            assertThat(etcd.keys().put(List.of(entry("/a/y", 1)))).isPositive();
            assertThat(etcd.keys().count(KeyRange.below("/a/"))).isEqualTo(2);
        }
    }

    /** Raises a CORRUPT alarm, as the leader does when a member's data differs. */
    private void raise(EtcdProcess leader, Member damaged) {
        try (EtcdVisitor visitor = EtcdVisitor.of(leader.endpoint(), authority, authority, "root")) {
            var _ = visitor.call(
                    MaintenanceGrpc.getAlarmMethod(),
                    AlarmRequest.newBuilder()
                            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                            .setMemberID(damaged.id())
                            .setAlarmValue(CORRUPT)
                            .build());
        }
    }

    /** An administrator may have granted such a permission with etcdctl; {@code ensure} must be able to revoke it. */
    @Test
    void permission_forSingleKeyGrantedByAnotherClient_isReportedAndRevoked() {
        Octets key = Octets.utf8("/ab/x");
        try (EtcdProcess process = EtcdProcess.single(authority);
                EtcdVisitor other = EtcdVisitor.of(process.endpoint(), authority, authority, "root");
                EtcdClient etcd = connect(process.endpoint())) {
            etcd.auth().addRole("a");
            AuthRoleGrantPermissionRequest request = AuthRoleGrantPermissionRequest.newBuilder()
                    .setName("a")
                    .setPerm(io.etcd.jetcd.api.Permission.newBuilder().setKey(ByteString.copyFromUtf8(key.text())))
                    .build();
            assertThat(other.call(AuthGrpc.getRoleGrantPermissionMethod(), request)
                            .hasHeader())
                    .isTrue();
            assertThat(etcd.auth().permissionsOf("a"))
                    .contains(Set.of(new Permission(Permission.Access.READ, KeyRange.only(key))));
            etcd.auth().revoke("a", KeyRange.only(key));
            assertThat(etcd.auth().permissionsOf("a")).contains(Set.of());
        }
    }

    /** Adds a learner, starts it, and promotes it as soon as it has caught up. */
    private static Member join(EtcdClient etcd, EtcdProcess process, String others) {
        Member learner = retry(() -> etcd.cluster().addLearner(Set.of(process.peerUrl())));
        process.start(others + "," + process.asMember(), "--initial-cluster-state=existing");
        return retry(() -> {
            etcd.cluster().promote(learner.id());
            return learner;
        });
    }

    private static Member retry(Supplier<Member> call) {
        Member[] result = new Member[1];
        await(() -> {
            try {
                result[0] = call.get();
                return true;
            } catch (HcpException e) {
                assertThat(e.kind()).as("%s", e).isIn(ErrorKind.IO, ErrorKind.TIMEOUT);
                return false;
            }
        });
        return Optional.ofNullable(result[0]).orElseThrow();
    }
}
