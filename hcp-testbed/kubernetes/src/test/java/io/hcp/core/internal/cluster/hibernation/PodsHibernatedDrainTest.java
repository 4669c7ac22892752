package io.hcp.core.internal.cluster.hibernation;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.cluster.SharingWorld;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodsHibernatedDrainTest extends MaintainedPods {
    private final HostedControlPlanes hcp = new Instance().hcp;

    PodsHibernatedDrainTest() {
        super(SharingWorld.open());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void drain_withoutAnOperator_wakesTheTenantUntilTheConfirmation(int minutesUntilConfirmed) {
        hcp.apply(ACME.withDataStore(d -> d.name("shared"))).awaitReady(LIMIT);
        hcp.hibernate("acme").operation().orElseThrow().await(LIMIT);

        assertThat(hcp.sharedDataStores().drain("shared", DEDICATED_ETCD)).containsExactly("acme");
        world.time().advance(Duration.ofMinutes(minutesUntilConfirmed));
        assertThat(hcp.sharedDataStores().drain("shared", DEDICATED_ETCD)).containsExactly("acme");
        assertThat(phase("acme")).isEqualTo("Ready");

        assertThat(hcp.sharedDataStores().confirmDrain("shared")).containsExactly("acme");
        hcp.sharedDataStores().delete("shared");
        world.time().advance(HibernationState.BRIEF_WAKE);
        hcp.reconcile("acme").await(LIMIT);
        assertThat(phase("acme")).isEqualTo("Hibernated");
    }
}
