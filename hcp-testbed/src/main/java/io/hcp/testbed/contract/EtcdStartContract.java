package io.hcp.testbed.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.contract.EtcdHosts.StartFlags;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Contract tests for how an etcd member behaves at start-up. The outcome depends on whether the member has data, on its
 * flags, and on which other members are running.
 */
public abstract class EtcdStartContract {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final KeyValue KEY = new KeyValue(Octets.utf8("/a/x"), Octets.utf8("1"), 0);
    private static final StartFlags ALL = StartFlags.founding(0, 1, 2);

    private EtcdHosts hosts;

    /** Creates the suite. */
    protected EtcdStartContract() {}

    /** Returns the environment for three etcd members, with empty data volumes and no member running. */
    protected abstract EtcdHosts prepare();

    @BeforeEach
    void open() {
        hosts = prepare();
    }

    @AfterEach
    void close() {
        hosts.close();
    }

    private void start(StartFlags flags, int... members) {
        for (int member : members) {
            hosts.start(member, flags);
        }
    }

    private void assertServe(int... members) {
        for (int member : members) {
            assertThat(hosts.serves(member)).as("member %d serves", member).isTrue();
        }
    }

    private void assertEnds(int member) {
        assertThat(hosts.serves(member)).as("member %d serves", member).isFalse();
    }

    private void put(int member) {
        try (EtcdClient etcd = hosts.connect(member)) {
            assertThat(etcd.keys().put(List.of(KEY))).isPositive();
        }
    }

    /** Counts the keys. Retries, because the members may be electing a leader. */
    private long keys(int member) {
        AtomicLong count = new AtomicLong();
        assertSoon(() -> {
            try (EtcdClient etcd = hosts.connect(member)) {
                count.set(etcd.keys().count(KeyRange.all()));
                return true;
            }
        });
        return count.get();
    }

    private List<Member> members(int member) {
        try (EtcdClient etcd = hosts.connect(member)) {
            return etcd.cluster().members();
        }
    }

    /** Starts a single-member cluster and writes one key. */
    private void foundSingle() {
        start(StartFlags.founding(0), 0);
        assertServe(0);
        put(0);
    }

    private void foundAll() {
        start(ALL, 0, 1, 2);
        assertServe(0, 1, 2);
        put(0);
    }

    private void grow(int joining, StartFlags flags) {
        try (EtcdClient etcd = hosts.connect(0)) {
            assertSoon(() -> {
                var _ = etcd.cluster().addLearner(Set.of(hosts.peerUrl(joining)));
                return true;
            });
            long learner =
                    etcd.cluster().addLearner(Set.of(hosts.peerUrl(joining))).id();
            start(flags, joining);
            assertServe(joining);
            assertSoon(() -> {
                etcd.cluster().promote(learner);
                return true;
            });
        }
    }

    private static void assertSoon(BooleanSupplier call) {
        assertThat(Time.system().until(SOON, () -> {
                    try {
                        return call.getAsBoolean();
                    } catch (HcpException e) {
                        return false;
                    }
                }))
                .isTrue();
    }

    @Test
    void founders_toldTheSame_shareTheirKeys() {
        foundAll();
        assertThat(keys(2)).isEqualTo(1);
        assertThat(members(1)).hasSize(3).noneMatch(Member::learner);
    }

    @Test
    void emptyVolume_joiningNobody_ends() {
        start(StartFlags.joining(0, 1), 0);
        assertEnds(0);
    }

    @Test
    void emptyVolume_toldNothing_ends() {
        start(StartFlags.nothing(), 0);
        assertEnds(0);
    }

    @Test
    void emptyVolume_joiningWithoutBeingLetIn_ends() {
        foundSingle();
        start(StartFlags.joining(0, 1), 1);
        assertEnds(1);
        assertThat(keys(0)).isEqualTo(1);
    }

    @Test
    void emptyVolume_joiningOnceLetIn_copiesTheKeys() {
        foundSingle();
        grow(1, StartFlags.joining(0, 1));
        assertThat(keys(1)).isEqualTo(1);
        assertThat(members(1)).hasSize(2).noneMatch(Member::learner);
    }

    static Stream<StartFlags> anything() {
        return Stream.of(ALL, StartFlags.joining(0, 1), StartFlags.joining(1, 2), StartFlags.nothing());
    }

    @ParameterizedTest
    @MethodSource("anything")
    void volumeWithData_toldAnything_goesOnAsBefore(StartFlags flags) {
        foundSingle();
        hosts.stop(0);
        start(flags, 0);
        assertServe(0);
        assertThat(keys(0)).isEqualTo(1);
        assertThat(members(0)).hasSize(1);
    }

    /**
     * If two members without data bootstrap a cluster next to a running member that has data, they form a separate,
     * empty cluster. No member reports an error.
     */
    @Test
    void founders_besideOneWithData_foundAnEmptyEtcd() {
        foundSingle();
        start(ALL, 1, 2);
        assertServe(1, 2);
        assertThat(keys(1)).isZero();
        assertThat(keys(0)).isEqualTo(1);
    }

    @Test
    void founder_withoutItsVolumeBesideTheOthers_foundsNoOtherEtcd() {
        foundAll();
        hosts.loseVolume(2);
        start(ALL, 2);
        if (hosts.serves(2)) { // The member exits if the others reply in time that it was already bootstrapped.
            assertThat(keys(2)).isEqualTo(1);
        }
        assertThat(keys(0)).isEqualTo(1);
    }

    /**
     * Two members that lost their data bootstrap a new, empty cluster unless the third member recognizes them. That
     * fails if the third member is stopped. It also fails if the two were added after bootstrap, because their member
     * IDs then differ from the IDs that they compute at bootstrap.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void members_withoutTheirVolumesAndNotRecognised_foundAnEmptyEtcd(boolean founders) {
        if (founders) {
            foundAll();
            hosts.stop(0);
        } else {
            foundSingle();
            grow(1, StartFlags.joining(0, 1));
            grow(2, StartFlags.joining(0, 1, 2));
        }
        hosts.loseVolume(1);
        hosts.loseVolume(2);
        start(ALL, 1, 2);
        assertServe(1, 2);
        assertThat(keys(1)).isZero();
    }

    @Test
    void joined_withoutTheirVolumesAndToldNothing_end() {
        foundSingle();
        grow(1, StartFlags.joining(0, 1));
        hosts.loseVolume(1);
        start(StartFlags.nothing(), 1);
        assertEnds(1);
    }

    @Test
    void alone_othersWithoutTheirVolumes_hasAllKeysAndLetsOthersIn() {
        foundAll();
        put(0); // This second write makes the member persist that the first write is committed.
        hosts.loseVolume(1);
        hosts.loseVolume(2);
        hosts.stop(0);
        start(StartFlags.survivor(), 0);
        assertServe(0);
        hosts.stop(0);
        start(StartFlags.nothing(), 0);
        assertServe(0);
        assertThat(keys(0)).isEqualTo(1);
        assertThat(members(0)).hasSize(1);
        grow(2, StartFlags.joining(0, 2));
        assertThat(keys(2)).isEqualTo(1);
    }
}
