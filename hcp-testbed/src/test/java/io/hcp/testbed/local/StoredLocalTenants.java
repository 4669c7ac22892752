package io.hcp.testbed.local;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.DataStoreFile;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.stored.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Opens the data directory and snapshots of a released version, with real binaries. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StoredLocalTenants {
    private final String format;

    @RegisterExtension
    final LocalTestbed testbed = new LocalTestbed();

    StoredLocalTenants(String format) {
        this.format = format;
    }

    @BeforeAll
    void unpack() throws IOException {
        StoredFiles.unpack(format, "local.zip", testbed.directory());
        try (HostedControlPlanes hcp = open()) {
            assertThat(hcp.list().stream().map(tenant -> tenant.spec().name())).containsExactly("own", "shares");
        }
    }

    private HostedControlPlanes open() {
        return testbed.open(options -> options.etcd(new GrpcEtcdConnector()));
    }

    private static void assertObjects(ControlPlane tenant, String word) {
        try (Kubectl kubectl = new Kubectl(tenant.kubeconfig(k -> k.user("tester")))) {
            assertThat(kubectl.run("get", "configmap", "kept", "-o", "jsonpath={.data.word}")
                            .orThrow())
                    .isEqualTo(word);
            assertThat(kubectl.run("get", "secret", "hidden", "-o", "jsonpath={.data.word}")
                            .orThrow())
                    .isNotEmpty();
            assertThat(kubectl.run("get", "deployment", "web", "-o", "name").orThrow())
                    .contains("deployment.apps/web");
        }
    }

    @Test
    void reconcile_stoppedTenant_servesWhatItHadStored() {
        String authority = testbed.fingerprint("own");
        try (HostedControlPlanes hcp = open()) {
            TenantControlPlane spec = hcp.get("own").orElseThrow().spec();

            hcp.reconcile("own").await(LIMIT);

            assertObjects(hcp.get("own").orElseThrow(), "own");
            assertThat(testbed.fingerprint("own")).isEqualTo(authority);
            assertThat(hcp.plan(spec).steps()).isEmpty();
            assertThat(hcp.get("own").orElseThrow().spec()).isEqualTo(spec);
            hcp.delete("own").await(SOON);
        }
    }

    @Test
    void apply_retainedTenant_isAsItWas() throws IOException {
        String name;
        try (var retained = Files.list(testbed.directory().resolve("retained"))) {
            name = retained.map(path -> path.getFileName().toString())
                    .findFirst()
                    .orElseThrow();
        }
        try (HostedControlPlanes hcp = open()) {
            ControlPlane back = hcp.apply(TenantControlPlane.builder()
                            .name("retained")
                            .tenantId(name.substring("retained-".length()))
                            .kubernetesVersion(Programs.KUBERNETES_VERSION)
                            .lifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE))
                            .build())
                    .awaitReady(LIMIT);

            assertObjects(back, "retained");
            hcp.delete("retained").await(SOON);
        }
    }

    /** The shared etcd is first restored from its own snapshot, at another address. */
    @Test
    void reconcile_tenantOnARestoredSharedEtcd_servesWhatItHadStored() throws IOException {
        Path file = StoredFiles.copy(format, "shared-etcd.age", testbed.directory());
        try (RealStore store = new RealStore(testbed.directory());
                HostedControlPlanes hcp = open()) {
            store.lose();
            store.restore(
                    DataStoreFile.of(file, StoredFiles.identity(format)),
                    testbed.directory().resolve("restored"));
            hcp.apply(store.describe());

            hcp.reconcile("shares").await(LIMIT);

            assertObjects(hcp.get("shares").orElseThrow(), "shares");
            hcp.delete("shares").await(SOON);
        }
    }

    @Test
    void restore_snapshotOfALocalTenant_createsACopy() throws IOException {
        Path file = StoredFiles.copy(format, "local-tenant.age", testbed.directory());
        try (HostedControlPlanes hcp = open()) {
            ControlPlane copy = hcp.restore("copy", SnapshotFile.of(file, StoredFiles.identity(format)))
                    .awaitReady(LIMIT);

            assertObjects(copy, "own");
            hcp.delete("copy").await(SOON);
        }
    }
}
