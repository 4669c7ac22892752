package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.Member;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The addition of an etcd member ends before its promotion, and then something else is lost. */
@Tag("data-safety")
class PodsManagedEtcdLearnerTest extends ManagedEtcdPods {
    @Test
    void apply_statusLostWhileTheFirstMemberIsALearner_makesItVote() {
        begin(3);
        loseVolume(0);
        leaveAsLearner(0);
        try (FakeUnderCluster user = world.open();
                Lease lease = user.acquire("kubectl")) {
            user.objects().replaceStatus(lease, object("DataStore shared").with(null, "status", "volumes"));
        }

        apply(store(3));

        assertSettled(store(3));
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    void apply_statefulSetLostWhileTheSecondMemberIsALearner_completesTheGrowth() {
        begin(1);
        leaveAsLearner(1);
        world.destroy("StatefulSet shared--etcd");

        apply(store(3));

        assertSettled(store(3));
        assertThat(stored(ACME)).containsExactly("one");
    }

    /** Applies a spec with three members, and lets this member start only after that has failed. */
    private void leaveAsLearner(int member) {
        world.breakPods(pod -> pod.name().equals("shared--etcd-" + member));
        assertThatThrownBy(() -> apply(store(3))).isInstanceOf(HcpException.class);
        world.breakPods(pod -> false);
        world.time().advance(Duration.ofMinutes(1));
        assertThat(hasStartedLearner()).isTrue();
    }

    private boolean hasStartedLearner() {
        var client = new ContractEtcd(etcd().connector(), etcd().endpoints(), ContractEtcd.newAuthority());
        try (EtcdClient root = client.as("root")) {
            return root.cluster().members().stream()
                    .filter(Member::learner)
                    .anyMatch(learner -> !learner.clientUrls().isEmpty());
        }
    }
}
