package io.hcp.core.internal.cluster.endpoint;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.GatewayReference;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.render.Route;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the TLSRoutes of a tenant that is routed by name, and waits until its names lead to it. */
public record RouteSteps(
        ClusterObjects objects,
        Time time,
        ObjectCache cache,
        TenantRenderer renderer,
        ClusterJournal journal,
        RoutedNames names) {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The time that a proxy may take to follow a change before the status reports it. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(10);

    /** Deletes the routes of a tenant that no longer has a Gateway. Its Service must still have the annotation. */
    void removeIfLeft(StepContext context) {
        boolean hadGateway = cache.get(Kind.SERVICE, context.spec().name())
                .flatMap(service -> service.annotation(Route.GATEWAY))
                .isPresent();
        if (hadGateway && context.spec().networkProfile().gateway().isEmpty()) {
            OptionalRequest.run(() -> cache.deleteAll(context.lease(), Kind.TLS_ROUTE, Map.of()));
        }
    }

    void apply(StepContext context) {
        List<ClusterObject> desired = desired(context.spec());
        desired.forEach(context::apply);
        Set<String> ids = desired.stream().map(ClusterObject::id).collect(Collectors.toSet());
        cache.all(Kind.TLS_ROUTE).stream()
                .filter(route -> !ids.contains(route.id()))
                .forEach(route -> cache.delete(context.lease(), route));
    }

    private List<ClusterObject> desired(TenantControlPlane spec) {
        return Route.objects(renderer.owned().metadata(), spec);
    }

    /** Returns why the routes have to be applied. Sends no request. */
    Optional<String> reasonToApply(ClusterPlanBuilder plan) {
        List<ClusterObject> desired = desired(plan.spec());
        long live = plan.observed().live().values().stream()
                .filter(object -> object.kind().equals(Kind.TLS_ROUTE))
                .count();
        return desired.stream()
                .flatMap(
                        route -> plan.observed().reasonToApply(route).map(reason -> route.id() + " " + reason).stream())
                .findFirst()
                .or(() -> Optional.of("a TLSRoute is no longer needed").filter(any -> live > desired.size()));
    }

    ClusterStep await() {
        return ClusterStep.of(StepIds.AWAIT_ROUTES, Duration.ofSeconds(2), context -> {
            long reportFrom = time.nanoTime() + REPORT_AFTER.toNanos();
            List<Finding> left = Poller.every(time, POLL).atMost(LIMIT).untilEmpty(() -> {
                Optional<Finding> found = refusal(context.spec()).or(() -> names.problem(context.spec()));
                journal.waitingFor(
                        found.filter(any -> time.left(reportFrom).isZero()).map(Finding::asOutage));
                return found.stream().toList();
            });
            if (!left.isEmpty()) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        left.get(0).problem() + ", after " + LIMIT,
                        left.get(0).remedy());
            }
            return "each name presents a certificate of the tenant";
        });
    }

    private Optional<Finding> refusal(TenantControlPlane spec) {
        return spec.networkProfile()
                .gateway()
                .flatMap(gateway -> objects
                        .list(Kind.TLS_ROUTE, renderer.owned().names().labels())
                        .stream()
                        .flatMap(route -> refusal(route, gateway).stream())
                        .findFirst());
    }

    private static Optional<Finding> refusal(ClusterObject route, GatewayReference gateway) {
        List<ClusterObject> conditions = route.parts("status", "parents").stream()
                .filter(parent -> parent.text("parentRef", "name").equals(Optional.of(gateway.name())))
                .flatMap(parent -> parent.parts("conditions").stream())
                .filter(condition -> condition.number("observedGeneration") >= route.generation())
                .toList();
        return Stream.of("Accepted", "ResolvedRefs")
                .flatMap(type -> whyNot(type, conditions).stream())
                .findFirst()
                .map(
                        why -> new Finding(
                                "RouteNotAccepted",
                                "Gateway %s has not accepted %s: %s".formatted(gateway.name(), route.id(), why),
                                "check that the Gateway exists, and has a TLS listener in mode Passthrough that allows the tenant's names and namespace"));
    }

    private static Optional<String> whyNot(String type, List<ClusterObject> conditions) {
        List<ClusterObject> ofType = conditions.stream()
                .filter(condition -> condition.text("type").equals(Optional.of(type)))
                .toList();
        return ofType.stream().anyMatch(condition -> condition.text("status").equals(Optional.of("True")))
                ? Optional.empty()
                : Optional.of(ofType.stream()
                        .map(condition -> (condition.text("reason").orElse("") + " "
                                        + condition.text("message").orElse(""))
                                .strip())
                        .findFirst()
                        .orElse("no controller has written condition " + type));
    }
}
