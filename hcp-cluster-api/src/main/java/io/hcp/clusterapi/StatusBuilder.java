package io.hcp.clusterapi;

import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the status of an HcpControlPlane from its stored status. What a reconcile does not observe keeps its value. No I/O.
 * Not thread-safe.
 */
final class StatusBuilder {
    private static final String AVAILABLE = "Available";
    private static final String RECONCILED = "Reconciled";

    private final ControlPlaneView controlPlane;
    private final Instant now;
    private final Map<String, Map<String, Object>> conditions = new TreeMap<>();
    private final Map<String, Fields> stored = new HashMap<>();
    private Fields status;
    private boolean hasTenant;

    StatusBuilder(ControlPlaneView controlPlane, Instant now) {
        this.controlPlane = controlPlane;
        this.now = now.truncatedTo(ChronoUnit.SECONDS);
        this.status = controlPlane.fields().object("status");
        status.objects("conditions")
                .forEach(condition -> stored.put(condition.text("type").orElse(""), condition));
        stored.forEach((type, condition) -> conditions.put(type, condition.values()));
    }

    void set(StatusCondition condition) {
        String since = Optional.ofNullable(stored.get(condition.type()))
                .filter(before -> before.text("status").equals(Optional.of(condition.status())))
                .flatMap(before -> before.text("lastTransitionTime"))
                .orElse(now.toString());
        conditions.put(
                condition.type(),
                Map.of(
                        "type",
                        condition.type(),
                        "status",
                        condition.status(),
                        "reason",
                        condition.reason(),
                        "message",
                        condition.message(),
                        "lastTransitionTime",
                        since,
                        "observedGeneration",
                        generation()));
    }

    /** Copies the state of the tenant. */
    void observe(TenantView tenant) {
        hasTenant = true;
        int replicas = tenant.replicas("replicas");
        int desired = controlPlane.fields().number("spec.replicas").orElse(replicas);
        int upToDate = tenant.isObserved() ? tenant.replicas("updatedReplicas") : 0;
        // Cluster API creates Machines of a version as soon as it is reported, so this is the version that all replicas
        // serve.
        Optional<String> version = tenant.fields().text("status.version").map("v"::concat);
        status = status.with("tenant", Cache.metaNamespaceKeyFunc(tenant.resource()))
                .with("replicas", replicas)
                .with("readyReplicas", tenant.replicas("readyReplicas"))
                .with("availableReplicas", tenant.replicas("readyReplicas"))
                .with("upToDateReplicas", upToDate)
                .withIfPresent("selector", tenant.fields().text("status.selector"))
                .withIfPresent(
                        "versions", version.map(served -> List.of(Map.of("version", served, "replicas", replicas))));
        StatusCondition waiting = new StatusCondition(
                RECONCILED, "False", "WaitingForOperator", "the operator has not reconciled " + tenant + " yet");
        set(tenant.condition("Ready").orElse(waiting).as(AVAILABLE));
        set(tenant.condition(RECONCILED).filter(any -> tenant.isObserved()).orElse(waiting));
        set(StatusCondition.of("ScalingUp", replicas < desired));
        set(StatusCondition.of("ScalingDown", replicas > desired && upToDate == replicas));
        set(StatusCondition.of(
                "RollingOut",
                version.isPresent()
                        && (upToDate < replicas
                                || !version.equals(controlPlane.fields().text("spec.version")))));
    }

    /** Reports why the reconcile has stopped. If it has not seen the tenant, the tenant's availability is unknown. */
    void fail(String reason, String message) {
        set(new StatusCondition(RECONCILED, "False", reason, message));
        if (!hasTenant) {
            set(new StatusCondition(AVAILABLE, controlPlane.hadTenant() ? "Unknown" : "False", reason, message));
        }
    }

    boolean hasTenant() {
        return hasTenant;
    }

    /** Lets Cluster API copy the endpoint and create Machines. It is never undone. */
    void initialized() {
        status = status.with("initialization.controlPlaneInitialized", true);
    }

    Map<String, Object> fields() {
        return status.with("externalManagedControlPlane", true)
                .with("observedGeneration", generation())
                .with("conditions", List.copyOf(conditions.values()))
                .values();
    }

    /** Returns an int, because that is what a stored number is parsed as, and the two are compared. */
    private int generation() {
        return Math.toIntExact(controlPlane.metadata().getGeneration());
    }
}
