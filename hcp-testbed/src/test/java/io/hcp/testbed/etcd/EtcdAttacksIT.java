package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.Programs;
import io.hcp.testbed.contract.ContractEtcd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A tenant of a shared etcd cannot reach the data of another tenant, or change the members, users and roles of etcd. */
class EtcdAttacksIT {
    private static final Path GUIDE = Path.of(System.getProperty("hcp.top", ".."), "docs/operations/shared-etcd.md");

    private final CertificateAuthority authority = ContractEtcd.newAuthority();

    static boolean isOf37() {
        return Programs.version("etcd").startsWith("3.7.");
    }

    @Test
    void everyAttempt_ofOneTenantOnAnother_fails() throws IOException {
        try (EtcdProcess process =
                EtcdProcess.single(authority, "--auto-compaction-mode=periodic", "--auto-compaction-retention=5m")) {
            process.subject().enableAuth();

            assertThat(new IsolationSuite(process.endpoint(), authority, authority).run(true))
                    .isPositive();
        }
        assertThat(Files.readString(GUIDE)).contains(IsolationSuite.expected());
    }
}
