package io.hcp.e2e.cost;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.testbed.bench.Ratio;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** A small tenant with a fixed load balancer address, whose starts are timed. */
record TimedTenant(KubernetesClient client, String name, String address) {
    static final String NAMESPACE = "tenants";
    static final Duration LIMIT = Duration.ofMinutes(5);
    static final String ANSWERED = "client: got /readyz through the load balancer";
    static final String RETURNED = "library: awaitReady returned, pods can be created";

    TenantControlPlane spec() {
        return TenantPods.small(name, ExposureType.LOAD_BALANCER)
                .withNetworkProfile(network -> network.address(address));
    }

    ReadyzClient readyzClient() {
        return new ReadyzClient(StoredManifests.awaitAuthority(client, NAMESPACE, name));
    }

    /** Starts the tenant, and returns the seconds until each event. */
    Map<String, Double> time(Supplier<ControlPlane> start) {
        try (CreationTimeline timeline = new CreationTimeline(client, NAMESPACE, name)) {
            Instant begun = Instant.now();
            ControlPlane tenant = start.get();
            readyzClient().awaitReady("https://" + address + ":6443");
            timeline.mark(ANSWERED);
            tenant.awaitReady(LIMIT);
            timeline.mark(RETURNED);
            return timeline.since(begun);
        }
    }

    static double at(Map<String, Double> timeline, String event) {
        return Objects.requireNonNull(timeline.get(event), event);
    }

    static List<Double> secondsUntil(String event, List<Map<String, Double>> timelines) {
        return timelines.stream().map(run -> at(run, event)).toList();
    }

    /** Returns the runs of the baseline with the lower median. */
    static List<Double> faster(List<Double> one, List<Double> other) {
        return Ratio.median(one) < Ratio.median(other) ? one : other;
    }
}
