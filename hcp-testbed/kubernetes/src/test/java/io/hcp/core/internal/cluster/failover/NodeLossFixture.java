package io.hcp.core.internal.cluster.failover;

import io.hcp.api.Condition;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Base class for tests with three nodes that can be lost. */
abstract class NodeLossFixture extends MaintainedPods {

    static final TenantControlPlane REDUNDANT = ACME.withHighAvailability(true);

    final Instance operator = new Instance();

    NodeLossFixture() {
        Stream.of("a", "b", "c").forEach(world.machines()::start);
    }

    static Predicate<ClusterObject> on(String node) {
        return pod -> new PodView(pod).node().equals(Optional.of(node));
    }

    /** Creates the tenants, and lets the operator reach each node. */
    void run(TenantControlPlane... tenants) {
        Stream.of(tenants).forEach(tenant -> operator.hcp.apply(tenant).awaitReady(LIMIT));
        var _ = operator.start();
        pass(Duration.ofSeconds(20));
    }

    void pause(String tenant) {
        String until = world.time().instant().plusSeconds(600).toString();
        world.applyAsOther(
                ClusterObject.named(Kind.TENANT, "tenants", tenant).withAnnotation("hcp.io/paused-until", until));
    }

    Stream<PodView> pods(String tenant) {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD))
                .map(PodView::new)
                .filter(pod -> pod.tenant().equals(tenant));
    }

    /** Returns the node of each replica that gets the tenant's connections. */
    List<String> serving(String tenant) {
        return pods(tenant)
                .filter(pod -> pod.isReplica() && pod.isReady())
                .flatMap(pod -> pod.node().stream())
                .sorted()
                .toList();
    }

    String redundancy() {
        return new StatusView(object("TenantControlPlane acme").orElseThrow())
                .condition(Condition.HIGHLY_AVAILABLE)
                .map(Condition::reason)
                .orElse("");
    }
}
