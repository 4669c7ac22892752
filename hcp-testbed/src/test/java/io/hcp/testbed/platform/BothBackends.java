package io.hcp.testbed.platform;

import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.InMemoryControlPlanes;
import org.junit.jupiter.api.AfterEach;

/** Runs each test of a class on the simulated Kubernetes backend and on the simulated local backend. */
abstract class BothBackends extends OnFakeCluster {
    final FakeWorld machine = new FakeWorld();
    private final HostedControlPlanes local = InMemoryControlPlanes.open(machine);

    enum On {
        KUBERNETES,
        LOCAL
    }

    HostedControlPlanes on(On backend) {
        return backend == On.LOCAL ? local : hcp;
    }

    @AfterEach
    void closeLocal() {
        local.close();
    }
}
