package io.hcp.core.internal.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tenants that a NetworkPolicy keeps the operator from reaching do not prevent the failover of other tenants. */
class PodsIsolatedTenantsTest extends NodeLossFixture {

    /** Sorts before {@code acme}, so that the replicas of these tenants are probed first. */
    private static final String ISOLATED = "aa";

    private void runBesideIsolated(int count) {
        run(Stream.concat(
                        Stream.of(REDUNDANT),
                        IntStream.range(0, count)
                                .mapToObj(i -> tenant(ISOLATED + i).withControlPlane(plane -> plane.replicas(3))))
                .toArray(TenantControlPlane[]::new));
    }

    private void isolate() {
        operator.cluster
                .podNetwork()
                .cutOffFrom(pod -> new PodView(pod).tenant().startsWith(ISOLATED));
    }

    private void assertOnlyAcmeFailsOver() {
        world.machines().lose("b");
        pass(Duration.ofSeconds(10));

        assertThat(serving("acme")).containsExactly("a", "c");
        assertThat(world.machines().statusWrites()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void isolatedBeforeTheOperatorStarts_otherTenantFailsOver(int count) {
        isolate();
        runBesideIsolated(count);
        pass(NodeContacts.PERIOD_OUT_OF_REACH.multipliedBy(count));

        assertOnlyAcmeFailsOver();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4})
    void isolatedLater_otherTenantFailsOver(int count) {
        runBesideIsolated(count);
        isolate();
        pass(Duration.ofSeconds(20));

        assertOnlyAcmeFailsOver();
    }

    @Test
    void isolatedTenantDeleted_otherTenantFailsOver() {
        runWithSixIsolated();

        operator.hcp.delete(ISOLATED + 0).await(LIMIT);

        assertOnlyAcmeFailsOver();
    }

    @Test
    void operatorBrieflyCutOff_otherTenantFailsOver() {
        runWithSixIsolated();

        operator.cluster.podNetwork().cutOffFrom(pod -> true);
        pass(Duration.ofSeconds(3));
        isolate();

        assertOnlyAcmeFailsOver();
    }

    private void runWithSixIsolated() {
        runBesideIsolated(6);
        isolate();
        pass(Duration.ofMinutes(1));
    }
}
