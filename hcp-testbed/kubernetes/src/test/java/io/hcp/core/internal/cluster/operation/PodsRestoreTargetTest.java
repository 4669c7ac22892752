package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.InMemoryPods;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PodsRestoreTargetTest extends RequestedPods {
    @Test
    void restore_tenantIsDeletedWhileTheSnapshotIsFetched_doesNotCreateItAgain() {
        begin(description("acme").with("Delete", "spec", "lifecycle", "deletionPolicy"));
        askForSnapshot("monday");
        pass(Duration.ofSeconds(10));
        meanwhile.add(() -> {
            try (HostedControlPlanes other = InMemoryPods.on(world.open())) {
                other.delete("acme").await(Duration.ofMinutes(10));
            }
        });

        askForRestore("back", "monday");
        pass(Duration.ofMinutes(2));

        assertThat(object("TenantControlPlane acme")).isEmpty();
        assertThat(status("TenantOperation back", "message")).contains("was deleted while it was being restored");
    }
}
