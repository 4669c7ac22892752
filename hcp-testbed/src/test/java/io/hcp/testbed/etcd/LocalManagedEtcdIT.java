package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hcp.api.ControlPlane;
import io.hcp.api.SharedDataStore;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.DataStoreFile;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.local.KubernetesWatch;
import io.hcp.testbed.local.LocalTestbed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A shared etcd that the local backend runs. */
class LocalManagedEtcdIT {
    private static final DataStore STORE = DataStore.builder()
            .name("shared")
            .managedEtcd(etcd -> etcd.members(1))
            .build();

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    private final Path home = TESTBED.directory().resolve("datastores/shared");

    @Test
    void managedEtcd_killedAndRestored_keepsItsTenantAndIsolatesOthers() throws IOException {
        SnapshotKey key = SnapshotKey.generate();
        Path file = TESTBED.directory().resolve("shared.age");
        try (HostedControlPlanes hcp = TESTBED.open(o -> o.etcd(new GrpcEtcdConnector()))) {
            assertThatThrownBy(() -> hcp.apply(
                            STORE.withManagedEtcd(ManagedEtcd.builder().build())))
                    .hasMessageContaining("spec.managedEtcd.members is \"3\"; use 1");
            assertThat(hcp.sharedDataStores().plan(STORE).steps())
                    .extracting(PlanStep::id)
                    .containsExactly("create etcd");
            assertThat(home).doesNotExist();
            SharedDataStore store = hcp.apply(STORE);
            assertThat(hcp.sharedDataStores().plan(STORE).isEmpty()).isTrue();
            DataStore changed = DataStore.builder()
                    .name("shared")
                    .managedEtcd(etcd -> etcd.members(1).profile(profile -> profile.snapshotCount(500)))
                    .build();
            assertThat(hcp.sharedDataStores().plan(changed).interruptsTenants()).isTrue();
            DataStore upgraded = DataStore.builder()
                    .name("shared")
                    .managedEtcd(etcd -> etcd.members(1).version("3.7.3"))
                    .build();
            assertThat(hcp.sharedDataStores().plan(upgraded).irreversible())
                    .containsExactly("etcd cannot be downgraded to 3.6.16");
            ControlPlane acme = hcp.apply(LocalTestbed.describe("acme").withDataStore(d -> d.name("shared")))
                    .awaitReady(LocalTestbed.LIMIT);

            try (Kubectl kubectl = new Kubectl(acme.kubeconfig(k -> k.user("tester")))) {
                kubectl.run("create", "configmap", "before").orThrow();
                var _ = store.snapshot(Files.newOutputStream(file), key.recipient());
                LocalTestbed.kill(LocalTestbed.pid(home, "etcd"));
                kubectl.run("create", "configmap", "after").orThrow();
                long seen = KubernetesWatch.revision(kubectl);

                hcp.sharedDataStores().restore("shared", DataStoreFile.of(file, key.identity()));

                await().atMost(LocalTestbed.SOON)
                        .untilAsserted(() -> assertThat(kubectl.run("get", "configmaps", "-o", "name")
                                        .output())
                                .contains("configmap/before")
                                .doesNotContain("configmap/after"));
                assertThat(KubernetesWatch.answer(kubectl, seen)).contains("too old resource version");
            }

            hcp.delete("acme").await(LocalTestbed.LIMIT);
            assertThat(new IsolationSuite(List.of(endpoint()), authority("ca"), authority("signer")).run(true))
                    .isPositive();
            hcp.sharedDataStores().delete("shared");
        }
        assertThat(home).doesNotExist();
        assertThat(LocalTestbed.processes(home)).isEmpty();
    }

    private URI endpoint() throws IOException {
        return URI.create("https://127.0.0.1:"
                + Files.readString(home.resolve("etcd.yaml")).replaceFirst("(?s).*clientPort: (\\d+).*", "$1"));
    }

    private static CertificateAuthority authority(String suffix) throws IOException {
        Path secret = TESTBED.directory().resolve("secrets/shared--etcd-" + suffix);
        return CertificateAuthority.of(Credential.parse(
                Files.readString(secret.resolve("tls.crt")), Files.readString(secret.resolve("tls.key"))));
    }
}
