package io.hcp.testbed.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Contract tests for {@link EtcdKeys}. */
public abstract class EtcdKeysContract extends EtcdContract {
    private static final Octets LAST = Octets.utf8("/a/4");

    @Test
    void read_pages_showOneMoment() {
        writeSome();
        KeyPage first = keys().read(A, EtcdKeys.LATEST, 3);
        var _ = keys().delete(KeyRange.only(LAST));
        var _ = keys().put(List.of(entry("/a/3", "changed"), entry("/a/5", "new")));

        assertThat(first.more()).isTrue();
        assertThat(first.entries()).containsExactly(value(0), value(1), value(2));
        KeyPage rest = keys().read(A.after(Octets.utf8("/a/2")), first.revision(), 3);
        assertThat(rest).isEqualTo(new KeyPage(first.revision(), List.of(value(3), value(4)), false));
        assertThat(keys().read(A, EtcdKeys.LATEST, 9).entries())
                .containsExactly(value(0), value(1), value(2), entry("/a/3", "changed"), entry("/a/5", "new"));
    }

    @Test
    void putAndDelete_requestAboveTheLimit_isRefused() {
        String large = "/a/" + " ".repeat(1_600_000);

        assertFails(ErrorKind.BLOCKED, () -> keys().put(List.of(entry("/a/1", large))))
                .hasMessageContaining("request is too large");
        assertFails(ErrorKind.BLOCKED, () -> keys().delete(new KeyRange(Octets.utf8(large), Octets.utf8("/a/!"))))
                .hasMessageContaining("request is too large");
    }

    private static KeyValue value(int number) {
        return entry("/a/" + number, "value " + number);
    }

    @Test
    void read_rangeWithoutEnd_hasAllThatFollows() {
        writeSome();
        assertThat(keys().names(KeyRange.all(), 99)).hasSize(8);
        assertThat(keys().names(KeyRange.all().after(LAST), 99))
                .containsExactly(Octets.utf8("/a0"), Octets.utf8("/ab/0"));
        assertThat(keys().count(KeyRange.all())).isEqualTo(8);
    }

    @Test
    void names_limit_isKept() {
        writeSome();
        assertThat(keys().names(A, 2)).containsExactly(Octets.utf8("/a/0"), Octets.utf8("/a/1"));
        assertThat(keys().count(A)).isEqualTo(5);
        assertThat(keys().count(KeyRange.below("/b/"))).isZero();
    }

    @Test
    void put_severalEntries_areOneRevisionAndReplaceWhatIsThere() {
        long before = keys().put(List.of(entry("/a/x", "old")));
        Octets value = Octets.of((byte) 0, (byte) 0xff, (byte) '\n');
        List<KeyValue> entries =
                List.of(new KeyValue(Octets.utf8("/a/x"), value, 0), new KeyValue(Octets.utf8("/a/y"), Octets.of(), 0));
        assertThat(keys().put(entries)).isEqualTo(before + 1);
        assertThat(keys().read(A, EtcdKeys.LATEST, 9).entries()).isEqualTo(entries);
    }

    @Test
    void delete_range_leavesItsNeighbours() {
        writeSome();
        assertThat(keys().delete(A)).isEqualTo(5);
        assertThat(keys().delete(A)).isZero();
        assertThat(keys().names(KeyRange.all(), 9)).extracting(Octets::text).containsExactly("/a", "/a0", "/ab/0");
    }

    @Test
    void compact_olderRevisions_cannotBeReadAnyMore() {
        long old = keys().put(List.of(entry("/a/x", "1")));
        long kept = keys().put(List.of(entry("/a/x", "2")));
        long latest = keys().put(List.of(entry("/a/x", "3")));
        keys().compact(kept);
        keys().compact(kept);

        assertThat(keys().read(A, kept, 1).entries()).containsExactly(entry("/a/x", "2"));
        assertThat(keys().read(A, latest, 1).entries()).containsExactly(entry("/a/x", "3"));
        assertFails(ErrorKind.CONFLICT, () -> keys().read(A, old, 1));
        assertFails(ErrorKind.CONFLICT, () -> keys().read(A, latest + 100, 1));
    }

    @Test
    void lease_ofEntry_isToldWithTheEntry() {
        long lease = keys().grantLease(Duration.ofMinutes(5));
        KeyValue entry = new KeyValue(Octets.utf8("/a/event"), Octets.utf8("x"), lease);
        var _ = keys().put(List.of(entry));
        assertThat(keys().read(A, EtcdKeys.LATEST, 1).entries()).containsExactly(entry);
        assertThat(keys().remaining(lease).orElseThrow())
                .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5).plusSeconds(1));
        assertThat(keys().remaining(lease + 1)).isEmpty();
        assertFails(
                ErrorKind.CONFLICT,
                () -> keys().put(List.of(new KeyValue(Octets.utf8("/a/y"), Octets.of(), lease + 1))));
    }

    @Test
    void call_nobodyListens_failsAsSomethingThatMayPass() {
        try (EtcdClient away = subject().connector().connect(nowhere())) {
            assertFails(ErrorKind.IO, () -> away.keys().count(A)).hasMessageContaining("https://127.0.0.1:1");
        }
    }

    @Test
    void call_threadInterrupted_isCancelled() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> keys().count(A))
                    .isInstanceOf(HcpException.class)
                    .satisfies(
                            thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.CANCELLED));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
