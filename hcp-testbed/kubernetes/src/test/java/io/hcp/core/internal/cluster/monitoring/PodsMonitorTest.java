package io.hcp.core.internal.cluster.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.ReconcileCounts;
import io.hcp.api.monitoring.TenantState;
import io.hcp.api.monitoring.TenantState.PodCount;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.maintain.Maintainer;
import io.hcp.testbed.cluster.RequestedPods;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodsMonitorTest extends RequestedPods {
    private FleetMonitor follow() {
        return instances.element().hcp.monitoring().follow();
    }

    private static TenantState only(FleetMonitor monitor) {
        assertThat(monitor.state().tenants()).hasSize(1);
        return monitor.state().tenants().get(0);
    }

    private void schedule() {
        world.applyAsOther(ClusterObject.named(Kind.SNAPSHOT_SCHEDULE, "tenants", "often")
                .with(Map.of("recipient", KEY.recipient(), "interval", "10m", "keep", 2), "spec"));
    }

    @Test
    void state_podsOfAPausedTenantAreLost_showsItWithoutARequest() {
        begin(description("acme").with(3, "spec", "dataStore", "etcd", "members"));
        try (FleetMonitor monitor = follow()) {
            rest(Duration.ofMinutes(1));
            assertThat(only(monitor))
                    .returns(true, TenantState::ready)
                    .returns(Optional.of(new PodCount(3, 3)), TenantState::etcdMembers);

            world.applyAsOther(object("TenantControlPlane acme")
                    .orElseThrow()
                    .withAnnotation("hcp.io/paused-until", "2099-01-01T00:00:00Z"));
            world.pods().refuse(pod -> true, "exceeded quota");
            world.objects().values().stream()
                    .filter(pod -> pod.kind().equals(Kind.POD)
                            && (new PodView(pod).isReplica() || pod.name().equals("acme-etcd-2")))
                    .toList()
                    .forEach(pod -> world.destroy(pod.id()));
            rest(Duration.ofMinutes(1));
            int requests = instances.element().cluster.requests().size();

            assertThat(only(monitor))
                    .returns(false, TenantState::ready)
                    .returns(new PodCount(2, 0), TenantState::replicas)
                    .returns(Optional.of(new PodCount(3, 2)), TenantState::etcdMembers);
            assertThat(instances.element().cluster.requests()).hasSize(requests);
        }
    }

    @Test
    void state_storageIsFull_hasAnOverdueSnapshot() {
        full = true;
        begin();
        try (FleetMonitor monitor = follow()) {
            rest(Duration.ofMinutes(1));
            assertThat(only(monitor).snapshotOverdue()).isEmpty();

            schedule();
            rest(Duration.ofMinutes(14));
            assertThat(only(monitor).snapshotOverdue()).contains(false);
            rest(Duration.ofMinutes(2));

            assertThat(only(monitor).snapshotOverdue()).contains(true);
            assertThat(only(monitor).lastSnapshot()).isEmpty();
        }
    }

    @Test
    void state_laterTenantWithTheSameName_doesNotInheritTheSnapshot() {
        begin();
        try (FleetMonitor monitor = follow()) {
            askForSnapshot("one");
            rest(Duration.ofMinutes(1));
            assertThat(only(monitor).lastSnapshot())
                    .map(Instant::toString)
                    .contains(status("TenantSnapshot one", "takenAt"));

            world.destroy("TenantControlPlane acme");
            awaitDeletion();
            assertThat(monitor.state().tenants()).isEmpty();
            world.applyAsOther(description("acme"));
            rest(Duration.ofMinutes(1));

            assertThat(only(monitor))
                    .returns(true, TenantState::ready)
                    .returns(Optional.empty(), TenantState::lastSnapshot);
        }
    }

    @Test
    void counts_oneTenantIsInvalid_hasErrorsAndAnEmptyQueue() {
        begin();
        Maintainer maintainer = instances.element().maintainer;
        assertThat(maintainer.counts().total()).isPositive();
        assertThat(maintainer.counts().errors()).isZero();

        world.applyAsOther(description("globe").with("1.73.0", "spec", "kubernetes", "version"));
        instances.element().cluster.fail("get TenantControlPlane", 5);
        rest(Duration.ofMinutes(1));

        assertThat(maintainer.counts().errors()).isPositive();
        assertThat(maintainer.counts()).returns(0, ReconcileCounts::queued).returns(0, ReconcileCounts::running);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "../secrets/acme-ca", "acme-etcd-0"})
    void scrape_noSuchPodOrComponent_isNotFound(String pod) {
        begin();

        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> instances.element().hcp.monitoring().scrape(pod, Component.KUBE_APISERVER))
                .returns(ErrorKind.NOT_FOUND, HcpException::kind);
    }
}
