package io.hcp.testbed.platform;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.TenantControlPlane;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls of the client and the library for hibernated tenants, while an operator runs. */
class HibernatedTenantsTest extends OnFakeCluster {
    private TenantHandle asleep(TenantControlPlane spec) {
        TenantHandle tenant = client.create(spec);
        tenant.awaitReady(LIMIT);
        tenant.update(stored -> stored.withLifecycle(l -> l.hibernated(true)));
        cluster.settle();
        assertThat(tenant.summary().hibernated()).isTrue();
        return tenant;
    }

    @Test
    @Tag("remedy")
    void awaitReady_whileAsleep_failsUntilTheSpecWakesTheTenant() {
        TenantHandle acme = asleep(ACME);
        assertFails(ErrorKind.BLOCKED, "is hibernated", () -> acme.awaitReady(LIMIT));

        acme.update(spec -> spec.withLifecycle(l -> l.hibernated(false)));

        assertThat(acme.awaitReady(LIMIT).ready()).isTrue();
    }

    @Test
    void awaitReady_afterAChangeWhileAsleep_waitsForTheBriefWake() {
        TenantHandle acme = asleep(ACME);

        acme.update(spec -> spec.withControlPlane(c -> c.replicas(3)));

        assertThat(acme.awaitReady(LIMIT).readyReplicas()).isEqualTo(3);
    }

    @Test
    void credentials_whileAsleep_failAtOnce() {
        TenantHandle acme = asleep(ACME);

        assertFails(ErrorKind.BLOCKED, "is hibernated", () -> acme.joinToken(Duration.ofHours(1)));
        assertFails(ErrorKind.BLOCKED, "is hibernated", () -> acme.kubeconfig("view", Duration.ofHours(1)));
    }

    @Test
    void revoke_whileAsleep_wakesTheTenant() {
        TenantHandle acme = client.create(ACME);
        acme.awaitReady(LIMIT);
        String id = acme.kubeconfig("view", Duration.ofHours(8)).id();
        acme.update(spec -> spec.withLifecycle(l -> l.hibernated(true)));
        cluster.settle();

        acme.revoke(id);

        assertThat(acme.credentials()).isEmpty();
    }

    @Test
    void revokeJoinToken_whileTheOperatorRuns_wakesTheTenantBriefly() {
        TenantHandle acme = asleep(ACME);

        hcp.get("acme").orElseThrow().revokeJoinToken("abcdef");

        cluster.settle();
        assertThat(acme.summary().ready()).isTrue();
        cluster.advance(Duration.ofMinutes(15));
        assertThat(acme.summary().hibernated()).isTrue();
    }

    @Test
    void drain_hibernatedTenant_keepsItAwakeUntilTheConfirmation() {
        tenants.addSharedEtcd("shared");
        TenantHandle acme = asleep(ACME.withDataStore(d -> d.name("shared")));

        assertThat(hcp.sharedDataStores().drain("shared", DEDICATED_ETCD)).containsExactly("acme");
        cluster.advance(Duration.ofMinutes(30));
        assertThat(acme.summary().ready()).isTrue();

        assertThat(hcp.sharedDataStores().confirmDrain("shared")).containsExactly("acme");
        hcp.sharedDataStores().delete("shared");
        cluster.advance(Duration.ofMinutes(15));
        assertThat(acme.summary().hibernated()).isTrue();
    }
}
