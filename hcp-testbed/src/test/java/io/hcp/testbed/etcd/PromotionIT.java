package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.Member;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A learner of a real etcd is not ready and rejects requests. With authentication by certificate, only the leader accepts its promotion.
 */
class PromotionIT {
    private final CertificateAuthority authority = ContractEtcd.newAuthority();
    private final List<EtcdProcess> all = EtcdProcess.prepare(3, "127.0.0.1", authority);

    @AfterEach
    void close() {
        all.forEach(EtcdProcess::close);
    }

    @Test
    void promote_withAuthentication_succeedsOnlyOnTheLeader() throws Exception {
        List<EtcdProcess> founders = all.subList(0, 2);
        EtcdProcess.startAll(founders);
        founders.get(0).subject().enableAuth();
        Map<Boolean, EtcdProcess> byLeadership =
                founders.stream().collect(Collectors.toMap(PromotionIT::isLeader, member -> member));
        try (EtcdClient leader =
                        Objects.requireNonNull(byLeadership.get(true)).subject().as("root");
                EtcdClient follower = Objects.requireNonNull(byLeadership.get(false))
                        .subject()
                        .as("root")) {
            // etcd refuses a new member until the others have been connected for five seconds.
            long learner = await().atMost(Duration.ofMinutes(1))
                    .ignoreException(HcpException.class)
                    .until(
                            () -> leader.cluster()
                                    .addLearner(Set.of(all.get(2).peerUrl()))
                                    .id(),
                            id -> true);
            all.get(2)
                    .start(
                            all.stream().map(EtcdProcess::asMember).collect(Collectors.joining(",")),
                            "--initial-cluster-state=existing");
            assertThat(all.get(2).awaitLeader()).isTrue();

            assertThat(all.get(2).readiness()).contains("[-]non_learner failed");
            try (EtcdClient unpromoted = all.get(2).subject().as("root")) {
                assertThatThrownBy(() -> unpromoted.cluster().members())
                        .hasMessageContaining("rpc not supported for learner");
            }
            assertThatThrownBy(() -> follower.cluster().promote(learner)).hasMessageContaining("request timed out");
            await().atMost(Duration.ofMinutes(1))
                    .ignoreException(HcpException.class)
                    .until(() -> {
                        leader.cluster().promote(learner);
                        return true;
                    });

            assertThat(leader.cluster().members()).hasSize(3).noneMatch(Member::learner);
        }
    }

    private static boolean isLeader(EtcdProcess member) {
        try (EtcdClient etcd = member.subject().as("root")) {
            return etcd.cluster().status(member.endpoint()).isLeader();
        }
    }
}
