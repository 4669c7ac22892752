package io.hcp.core.internal.cluster.controller;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlaneStatus.ComponentStatus;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.spi.TenantHealth;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.adoption.OpenAdoption;
import io.hcp.core.internal.cluster.endpoint.RoutedNames;
import io.hcp.core.internal.cluster.endpoint.ServiceState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.HibernationCondition;
import io.hcp.core.internal.cluster.status.IssuersCondition;
import io.hcp.core.internal.cluster.status.MetricsServerCondition;
import io.hcp.core.internal.cluster.status.RedundancyCondition;
import io.hcp.core.internal.cluster.view.ContainerStatusView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.engine.SpecValidCondition;
import io.hcp.core.internal.maintain.TenantSharding;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.time.Time;
import io.hcp.konnectivity.TunnelCondition;
import io.hcp.konnectivity.TunnelState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the pods and the status of a tenant, and returns its health. */
public record TenantHealthCheck(
        UnderCluster cluster,
        Time time,
        TenantResourceClient resource,
        TenantWorkloads workloads,
        ApiServers apiServers,
        RoutedNames routed) {
    public TenantHealth check() {
        TenantResource tenant = resource.require();
        List<PodView> pods =
                workloads.pods().stream().filter(pod -> !pod.isTerminated()).toList();
        Map<Component, ComponentStatus> components = new EnumMap<>(Component.class);
        for (Component component : Component.values()) {
            if (isPart(component, tenant.spec(), pods)) {
                components.put(component, status(component, pods));
            }
        }
        List<String> notReady = new ArrayList<>(apiServers.notReady(tenant.spec(), pods));
        cluster.objects()
                .get(Kind.SERVICE, workloads.names().controlPlane())
                .flatMap(service -> new ServiceState(service)
                        .lost(tenant.spec().networkProfile(), tenant.record().renderRevision()))
                .ifPresent(place -> notReady.add(place + " of its Service"));
        if (notReady.isEmpty()) {
            routed.problem(tenant.spec()).ifPresent(problem -> notReady.add("its route: " + problem.problem()));
        }
        List<String> threats = workloads.claims().stream()
                .filter(ClusterObject::isDeleting)
                .map(claim -> "PersistentVolumeClaim " + claim.name()
                        + " is being deleted and will be removed when its pod ends")
                .toList();
        return new TenantHealth(
                notReady, threats, tenant.object().isDeleting(), true, conditions(tenant, pods), components);
    }

    private List<Condition> conditions(TenantResource tenant, List<PodView> pods) {
        StatusView status = new StatusView(tenant.object());
        return Stream.of(
                        Optional.of(maintained(tenant.object())),
                        Optional.of(pods)
                                .filter(all -> tenant.spec().addons().konnectivity() && !resource.isAsleep())
                                .map(this::tunnel),
                        SpecValidCondition.of(tenant.spec(), ClusterRules.ALL)
                                .filter(any -> !AcceptedSpecs.isRefused(tenant.object())),
                        status.condition(Condition.WITHIN_QUOTA),
                        status.condition(Condition.DATASTORE_HAS_SPACE),
                        status.condition(Condition.DATASTORE_MEMBERS_READY),
                        MetricsServerCondition.of(tenant.object()),
                        IssuersCondition.of(tenant.object()),
                        OpenAdoption.condition(tenant),
                        HibernationCondition.of(tenant.object(), time.instant()),
                        status.condition(Condition.MANIFESTS_APPLIED),
                        status.condition(Condition.KEYS_ROTATED),
                        status.condition(Condition.DATA_MOVED),
                        status.condition(Condition.SECRETS_ISOLATED),
                        status.condition(Condition.STORED_OBJECTS_ENCRYPTED),
                        status.condition(Condition.API_REACHABLE),
                        status.condition(Condition.KMS_AVAILABLE),
                        status.condition(Condition.RIGHT_SIZED),
                        RedundancyCondition.of(tenant.object(), () -> pods).filter(any -> !resource.isAsleep()))
                .flatMap(Optional::stream)
                .toList();
    }

    private Condition tunnel(List<PodView> pods) {
        SortedMap<String, OptionalInt> agents = new TreeMap<>();
        Optional<String> refusal = Optional.empty();
        for (PodView pod : pods) {
            if (pod.isReplica() && !pod.isDeleting()) {
                agents.put(
                        pod.name(),
                        cluster.pods().tunnel(pod.name()).stream()
                                .mapToInt(TunnelState::agents)
                                .findFirst());
                refusal = refusal.or(() -> cluster.pods().refusal(pod.name()));
            }
        }
        return TunnelCondition.of(agents, refusal);
    }

    private static boolean isPart(Component component, TenantControlPlane spec, List<PodView> pods) {
        return switch (component) {
            case ETCD -> PodTopology.members(spec) > 0;
            case KINE, KONNECTIVITY_SERVER -> pods.stream().anyMatch(pod -> pod.runs(component));
            default -> true;
        };
    }
    /**
     * Returns the status of a component. The component is healthy if its container is ready in every pod that runs it.
     */
    private static ComponentStatus status(Component component, List<PodView> pods) {
        List<ContainerStatusView> containers = pods.stream()
                .flatMap(pod -> pod.containerStatuses().stream())
                .filter(container -> container.name().equals(component.binaryName()))
                .toList();
        return new ComponentStatus(
                OptionalLong.empty(),
                !containers.isEmpty() && containers.stream().allMatch(ContainerStatusView::isReady),
                containers.stream().mapToInt(ContainerStatusView::restarts).sum());
    }
    /**
     * Computes the condition that shows whether any process reconciles this tenant. The condition is not stored in the
     * status, because a stored value would stay true after the last controller has stopped.
     */
    private Condition maintained(ClusterObject tenant) {
        Map<String, String> instances;
        try {
            Optional<Instant> paused = MaintenancePause.until(
                    MaintenancePause.of(tenant), MaintenancePause.ofAll(cluster), time.instant());
            if (paused.isPresent()) {
                return new Condition(
                        Condition.MAINTAINED,
                        Condition.Status.FALSE,
                        "Paused",
                        "reconciliation is paused until %s by annotation %s on the tenant or its namespace"
                                .formatted(paused.get(), MaintenancePause.ANNOTATION));
            }
            instances = cluster.instances();
        } catch (HcpException e) {
            return new Condition(
                    Condition.MAINTAINED, Condition.Status.UNKNOWN, "CannotBeTold", String.valueOf(e.getMessage()));
        }
        return TenantSharding.owner(instances.keySet(), tenant.name())
                .map(owner -> new Condition(
                        Condition.MAINTAINED,
                        Condition.Status.TRUE,
                        "LookedAfter",
                        "reconciled by " + instances.get(owner) + MaintenancePause.remark(tenant)))
                .orElseGet(() -> new Condition(
                        Condition.MAINTAINED,
                        Condition.Status.FALSE,
                        "NobodyLooksAfterIt",
                        "no process reconciles the tenants in " + cluster.name()
                                + ": call maintain(), or install the operator"));
    }
}
