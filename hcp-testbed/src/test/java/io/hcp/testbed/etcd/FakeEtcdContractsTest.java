package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.etcd.EtcdClient;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.contract.EtcdAuthContract;
import io.hcp.testbed.contract.EtcdClusterContract;
import io.hcp.testbed.contract.EtcdHosts;
import io.hcp.testbed.contract.EtcdHosts.StartFlags;
import io.hcp.testbed.contract.EtcdKeysContract;
import io.hcp.testbed.contract.EtcdStartContract;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeEtcdHosts;
import io.hcp.testbed.fake.VirtualTime;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Runs the etcd contract tests against the fake etcd. */
class FakeEtcdContractsTest {
    static ContractEtcd etcd(CertificateAuthority authority) {
        FakeEtcd etcd = new FakeEtcd(new VirtualTime(), 1, Optional.of(authority.certificate()));
        return new ContractEtcd(etcd.connector(), etcd.endpoints(), authority);
    }

    /** {@link PromotionIT} shows the same for a real etcd. */
    @Test
    void learner_started_rejectsRequests() {
        FakeEtcdHosts hosts = new FakeEtcdHosts();
        hosts.start(0, StartFlags.founding(0));
        try (EtcdClient voter = hosts.connect(0)) {
            var _ = voter.cluster().addLearner(Set.of(hosts.peerUrl(1)));
        }
        hosts.start(1, StartFlags.joining(0, 1));

        try (EtcdClient learner = hosts.connect(1)) {
            assertThatThrownBy(() -> learner.cluster().members()).hasMessageContaining("rpc not supported for learner");
        }
    }

    @Nested
    class KeysTest extends EtcdKeysContract {
        @Override
        protected ContractEtcd start(CertificateAuthority authority) {
            return etcd(authority);
        }
    }

    @Nested
    class AuthTest extends EtcdAuthContract {
        @Override
        protected ContractEtcd start(CertificateAuthority authority) {
            return etcd(authority);
        }
    }

    @Nested
    class ClusterTest extends EtcdClusterContract {
        @Override
        protected ContractEtcd start(CertificateAuthority authority) {
            return etcd(authority);
        }
    }

    @Nested
    class StartTest extends EtcdStartContract {
        @Override
        protected EtcdHosts prepare() {
            return new FakeEtcdHosts();
        }
    }
}
