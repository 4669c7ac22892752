package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Simulates the pods of an {@link UnderWorld}: admission, scheduling, image pulls, and the status that the kubelet
 * reports. Its state is guarded by the monitor of the {@code UnderWorld}.
 */
public final class UnderPods {
    /** How long a failing image pull is reported as {@code ErrImagePull} before it becomes {@code ImagePullBackOff}. */
    private static final Duration BACK_OFF = Duration.ofSeconds(10);

    /** A container with this argument prints its version and exits. */
    private static final String ENDS = "--version";

    private final UnderWorld world;
    private Predicate<String> missingImages = image -> false;
    private Function<ClusterObject, Optional<String>> admission = pod -> Optional.empty();

    private volatile Predicate<ClusterObject> failingLeaders = pod -> false;

    UnderPods(UnderWorld world) {
        this.world = world;
    }

    /** Makes pulls of matching images fail. Running pods keep their images. */
    public void lackImages(Predicate<String> images) {
        synchronized (world) {
            missingImages = images;
            world.entries().touch();
        }
    }

    /** Makes kube-controller-manager in matching pods exit whenever it becomes the leader. */
    public void breakLeaders(Predicate<ClusterObject> pods) {
        failingLeaders = pods;
    }

    boolean failsAsLeader(ClusterObject pod) {
        return failingLeaders.test(pod);
    }

    /**
     * Makes the API server reject matching pods, as a quota or a Pod Security Standard does.
     *
     * @param why the text after "is forbidden" in the error message, for example {@code exceeded quota: small}
     */
    public void refuse(Predicate<ClusterObject> pods, String why) {
        admit(pod -> Optional.of(why).filter(any -> pods.test(pod)));
    }

    /**
     * Sets the admission rule for pods. {@link PodAdmission} has common rules.
     *
     * @param rule returns the text after "is forbidden" in the error message; empty to admit the pod
     */
    public void admit(Function<ClusterObject, Optional<String>> rule) {
        synchronized (world) {
            admission = rule;
            world.entries().touch();
        }
    }

