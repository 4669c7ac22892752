package io.hcp.core.internal.cluster.hibernation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No process reconciles the tenant in the background. */
class PodsHibernatedTokenTest extends MaintainedPods {
    private final HostedControlPlanes hcp = new Instance().hcp;
    private final ControlPlane acme = hcp.apply(tenant("acme")).awaitReady(LIMIT);
    private final String id = acme.joinToken(Duration.ofDays(1)).id();
    private final String secret = "/api/v1/namespaces/kube-system/secrets/bootstrap-token-" + id;

    @BeforeEach
    void hibernate() {
        assertThat(world.inside().read("acme", secret)).isPresent();
        hcp.hibernate("acme").operation().orElseThrow().await(LIMIT);
    }

    @Test
    void revokeJoinToken_whileAsleep_wakesTheTenantAndKeepsItsSpec() {
        acme.revokeJoinToken(id);

        assertThat(acme.status().ready()).isTrue();
        assertThat(world.inside().read("acme", secret)).isEmpty();
        assertThat(hcp.get("acme").orElseThrow().spec().lifecycle().hibernated())
                .contains(true);
    }

    @Test
    void revokeJoinToken_malformedId_doesNotWakeTheTenant() {
        assertThatThrownBy(() -> acme.revokeJoinToken("x")).isInstanceOf(InvalidSpecException.class);

        assertThat(hcp.plan("acme").steps()).isEmpty();
        assertThat(acme.status().hibernated()).isTrue();
    }

    @Test
    void revokeJoinToken_afterAFailedWake_wakesTheTenant() {
        world.breakPods(pod -> true);
        assertThatThrownBy(() -> acme.revokeJoinToken(id)).isInstanceOf(HcpException.class);
        world.breakPods(pod -> false);
        world.destroy("Deployment acme");

        acme.revokeJoinToken(id);

        assertThat(world.inside().read("acme", secret)).isEmpty();
    }

    @Test
    void revokeJoinToken_whileBrieflyAwake_startsNoOperation() {
        acme.revokeJoinToken("abcdef");
        var wake = acme.lastOperation();

        acme.revokeJoinToken(id);

        assertThat(world.inside().read("acme", secret)).isEmpty();
        assertThat(acme.lastOperation()).isEqualTo(wake);
    }
}
