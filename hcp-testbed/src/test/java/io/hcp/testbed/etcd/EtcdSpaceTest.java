package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.datastore.EtcdIsolationCheck;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeEtcdConnector;
import io.hcp.testbed.fake.VirtualTime;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EtcdSpaceTest {
    private static final int QUOTA = 10_000;

    private final VirtualTime time = new VirtualTime();
    private final FakeEtcd etcd = new FakeEtcd(time, 3, Optional.empty());
    private final FakeEtcdConnector connector = etcd.connector();
    private final ContractEtcd subject = new ContractEtcd(connector, etcd.endpoints(), ContractEtcd.newAuthority());
    private final EtcdClient root = subject.as("root");

    @BeforeEach
    void enableAuth() {
        subject.enableAuth();
    }

    private long put(int bytes) {
        return root.keys().put(List.of(new KeyValue(Octets.utf8("/x"), Octets.of(new byte[bytes]), 0)));
    }

    private void fill() {
        etcd.quota(QUOTA);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 100; i++) {
                        var _ = put(QUOTA / 10);
                    }
                })
                .isInstanceOf(HcpException.class)
                .satisfies(thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.DISK_FULL));
    }

    @Test
    void reclaim_storeIsFull_takesWritesAgain() {
        fill();
        assertThat(EtcdIsolationCheck.blockers(root, etcd.endpoints()))
                .isNotEmpty()
                .allSatisfy(obstacle -> {
                    assertThat(obstacle.problem()).isEqualTo("etcd has exceeded its quota and rejects writes");
                    assertThat(obstacle.remedy()).contains("defragment()");
                });
        var _ = root.keys().delete(KeyRange.all());
        assertThat(EtcdSpace.reclaim(root, etcd.endpoints())).isPositive();
        assertThat(EtcdIsolationCheck.blockers(root, etcd.endpoints())).isEmpty();
        assertThat(put(1)).isPositive();
    }

    @Test
    @Tag("remedy")
    void reclaim_memberWithoutEndpoint_worksOnceItIsListed() {
        assertThatThrownBy(() -> EtcdSpace.reclaim(root, etcd.endpoints().subList(0, 2)))
                .hasMessageContaining("is not among the datastore's endpoints")
                .hasMessageEndingWith("list an endpoint for each member in the datastore's spec, then retry");

        assertThat(EtcdSpace.reclaim(root, etcd.endpoints())).isNotNegative();
    }

    private static EtcdSpace space(long size, long used, boolean full) {
        return new EtcdSpace(size << 20, used << 20, 100 << 20, full, 1);
    }

    @Test
    void condition_littleRoomIsLeft_isReportedUntilThereIsMore() {
        assertThat(space(100, 79, false).condition(false).status()).isEqualTo(Condition.Status.TRUE);
        assertThat(space(100, 81, false).condition(false).message())
                .isEqualTo("etcd uses 81.0 MiB of its 100 MiB quota. Remedy: delete objects in the tenant,"
                        + " or raise dataStore.etcd.quotaBackendBytes");
        assertThat(space(100, 75, false).condition(true).reason()).isEqualTo("NearlyFull");
        assertThat(space(100, 69, false).condition(true).reason()).isEqualTo("HasSpace");
        assertThat(space(100, 10, true).condition(true).reason()).isEqualTo("NoSpace");
    }

    @Test
    void relieve_quotaWasRaised_takesWritesWithoutGivingSpaceBack() {
        fill();
        etcd.quota(10 * QUOTA);
        assertThat(relieve(10 * QUOTA).full()).isFalse();
        assertThat(put(QUOTA)).isPositive();
        assertThat(connector.calls()).doesNotContainKey("etcd.cluster.defragment");
    }

    /** etcd reuses its free pages, and a member does not respond while it is defragmented. */
    @Test
    void relieve_largeFileThatIsNotFull_isLeftAlone() {
        etcd.quota(QUOTA);
        var _ = put(QUOTA * 9 / 10);
        var _ = root.keys().delete(KeyRange.all());
        assertThat(relieve(QUOTA).full()).isFalse();
        assertThat(connector.calls()).doesNotContainKey("etcd.cluster.defragment");
    }

    /** Whichever call a process is killed at, another process can finish the work. */
    @Test
    void relieve_killedAtEachCall_isFinishedByAnother() {
        int call = 1;
        for (boolean killed = true; killed; call++) {
            fill();
            FakeEtcdConnector victim = etcd.connector().crashAt(call, call % 2 == 0);
            ContractEtcd same = new ContractEtcd(victim, etcd.endpoints(), ContractEtcd.newAuthority());
            try (EtcdClient client = same.as("root")) {
                var _ = EtcdSpace.relieve(client, etcd.endpoints(), Quantity.parse(String.valueOf(QUOTA)), time);
            } catch (Crashed e) {
                assertThat(victim.isCrashed()).isTrue();
            }
            killed = victim.isCrashed();
            assertThat(relieve(QUOTA).full()).as("after call %d", call).isFalse();
            assertThat(put(1)).as("after call %d", call).isPositive();
        }
        assertThat(call).isGreaterThan(10);
    }

    /** Reclaiming space must not disarm a member's other alarms. */
    @Test
    void relieve_memberWithOtherData_keepsItsAlarm() {
        fill();
        Alarm corrupt = new Alarm(root.cluster().members().get(1).id(), Alarm.Kind.CORRUPT);
        etcd.raise(corrupt);
        assertThatThrownBy(() -> relieve(QUOTA)).hasMessageContaining("differs from that of the other members");
        assertThat(root.cluster().alarms()).contains(corrupt);
    }

    private EtcdSpace relieve(int quota) {
        return EtcdSpace.relieve(root, etcd.endpoints(), Quantity.parse(String.valueOf(quota)), time);
    }

    @Test
    void relieve_storeOfOneTenantIsFull_compactsDeletedKeys() {
        etcd.quota(QUOTA);
        List<KeyValue> entries = IntStream.range(0, 11)
                .mapToObj(i -> new KeyValue(Octets.utf8("/" + i), Octets.of(new byte[QUOTA * 107 / 1000]), 0))
                .toList();
        var _ = root.keys().put(entries.subList(0, 9));
        assertThatThrownBy(() -> root.keys().put(entries)).isInstanceOf(HcpException.class);
        assertThat(relieve(QUOTA).full()).isTrue();
        assertThat(connector.calls()).doesNotContainKey("etcd.cluster.defragment");
        var _ = root.keys().delete(KeyRange.all());
        assertThat(relieve(QUOTA).full()).isFalse();
        assertThat(put(1)).isPositive();
    }

    /** While one member is defragmented, the others must keep the quorum. */
    @Test
    void reclaim_memberIsAway_isNotStarted() {
        etcd.run(etcd.endpoints().get(2), false);
        assertThatThrownBy(() -> EtcdSpace.reclaim(root, etcd.endpoints()))
                .hasMessageContaining("https://etcd-2:2379 failed");
        assertThat(connector.calls()).doesNotContainKey("etcd.cluster.defragment");
    }

    @Test
    void reclaim_memberWithoutEndpoint_isNotStarted() {
        List<URI> some = etcd.endpoints().subList(0, 2);
        assertThatThrownBy(() -> EtcdSpace.reclaim(root, some))
                .hasMessageContaining("etcd member \"etcd-2\" is not among the datastore's endpoints");
        assertThat(connector.calls()).doesNotContainKey("etcd.cluster.defragment");
    }

    @Test
    void reclaim_memberWithOtherData_isNotStarted() {
        long id = root.cluster().members().get(1).id();
        etcd.raise(new Alarm(id, Alarm.Kind.CORRUPT));
        assertThatThrownBy(() -> EtcdSpace.reclaim(root, etcd.endpoints()))
                .hasMessageContaining("differs from that of the other members");
        assertThat(connector.calls()).doesNotContainKey("etcd.cluster.defragment");
    }
}
