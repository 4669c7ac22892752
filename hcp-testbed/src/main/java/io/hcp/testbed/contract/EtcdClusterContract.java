package io.hcp.testbed.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.MemberStatus;
import io.hcp.core.internal.time.Time;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Contract tests for {@link EtcdCluster}. */
public abstract class EtcdClusterContract extends EtcdContract {
    private static final Set<String> NEW_URLS = Set.of("https://127.0.0.1:2");
    private static final int DIGEST = 32;
    private static final Duration SOON = Duration.ofSeconds(20);

    private EtcdCluster cluster() {
        return root().cluster();
    }

    private URI endpoint() {
        return subject().endpoints().get(0);
    }

    @Test
    void members_single_isToldWithItsUrlsAndLeads() {
        Member member = cluster().members().get(0);
        assertThat(cluster().members()).hasSize(1);
        assertThat(member.name()).isNotEmpty();
        assertThat(member.peerUrls()).hasSize(1);
        assertThat(member.clientUrls()).containsExactly(endpoint().toString());
        assertThat(member.learner()).isFalse();
        MemberStatus status = cluster().status(endpoint());
        assertThat(status.memberId()).isEqualTo(member.id());
        assertThat(status.isLeader()).isTrue();
        assertThat(status.version()).matches("3\\.\\d+\\.\\d+");
        assertThat(status.raftTerm()).isPositive();
        assertThat(status.quotaBytes()).as("etcd's own").isEqualTo(2L << 30);
        cluster().moveLeader(endpoint(), member.id());
    }

    @Test
    void status_afterWrites_tellsTheirRevisionAndSize() {
        writeSome();
        long revision = keys().put(List.of(entry("/a/x", "x".repeat(100_000))));
        assertThat(cluster().status(endpoint()).revision()).isEqualTo(revision);
        awaitStatus(status -> status.usedBytes() > 100_000 && status.sizeBytes() >= status.usedBytes());
    }

    @Test
    void defragment_afterDeletion_givesSpaceBack() {
        for (int i = 0; i < 10; i++) {
            var _ = keys().put(List.of(entry("/a/" + i, "x".repeat(500_000))));
        }
        var _ = keys().delete(A);
        keys().compact(cluster().status(endpoint()).revision());
        awaitStatus(status -> status.sizeBytes() > 4_000_000);
        cluster().defragment(endpoint());
        awaitStatus(status -> status.sizeBytes() < 1_000_000);
    }

    /**
     * Waits until the etcd member's status satisfies the condition. A real member reports its database size with a
     * delay.
     */
    private void awaitStatus(Predicate<MemberStatus> condition) {
        assertThat(Time.system().until(SOON, () -> condition.test(cluster().status(endpoint()))))
                .as("%s", cluster().status(endpoint()))
                .isTrue();
    }

    @Test
    void disarm_alarmThatIsNone_doesNothing() {
        long id = cluster().members().get(0).id();
        assertThat(cluster().alarms()).isEmpty();
        for (Alarm.Kind kind : Alarm.Kind.values()) {
            cluster().disarm(new Alarm(id, kind));
        }
        assertThat(cluster().alarms()).isEmpty();
    }

    @Test
    void learner_addedTwice_isOneThatCannotBePromotedBeforeItStarts() {
        Member learner = cluster().addLearner(NEW_URLS);
        assertThat(cluster().addLearner(NEW_URLS)).isEqualTo(learner);
        assertThat(cluster().members()).hasSize(2).contains(learner);
        assertThat(learner).isEqualTo(new Member(learner.id(), "", NEW_URLS, Set.of(), true));
        assertFails(ErrorKind.IO, () -> cluster().promote(learner.id()));
        cluster().remove(learner.id());
        cluster().remove(learner.id());
        assertThat(cluster().members()).hasSize(1);
        cluster().promote(cluster().members().get(0).id());
    }

    @Test
    void snapshot_whole_endsWithTheDigestOfTheRest() throws NoSuchAlgorithmException {
        writeSome();
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        assertThat(cluster().snapshot(endpoint(), copy)).isEqualTo(copy.size());
        byte[] octets = copy.toByteArray();
        int data = octets.length - DIGEST;
        assertThat(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(octets, data)))
                .isEqualTo(Arrays.copyOfRange(octets, data, octets.length));
        assertThat(data).isPositive();
    }

    @Test
    void care_ofWhoeverIsNotRoot_isRefused() {
        subject().enableAuth();
        root().auth().addUser("a");
        long id = cluster().members().get(0).id();
        try (EtcdClient a = subject().as("a")) {
            assertThat(a.cluster().status(endpoint()).memberId()).isEqualTo(id);
            assertFails(ErrorKind.BLOCKED, () -> a.cluster().defragment(endpoint()));
            assertFails(ErrorKind.BLOCKED, () -> a.cluster().disarm(new Alarm(id, Alarm.Kind.NO_SPACE)));
            assertFails(ErrorKind.BLOCKED, () -> a.cluster().moveLeader(endpoint(), id + 1));
            assertFails(ErrorKind.BLOCKED, () -> a.cluster().snapshot(endpoint(), new ByteArrayOutputStream()));
            assertFails(ErrorKind.BLOCKED, () -> a.cluster().addLearner(NEW_URLS));
            assertFails(ErrorKind.BLOCKED, () -> a.cluster().remove(id));
        }
    }
}
