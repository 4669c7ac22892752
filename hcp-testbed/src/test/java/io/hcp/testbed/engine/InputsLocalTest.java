package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.ACME;
import static io.hcp.testbed.engine.Samples.elsewhere;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.testbed.fake.FakeWorld;
import org.junit.jupiter.api.Test;

/** The local backend also validates a new tenant with its defaults. */
class InputsLocalTest {
    private final FakeWorld world = new FakeWorld();

    /** Related to input 2a. */
    @Test
    void plan_dnsAddressInTheDefaultRange_isAccepted() {
        elsewhere(
                world,
                hcp -> assertThat(hcp.plan(ACME.withNetworkProfile(n -> n.dnsServiceIps("10.96.0.53")))
                                .obstacles())
                        .isEmpty());
    }

    /** Input 2c. */
    @Test
    void plan_conflictWithADefault_saysThatItIsADefault() {
        elsewhere(
                world,
                hcp -> assertThatThrownBy(() -> hcp.plan(ACME.withNetworkProfile(n -> n.podCidrs("10.0.0.0/8"))))
                        .hasMessageContaining("[10.96.0.0/12] is its default"));
    }
}