    /**
     * Returns the next time at which a pod's status will change by itself, for example because its start-up time ends.
     */
    Instant untilChange() {
        Instant now = world.time().instant();
        return world.entries().all(Kind.POD).stream()
                .filter(pod -> !UnderBudgets.isReady(pod))
                .flatMap(pod -> Stream.of(readyFrom(pod), readyFrom(pod).plus(BACK_OFF)))
                .filter(moment -> moment.isAfter(now))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Makes a workload the owner of the orphaned pods that its selector matches. */
    void adopt(ClusterObject workload) {
        Map<String, Object> selector = workload.object("spec", "selector", "matchLabels");
        world.entries().pods().orphans().stream()
                .filter(pod -> !selector.isEmpty())
                .filter(pod -> pod.object("metadata", "labels").entrySet().containsAll(selector.entrySet()))
                .forEach(pod -> world.entries().place(pod.with(ownedBy(workload), "metadata", "ownerReferences")));
    }

    private static List<Map<String, Object>> ownedBy(ClusterObject workload) {
        return List.of(Map.of(
                "apiVersion",
                workload.kind().apiVersion(),
                "kind",
                workload.kind().name(),
                "name",
                workload.name(),
                "uid",
                workload.uid().orElse(""),
                "blockOwnerDeletion",
                true));
    }

    List<ClusterObject> of(ClusterObject owner) {
        return world.entries().pods().ownedBy(owner);
    }

    /**
     * Creates a pod from a workload's template. Returns the reason if admission rejects the pod.
     *
     * @param revision the label that identifies the template's revision
     */
    Optional<String> make(ClusterObject workload, String name, Map<String, String> revision) {
        ClusterObject template = new ClusterObject(Kind.POD, workload.object("spec", "template"));
        Map<String, Object> labels = new LinkedHashMap<>(template.object("metadata", "labels"));
        labels.putAll(revision);
        ClusterObject pod = ClusterObject.named(Kind.POD, workload.namespace(), name)
                .with("uid-" + world.entries().next(), "metadata", "uid")
                .with(world.time().instant().toString(), "metadata", "creationTimestamp")
                .with(labels, "metadata", "labels")
                .with(template.object("metadata", "annotations"), "metadata", "annotations")
                .with(ownedBy(workload), "metadata", "ownerReferences")
                .with(template.object("spec"), "spec");
        Optional<String> refusal = admission.apply(pod);
        if (refusal.isPresent()) {
            return Optional.of("pods \"%s\" is forbidden: %s".formatted(name, refusal.get()));
        }
        world.entries().place(pod.with(node(pod).orElse(null), "spec", "nodeName"));
        var _ = world.apiServers().start(pod);
        return Optional.empty();
    }

    /**
     * Creates a {@code FailedCreate} Event for a rejected pod. The pod does not exist, so its status cannot show the
     * failure.
     */
    void recordFailedCreate(Kind kind, String owner, String message) {
        // A Deployment tries a different pod name each time. Kubernetes aggregates the resulting Events, so the
        // Event's name must not depend on the pod's name.
        String cause = cause(message);
        String name = owner + "." + Integer.toHexString(cause.hashCode());
        if (world.entries().all(Kind.EVENT).stream()
                .noneMatch(event -> event.name().equals(name))) {
            world.entries()
                    .place(ClusterObject.named(Kind.EVENT, world.namespace(), name)
                            .with(Long.toString(world.entries().next()), "metadata", "resourceVersion")
                            .with(Map.of("kind", kind.name(), "name", owner), "involvedObject")
                            .with("Warning", "type")
                            .with("FailedCreate", "reason")
                            .with(message, "message")
                            .with(
                                    world.time()
                                            .instant()
                                            .truncatedTo(ChronoUnit.SECONDS)
                                            .toString(),
                                    "lastTimestamp")
                            .with(1L, "count"));
        }
    }

    /** Returns the eligible node with the fewest pods. */
    private Optional<String> node(ClusterObject pod) {
        if (world.machines().exist()) {
            return world.machines().choose(pod);
        }
        List<ClusterObject> pods = world.entries().all(Kind.POD);
        return world.entries().all(Kind.NODE).stream()
                .filter(node -> isSelected(pod, node))
                .map(ClusterObject::name)
                .filter(node -> bound(pod).map(node::equals).orElse(true))
                .min(Comparator.comparingLong(node -> pods.stream()
                        .filter(other -> other.text("spec", "nodeName").equals(Optional.of(node)))
                        .count()));
    }

    /** Returns the node to which a pod's affinity pins it, as for the pods of a DaemonSet. */
    private static Optional<String> bound(ClusterObject pod) {
        return pod
                .objects(
                        "spec",
                        "affinity",
                        "nodeAffinity",
                        "requiredDuringSchedulingIgnoredDuringExecution",
                        "nodeSelectorTerms")
                .stream()
                .flatMap(term -> new ClusterObject(Kind.POD, term).objects("matchFields").stream())
                .flatMap(field -> new ClusterObject(Kind.POD, field).texts("values").stream())
                .findFirst();
    }

    private static boolean isSelected(ClusterObject pod, ClusterObject node) {
        return node.object("metadata", "labels")
                .entrySet()
                .containsAll(pod.object("spec", "nodeSelector").entrySet());
    }

    /**
     * Returns whether a pod is scheduled. If the simulated cluster has no nodes, a pod counts as scheduled unless its
     * affinity pins it to a node.
     */
    boolean isScheduled(ClusterObject pod) {
        return pod.text("spec", "nodeName").isPresent()
                || (!world.machines().exist()
                        && bound(pod).isEmpty()
                        && (pod.object("spec", "nodeSelector").isEmpty()
                                || world.entries().all(Kind.NODE).isEmpty()));
    }

    private static Instant readyFrom(ClusterObject pod) {
        return Instant.parse(pod.text("metadata", "creationTimestamp").orElseThrow())
                .plus(UnderWorld.START_UP);
    }

    /** Returns whether a ready pod has been ready for its workload's {@code minReadySeconds}. */
    boolean isAvailable(ClusterObject pod, ClusterObject workload) {
        return !world.time().instant().isBefore(readyFrom(pod).plusSeconds(workload.number("spec", "minReadySeconds")));
    }

    /**
     * Returns whether all containers of a pod have started successfully. The pod may still not be ready, for example if
     * its etcd has no quorum.
     */
    boolean isUp(ClusterObject pod) {
        return world.apiServers().start(pod)
                && !world.isBroken(pod)
                && !world.machines().isOnLostNode(pod)
                && !world.time().instant().isBefore(readyFrom(pod))
                && isScheduled(pod)
                && containers(pod).stream().noneMatch(container -> isMissing(pod, container) || ends(container));
    }

    /**
     * Returns whether a Deployment's pod is up and has passed its startup probe. An API server's startup probe checks
     * the tenant's own etcd. Its readiness probe does not, so a running replica stays ready without etcd.
     */
    boolean hasStarted(ClusterObject pod) {
        return isUp(pod) && (UnderBudgets.isReady(pod) || !waitsForEtcd(pod));
    }

    private boolean waitsForEtcd(ClusterObject pod) {
        return pod.label(ObjectMetadata.TENANT_LABEL)
                .map(tenant -> new TenantNames(pod.namespace(), tenant).etcd())
                .filter(service -> ApiServerInPod.usesEtcd(pod, service)
                        && !world.ownEtcds().serves(service))
                .isPresent();
    }

    private static List<Map<String, Object>> containers(ClusterObject pod) {
        return Stream.concat(pod.objects("spec", "initContainers").stream(), pod.objects("spec", "containers").stream())
                .toList();
    }

    private static boolean ends(Map<String, Object> container) {
        return container.get("args") instanceof List<?> arguments && arguments.contains(ENDS);
    }

    /**
     * Returns whether a container's image cannot be pulled. Always false for a running pod, which has already pulled
     * its images.
     */
    private boolean isMissing(ClusterObject pod, Map<String, Object> container) {
        return !"Running".equals(pod.text("status", "phase").orElse(""))
                && missingImages.test(String.valueOf(container.get("image")));
    }

    /** Writes a pod's status as the kubelet does, unless its node is lost. Returns whether the status says ready. */
    boolean writeReadiness(ClusterObject pod, boolean ready) {
        if (world.machines().isOnLostNode(pod)) {
            return UnderBudgets.isReady(pod);
        }
        Map<String, Object> status = status(pod, ready);
        if (!status.equals(pod.object("status"))) {
            world.entries().place(pod.with(status, "status"));
        }
        return ready;
    }

    private Map<String, Object> status(ClusterObject pod, boolean ready) {
        Map<String, Object> status = new LinkedHashMap<>();
        if (!isScheduled(pod)) {
            status.put("phase", "Pending");
            status.put(
                    "conditions",
                    List.of(Map.of(
                            "type",
                            "PodScheduled",
                            "status",
                            "False",
                            "reason",
                            "Unschedulable",
                            "message",
                            "0/%d nodes are available"
                                    .formatted(world.entries().all(Kind.NODE).size()))));
            return status;
        }
        boolean pulled = containers(pod).stream().noneMatch(container -> isMissing(pod, container));
        status.put("phase", pulled ? "Running" : "Pending");
        if (world.machines().exist()) {
            int number = Integer.parseInt(pod.uid().orElseThrow().replaceAll("\\D", ""));
            status.put("podIP", "10.129." + number / 256 % 256 + "." + number % 256);
        }
        status.put("conditions", List.of(Map.of("type", "Ready", "status", ready ? "True" : "False")));
        statuses(pod, "initContainers", pulled, ready).ifPresent(all -> status.put("initContainerStatuses", all));
        statuses(pod, "containers", pulled, ready).ifPresent(all -> status.put("containerStatuses", all));
        return status;
    }

    private Optional<List<Object>> statuses(ClusterObject pod, String which, boolean pulled, boolean ready) {
        List<Object> statuses = new ArrayList<>();
        for (Map<String, Object> container : pod.objects("spec", which)) {
            Map<String, Object> status = new LinkedHashMap<>();
            String image = String.valueOf(container.get("image"));
            status.put("name", container.get("name"));
            status.put("image", image);
            status.put("imageID", isMissing(pod, container) ? "" : image);
            status.put("ready", ready);
            status.put("restartCount", 0L);
            status.put("state", state(pod, container, pulled));
            if (pulled && ends(container)) {
                status.put("lastState", Map.of("terminated", Map.of("exitCode", 0L, "reason", "Completed")));
            }
            statuses.add(status);
        }
        return statuses.isEmpty() ? Optional.empty() : Optional.of(statuses);
    }

    private Map<String, Object> state(ClusterObject pod, Map<String, Object> container, boolean pulled) {
        if (isMissing(pod, container)) {
            boolean first = world.time().instant().isBefore(readyFrom(pod).plus(BACK_OFF));
            String image = String.valueOf(container.get("image"));
            return waiting(
                    first ? "ErrImagePull" : "ImagePullBackOff",
                    (first ? "" : "Back-off pulling image \"" + image + "\": ErrImagePull: ") + image + ": not found");
        }
        if (!pulled) {
            return waiting("PodInitializing", "");
        }
        return ends(container)
                ? waiting("CrashLoopBackOff", "back-off 10s restarting failed container")
                : Map.of(
                        "running",
                        Map.of(
                                "startedAt",
                                pod.text("metadata", "creationTimestamp").orElse("")));
    }

    private static Map<String, Object> waiting(String reason, String message) {
        return Map.of("waiting", Map.of("reason", reason, "message", message));
    }

    /** Removes the pod's name from an admission error message, so that rejections of different pods can be compared. */
    static String cause(String message) {
        return message.replaceAll("\"[^\"]*\"", "");
    }
}
