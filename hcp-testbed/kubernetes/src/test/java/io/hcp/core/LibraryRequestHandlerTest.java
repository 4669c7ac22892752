package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check with which a TenantOperation confirms its restore. */
@Tag("data-safety")
class LibraryRequestHandlerTest extends RemediedPods {
    private String file = "";

    @BeforeEach
    void createTenantWithSnapshot() {
        create(ACME.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.DELETE)));
        with(hcp -> file = SnapshotDirectory.at(directory)
                .write(hcp.get("acme").orElseThrow(), KEY.recipient())
                .file());
    }

    @Test
    void restore_confirmed_checksOnceAndUnderTheLease() {
        FakeUnderCluster cluster = world.open();
        List<Boolean> heldLease = new ArrayList<>();

        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            start(hcp, () -> heldLease.add(cluster.holder("acme").isPresent())).await(LIMIT);
        }

        assertThat(heldLease).containsExactly(true);
        assertIsWhole();
    }

    @Test
    void restore_notConfirmed_createsNothingAndReleasesTheLease() {
        delete();
        FakeUnderCluster cluster = world.open();
        Runnable refuse = () -> {
            throw new HcpException(ErrorKind.CANCELLED, "the request was deleted", "create it again");
        };

        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            assertThat(refused(ErrorKind.CANCELLED, () -> start(hcp, refuse).await(LIMIT)))
                    .isEqualTo("create it again");
            assertThat(cluster.holder("acme")).isEmpty();
        }

        assertThat(world.objects()).doesNotContainKey(OWN);
    }

    private Operation start(HostedControlPlanes hcp, Runnable confirm) {
        return new LibraryRequestHandler(hcp, Optional.of(SnapshotDirectory.at(directory)))
                .restore("acme", file, KEY.identity(), Optional.empty(), confirm);
    }
}
