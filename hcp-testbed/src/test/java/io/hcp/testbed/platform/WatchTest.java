package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantWatch;
import io.hcp.api.client.TenantHandle;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.fake.InMemoryControlPlanes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class WatchTest extends BothBackends {
    private final List<TenantEvent> events = new CopyOnWriteArrayList<>();

    /** Returns the type of each event so far that added or deleted a tenant, with the tenant's name. */
    private List<String> arrivalsAndDepartures() {
        return events.stream()
                .filter(event -> event.type() != TenantEvent.Type.MODIFIED)
                .map(event -> event.type() + " " + event.tenant().name())
                .toList();
    }

    private TenantSummary latest() {
        cluster.settle();
        return events.getLast().tenant();
    }

    @Test
    void watch_tenantOfAnotherProcess_seesItCreatedBrokenAndDeleted() {
        var _ = hcp.watch("", events::add);

        TenantHandle acme = client.create(ACME);
        assertThat(latest())
                .returns(TenantSummary.Phase.READY, TenantSummary::phase)
                .returns(Optional.of(ACME.kubernetesVersion()), TenantSummary::version)
                .returns(2, TenantSummary::readyReplicas)
                .returns(Optional.of(hcp.get("acme").orElseThrow().endpoint()), TenantSummary::endpoint)
                .isEqualTo(acme.summary());
        tenants.breakPods("acme");
        assertThat(latest().ready()).isFalse();
        tenants.repairPods("acme");
        cluster.advance(Duration.ofMinutes(10));
        assertThat(latest().ready()).isTrue();
        acme.delete();
        cluster.settle();

        assertThat(arrivalsAndDepartures()).containsExactly("ADDED acme", "DELETED acme");
    }

    @Test
    void summary_refusedSpecAndNoReadyReplica_isNotReady() {
        TenantHandle acme = client.create(ACME);
        acme.awaitReady(LIMIT);
        acme.update(spec -> spec.withNetworkProfile(network -> network.addNamedCertificate("missing")));
        cluster.settle();
        assertThat(acme.summary().ready()).isTrue();

        tenants.breakPods("acme");
        cluster.advance(Duration.ofMinutes(10));

        assertThat(acme.summary().ready()).isFalse();
        assertThat(acme.summary().condition(Condition.READY))
                .map(Condition::status)
                .contains(Condition.Status.FALSE);
    }

    @Test
    void watch_withASelector_followsLabelsInAllNamespaces() {
        TenantHandle acme = client.create(ACME.withLabel("tier", "gold"));
        TenantHandle globex = client.create(tenant("globex").withNamespace("other"));
        TenantWatch watch = client.watch("tier=gold", events::add);
        cluster.settle();
        globex.update(spec -> spec.withLabel("tier", "gold"));
        cluster.settle();
        acme.update(spec -> spec.withLabels(Map.of()));
        cluster.settle();
        watch.close();
        globex.delete();
        cluster.settle();

        assertThat(arrivalsAndDepartures()).containsExactly("ADDED acme", "ADDED globex", "DELETED acme");
    }

    @Test
    void listener_thatThrowsAndCallsTheLibrary_getsLaterEvents() {
        List<String> kubeconfigs = new CopyOnWriteArrayList<>();
        var _ = client.watch("", event -> {
            if (event.type() == TenantEvent.Type.ADDED) {
                throw new IllegalStateException("a bug in the listener");
            }
            if (event.tenant().ready() && kubeconfigs.isEmpty()) {
                kubeconfigs.add(client.get("acme")
                        .orElseThrow()
                        .kubeconfig("view", Duration.ofHours(1))
                        .value());
            }
        });

        client.create(ACME);
        cluster.settle();

        assertThat(kubeconfigs).hasSize(1);
    }

    @Test
    void watch_afterClose_isRefused() {
        client.close();
        assertThatThrownBy(() -> client.watch("", events::add)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void watch_onTheLocalBackend_seesTheTenantOfAnotherProcess() throws InterruptedException {
        BlockingQueue<TenantEvent> queue = new LinkedBlockingQueue<>();
        HostedControlPlanes owner = on(On.LOCAL);
        owner.create(ACME).awaitReady(LIMIT);
        try (HostedControlPlanes reader = InMemoryControlPlanes.open(machine)) {
            var _ = reader.watch("", queue::add);
            assertThat(queue.take().tenant())
                    .returns(true, TenantSummary::ready)
                    .returns(TenantSummary.Phase.READY, TenantSummary::phase)
                    .returns(Optional.of(ACME.kubernetesVersion()), TenantSummary::version);

            owner.delete("acme").await(LIMIT);
            machine.time().advance(Duration.ofSeconds(5));

            TenantEvent event = queue.take();
            while (event.type() == TenantEvent.Type.MODIFIED) {
                event = queue.take();
            }
            assertThat(event.type()).isEqualTo(TenantEvent.Type.DELETED);
        }
    }
}
