package io.hcp.e2e.nightly.local;

import io.hcp.core.HostedControlPlanes;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.local.LocalTestbed;
import io.hcp.testbed.local.RealStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "shared-etcd-cost",
        method = "Measures the idle datastore cost of five local tenants, in one shared etcd and in one each")
class SharedEtcdE2E {
    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    @Test
    void fiveTenants_sharedAndDedicated(TestReporter reporter) {
        try (RealStore store = new RealStore(TESTBED.directory());
                HostedControlPlanes hcp = TESTBED.open(o -> o.etcd(new GrpcEtcdConnector()))) {
            Figure.publish(reporter, new StoreCosts(hcp, store, LocalTestbed.LIMIT).measure());
        }
    }
}
