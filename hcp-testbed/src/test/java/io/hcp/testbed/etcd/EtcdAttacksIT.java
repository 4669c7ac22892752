package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.EtcdClient;
import io.hcp.core.internal.datastore.EtcdIsolationCheck;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.Programs;
import io.hcp.testbed.contract.ContractEtcd;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A tenant of a shared etcd cannot reach the data of another tenant, or change the members, users and roles of etcd. */
class EtcdAttacksIT {
    private static final Path GUIDE = Path.of(System.getProperty("hcp.top", ".."), "docs/operations/shared-etcd.md");

    private final CertificateAuthority authority = ContractEtcd.newAuthority();

    @Test
    void everyAttempt_ofOneTenantOnAnother_fails() throws IOException {
        try (EtcdProcess process =
                EtcdProcess.single(authority, "--auto-compaction-mode=periodic", "--auto-compaction-retention=5m")) {
            process.subject().enableAuth();

            assertThat(new IsolationSuite(List.of(process.endpoint()), authority, authority).run(true))
                    .isPositive();
        }
        assertThat(Files.readString(GUIDE)).contains(IsolationSuite.expected(Programs.version("etcd")));
    }

    @Test
    void refusedTransaction_onThreeMembers_splitsThemOnlyInTheVersionsThatAreReported() {
        List<EtcdProcess> members = EtcdProcess.prepare(3, "127.0.0.1", authority);
        List<URI> endpoints = members.stream().map(EtcdProcess::endpoint).toList();
        IsolationSuite suite = new IsolationSuite(endpoints, authority, authority);
        try {
            EtcdProcess.startAll(members);
            members.get(0).subject().enableAuth();
            try (EtcdClient root = suite.as("root");
                    EtcdVisitor tenant =
                            EtcdVisitor.tenant(endpoints.get(0), authority, authority, EtcdVictim.ATTACKER)) {
                new EtcdTenancy(root, EtcdVictim.ATTACKER).ensure();
                boolean isReported = EtcdIsolationCheck.divergence(root, endpoints.subList(0, 1))
                        .isPresent();

                assertThat(KeyAttacks.readBesideAWrite().by(tenant).granted()).isFalse();

                assertThat(suite.revisions()).hasSize(isReported ? 2 : 1);
            }
        } finally {
            members.forEach(EtcdProcess::close);
        }
    }
}
