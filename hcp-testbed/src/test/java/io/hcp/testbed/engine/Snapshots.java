package io.hcp.testbed.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Snapshots of the sample tenant, and a marker object that identifies its data. */
final class Snapshots {
    static final SnapshotKey KEY = SnapshotKey.generate();

    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();
    private static final Octets POD = Octets.utf8("/registry/pods/default/web");

    private Snapshots() {}

    /** Takes a snapshot from another JVM. */
    static SnapshotFile take(FakeWorld world, Path directory) {
        Path file = directory.resolve("acme.age");
        Samples.elsewhere(world, hcp -> {
            try {
                TenantSnapshot taken =
                        hcp.get(Samples.NAME).orElseThrow().snapshot(Files.newOutputStream(file), KEY.recipient());
                assertThat(taken.tenant()).isEqualTo(Samples.NAME);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return SnapshotFile.of(file, KEY.identity());
    }

    /** Creates the sample tenant with the marker object, and takes a snapshot. */
    static SnapshotFile createAndTake(FakeWorld world, Path directory) {
        Samples.create(world, Samples.ACME);
        putPod(world);
        return take(world, directory);
    }

    static void putPod(FakeWorld world) {
        try (EtcdClient client = new ContractEtcd(
                        world.etcdOf(Samples.NAME).connector(),
                        world.etcdOf(Samples.NAME).endpoints(),
                        AUTHORITY)
                .as("root")) {
            var _ = client.keys().put(List.of(new KeyValue(POD, Octets.utf8("running"), 0)));
        }
    }

    /** Asserts that the tenant can be reconciled and has the marker object. */
    static void assertServes(FakeWorld world, String tenant) {
        Samples.elsewhere(world, hcp -> hcp.reconcile(tenant).await(Samples.SOON));
        assertThat(world.etcdOf(tenant).entries(KeyRange.all()))
                .extracting(KeyValue::key)
                .contains(POD);
    }
}
