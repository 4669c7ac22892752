package io.hcp.core.internal.cluster.move;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.TenantSummary;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.TenantState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import io.hcp.testbed.fake.FakeCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Moves that a client requests and the operator runs. */
class OperatedMoveTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private final FakeCluster cluster = FakeCluster.start();
    private final HostedControlPlanes hcp = HostedControlPlanes.on(cluster.backend());
    private final OperatorClient client = OperatorClient.on(cluster.backends());

    @BeforeEach
    void createTenant() {
        hcp.apply(cluster.namespace("tenants").addSharedEtcd("shared"));
        client.create(TenantControlPlane.builder()
                        .name("acme")
                        .kubernetesVersion("1.35.4")
                        .highAvailability(true)
                        .build())
                .awaitReady(LIMIT);
    }

    @AfterEach
    void close() {
        client.close();
        hcp.close();
        cluster.close();
    }

    private void change(UnaryOperator<DataStoreProfile> change) {
        var _ = client.get("acme").orElseThrow().update(spec -> spec.withDataStore(change.apply(spec.dataStore())));
        cluster.advance(Duration.ofMinutes(2));
    }

    private Optional<String> condition(String type) {
        return client.summaries("").get(0).conditions().stream()
                .filter(found -> found.type().equals(type))
                .map(Condition::reason)
                .findFirst();
    }

    @Test
    void update_outOfItsEtcd_leavesNoMetricOfLostMembers() {
        try (FleetMonitor monitor = hcp.monitoring().follow()) {
            cluster.settle();
            assertThat(monitor.state().tenants().get(0).etcdMembers()).isPresent();

            change(store -> store.movedTo("shared"));

            assertThat(condition(Condition.DATA_MOVED)).contains("AwaitingConfirmation");
            assertThat(monitor.state().tenants().get(0))
                    .returns(true, TenantState::ready)
                    .returns(Optional.empty(), TenantState::etcdMembers);
        }
        change(DataStoreProfile::confirmed);

        assertThat(condition(Condition.DATA_MOVED)).isEmpty();
        assertThat(hcp.plan("acme").steps()).isEmpty();
    }

    @Test
    void update_moveFails_isNotRepeatedAndCanBeCancelled() {
        change(store -> store.movedTo("shared"));
        change(DataStoreProfile::confirmed);
        cluster.namespace("tenants").failImagePulls(image -> image.contains("/etcd:"));
        change(store -> store.movedTo(DEDICATED_ETCD));
        cluster.advance(Duration.ofMinutes(20));

        cluster.namespace("tenants").failImagePulls(image -> false);
        cluster.advance(Duration.ofMinutes(30));
        assertThat(condition(Condition.DATA_MOVED)).contains("NotMovedYet");
        assertThat(client.summaries("").get(0))
                .returns(true, TenantSummary::ready)
                .returns(false, TenantSummary::upToDate);
        change(store -> store.redirectedTo("shared"));

        assertThat(condition(Condition.DATA_MOVED)).isEmpty();
        assertThat(client.summaries("").get(0).upToDate()).isTrue();
    }
}
