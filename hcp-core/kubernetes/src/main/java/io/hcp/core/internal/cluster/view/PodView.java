package io.hcp.core.internal.cluster.view;

import io.hcp.api.model.Component;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A typed view of a pod, or of the pod template of a workload. */
public record PodView(ClusterObject object) {
    public String name() {
        return object.name();
    }

    public String uid() {
        return object.uid().orElse("");
    }

    public Instant createdAt() {
        return object.instant("metadata", "creationTimestamp").orElse(Instant.EPOCH);
    }

    public boolean isDeleting() {
        return object.isDeleting();
    }

    public boolean isReady() {
        return !isDeleting() && object.conditionMessage("Ready", "True").isPresent();
    }
    /**
     * Returns whether the pod has terminated permanently, for example after an eviction. The Pod object remains until
     * it is garbage collected.
     */
    public boolean isTerminated() {
        return hasFailed() || phase().equals("Succeeded");
    }

    public boolean hasFailed() {
        return phase().equals("Failed");
    }
    /** Whether the pod is neither being deleted nor terminated. */
    public boolean isActive() {
        return !isDeleting() && !isTerminated();
    }

    private String phase() {
        return object.text("status", "phase").orElse("");
    }
    /** Whether the pod runs an API server. */
    public boolean isReplica() {
        return isOf(ObjectMetadata.CONTROL_PLANE);
    }
    /** Whether the pod is a member of etcd. */
    public boolean isMember() {
        return isOf(ObjectMetadata.ETCD);
    }

    private boolean isOf(String component) {
        return object.label(ObjectMetadata.COMPONENT_LABEL)
                .filter(component::equals)
                .isPresent();
    }

    public String tenant() {
        return object.label(ObjectMetadata.TENANT_LABEL).orElse("");
    }

    public Optional<String> node() {
        return object.text("spec", "nodeName");
    }
    /** Returns {@code status.podIP}. */
    public Optional<String> address() {
        return object.text("status", "podIP");
    }

    /** Returns a copy of the pod whose condition {@code Ready} is false. */
    public ClusterObject markedUnready(String reason, String message, Instant now) {
        Map<String, Object> unready = Map.of(
                "type",
                "Ready",
                "status",
                "False",
                "reason",
                reason,
                "message",
                message,
                "lastTransitionTime",
                now.truncatedTo(ChronoUnit.SECONDS).toString());
        return object.with(
                object.objects("status", "conditions").stream()
                        .map(condition -> "Ready".equals(condition.get("type")) ? unready : condition)
                        .toList(),
                "status",
                "conditions");
    }

    /** Returns the scheduler's message if the pod fits on no node. */
    public Optional<String> whyUnschedulable() {
        return object.conditionMessage("PodScheduled", "False");
    }

    public List<ContainerView> containers() {
        return containers("containers").toList();
    }

    public List<ContainerView> initContainers() {
        return containers("initContainers").toList();
    }
    /** Returns the containers and the sidecars. */
    public List<ContainerView> longRunningContainers() {
        return Stream.concat(
                        containers("containers"), containers("initContainers").filter(ContainerView::isSidecar))
                .toList();
    }

    public boolean runs(Component component) {
        return runs(component.binaryName());
    }

    public boolean runs(String containerName) {
        return longRunningContainers().stream()
                .anyMatch(container -> container.name().equals(containerName));
    }

    public Set<String> images() {
        return Stream.concat(containers("initContainers"), containers("containers"))
                .map(ContainerView::image)
                .collect(Collectors.toSet());
    }

    private Stream<ContainerView> containers(String field) {
        return object.parts("spec", field).stream().map(ContainerView::new);
    }
    /** Returns the statuses of the containers and of the init containers. */
    public List<ContainerStatusView> containerStatuses() {
        return Stream.of("containerStatuses", "initContainerStatuses")
                .flatMap(field -> object.parts("status", field).stream())
                .map(ContainerStatusView::new)
                .toList();
    }
    /** Whether a text, such as a flag, occurs anywhere in the spec. */
    public boolean mentions(String text) {
        return object.object("spec").toString().contains(text);
    }
    /** Returns the names of the Secrets that the pod mounts, for the volumes whose names match the predicate. */
    public List<String> mountedSecrets(Predicate<String> volumeName) {
        return object.parts("spec", "volumes").stream()
                .filter(volume -> volumeName.test(volume.text("name").orElse("")))
                .map(volume -> volume.text("secret", "secretName").orElse(""))
                .toList();
    }
    /** Returns the names of the Secrets in projected volumes. */
    public List<String> projectedSecrets() {
        return object.parts("spec", "volumes").stream()
                .flatMap(volume -> volume.parts("projected", "sources").stream())
                .flatMap(source -> source.text("secret", "name").stream())
                .toList();
    }

    /** Returns the names of all Secrets that volumes and environment variables refer to. */
    public Set<String> secrets() {
        return secrets(object.object("spec")).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> secrets(@Nullable Object tree) {
        if (tree instanceof Map<?, ?> fields) {
            Stream<String> named = Stream.concat(
                    Stream.of(Models.text(fields, "secretName")),
                    Stream.of("secret", "secretRef", "secretKeyRef").map(key -> Models.text(fields, key, "name")));
            return Stream.concat(
                    named.filter(name -> !name.isEmpty()),
                    fields.values().stream().flatMap(PodView::secrets));
        }
        return tree instanceof List<?> items ? items.stream().flatMap(PodView::secrets) : Stream.empty();
    }
}
