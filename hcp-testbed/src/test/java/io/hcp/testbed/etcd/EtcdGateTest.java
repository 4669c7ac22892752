package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.datastore.EtcdIsolationCheck;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.VirtualTime;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An etcd that does not isolate tenants cannot be shared. */
class EtcdGateTest {
    private final FakeEtcd etcd = new FakeEtcd(new VirtualTime(), 3, Optional.empty());
    private final ContractEtcd subject =
            new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority());

    private List<Obstacle> obstacles() {
        try (EtcdClient root = subject.as("root")) {
            return EtcdIsolationCheck.blockers(root, subject.endpoints());
        }
    }

    @Test
    void obstacles_safeEtcd_areNone() {
        subject.enableAuth();
        assertThat(obstacles()).isEmpty();
    }

    @Test
    @Tag("remedy")
    void obstacles_authenticationDisabled_areReportedUntilEnabled() {
        assertThat(obstacles())
                .extracting(Obstacle::problem)
                .containsExactly("the etcd at https://etcd-0:2379 has authentication disabled");
        subject.enableAuth();
        assertThat(obstacles()).isEmpty();
    }

    @ParameterizedTest
    @Tag("remedy")
    @ValueSource(strings = {"3.4.44", "3.5.32", "3.6.13", "3.7.0", "2.3.8", "unknown"})
    void obstacles_versionWithKnownVulnerabilities_areReportedForEachMember(String version) {
        subject.enableAuth();
        etcd.version(version);
        assertThat(obstacles())
                .hasSize(3)
                .first()
                .satisfies(obstacle -> assertThat(obstacle.problem())
                        .isEqualTo("etcd " + version
                                + " at https://etcd-0:2379 has known vulnerabilities"
                                + " that let a tenant access other tenants' data"));
        etcd.version("3.6.14");
        assertThat(obstacles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.33", "3.6.14", "3.6.16", "3.7.1", "3.8.0", "3.10.0"})
    void obstacles_versionWithoutKnownVulnerabilities_areNone(String version) {
        subject.enableAuth();
        etcd.version(version);
        assertThat(obstacles()).isEmpty();
    }

    @Test
    @Tag("remedy")
    void obstacles_neverCompacted_areReported() {
        subject.enableAuth();
        etcd.laterBy(5_000_000);
        assertThat(obstacles()).singleElement().satisfies(obstacle -> {
            assertThat(obstacle.problem()).contains("has not compacted its last 5000000 revisions");
            assertThat(obstacle.remedy()).contains("--auto-compaction-mode");
        });
        try (EtcdClient root = subject.as("root")) {
            root.keys().compact(root.keys().put(List.of(new KeyValue(Octets.utf8("/x"), Octets.of(), 0))));
        }
        assertThat(obstacles()).isEmpty();
        etcd.laterBy(5_000_001); // a single compaction in the past is not enough
        assertThat(obstacles()).hasSize(1);
    }

    @Test
    void obstacles_someMembersAway_theOthersAreAsked() {
        subject.enableAuth();
        List<URI> endpoints = etcd.endpoints();
        etcd.run(endpoints.get(0), false);
        assertThat(obstacles()).isEmpty();
        endpoints.forEach(endpoint -> etcd.run(endpoint, false));
        assertThatThrownBy(this::obstacles)
                .isInstanceOf(HcpException.class)
                .hasMessageContaining("https://etcd-0:2379 failed: connection refused");
    }
}
