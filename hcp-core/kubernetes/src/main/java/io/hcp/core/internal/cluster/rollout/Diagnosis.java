package io.hcp.core.internal.cluster.rollout;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ImageTrialObject;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.view.ContainerStatusView;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Determines from the state of pods why they are not ready. No I/O. */
public final class Diagnosis {
    /** The condition reason that is reported when a pod cannot be scheduled. */
    public static final String NOT_SCHEDULED = "PodNotScheduled";

    /** The condition reason that is reported when the API server refuses to create the pods. */
    static final String NOT_CREATED = "PodsNotCreated";

    private static final Set<String> IMAGE =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
    private static final int SHORT = 3;

    private static final Optional<Finding> GONE = Optional.of(new Finding(
            "WorkloadGone", "the Deployment or StatefulSet of the pods was deleted", "wait until it is recreated"));

    private Diagnosis() {}

    /**
     * Returns why the tenant's pods are not ready. A problem that needs user action takes precedence over a pod that is
     * merely not ready yet. A lost etcd quorum is reported first, because no other pod can be ready without a quorum.
     *
     * @param etcd the etcd StatefulSet; empty if the tenant uses a shared datastore
     * @param events the StatefulSet's events, which are only needed if it lacks pods
     * @param workload the workload that the caller waits for; empty if it is gone
     */
    public static Optional<Finding> of(
            List<PodView> pods,
            Optional<StatefulSetView> etcd,
            List<ClusterObject> events,
            Optional<ClusterObject> workload) {
        boolean served = pods.stream().anyMatch(pod -> pod.isReplica() && pod.isReady());
        long ready =
                pods.stream().filter(pod -> pod.isMember() && pod.isReady()).count();
        boolean quorum = etcd.filter(set -> 2 * ready > set.replicas()).isPresent();
        Optional<Finding> found = etcd.flatMap(set -> withoutQuorum(pods, set, events))
                .or(() -> etcd.flatMap(set -> refusedMember(pods, set, events)))
                .or(() -> withCause(pods, quorum))
                .or(() -> workload.flatMap(Diagnosis::refusedReplica))
                .or(() -> firstWaiting(pods, quorum).map(pod -> notReady(pod, quorum)))
                .or(() -> workload.isEmpty() ? GONE : Optional.empty());
        return served ? found : found.map(Finding::asOutage);
    }

    private static Optional<Finding> refusedMember(
            List<PodView> pods, StatefulSetView etcd, List<ClusterObject> events) {
        return etcd.firstMissing(pods).flatMap(pod -> PodRefusal.ofMember(etcd.object(), pod, events));
    }

    /** Returns the reason why a Deployment cannot create its pods. */
    private static Optional<Finding> refusedReplica(ClusterObject workload) {
        return new DeploymentView(workload).replicaFailure().map(message -> PodRefusal.of(workload, message));
    }

    private static Stream<PodView> waiting(List<PodView> pods) {
        return pods.stream().filter(pod -> !pod.isReady() && pod.isActive());
    }

    /** Without a quorum, the replicas wait for an etcd member, so that member is the cause. */
    private static Optional<PodView> firstWaiting(List<PodView> pods, boolean quorum) {
        return waiting(pods)
                .filter(pod -> pod.isMember() && !quorum)
                .findFirst()
                .or(() -> waiting(pods).findFirst());
    }

    /**
     * Finds an unready pod with an identifiable problem, such as an image that cannot be pulled. Other unready pods may
     * only be waiting for that pod.
     */
    private static Optional<Finding> withCause(List<PodView> pods, boolean quorum) {
        return waiting(pods).flatMap(pod -> cause(pod, quorum).stream()).findFirst();
    }

    private static Optional<Finding> withoutQuorum(
            List<PodView> pods, StatefulSetView etcd, List<ClusterObject> events) {
        List<PodView> members = pods.stream()
                .filter(pod -> pod.name().startsWith(etcd.name() + "-"))
                .toList();
        long desired = etcd.replicas();
        long ready = members.stream().filter(PodView::isReady).count();
        long quorum = desired / 2 + 1;
        if (desired == 1 || ready >= quorum) {
            return Optional.empty();
        }
        Optional<Finding> cause = withCause(members, false)
                .or(() -> refusedMember(pods, etcd, events))
                .or(() -> waiting(members).findFirst().map(pod -> notReady(pod, false)));
        Finding found = new Finding(
                "EtcdWithoutQuorum",
                "etcd has no quorum: %d of %d members are ready, %d are needed; %s"
                        .formatted(
                                ready,
                                desired,
                                quorum,
                                cause.map(Finding::problem).orElse("the other members have no pods")),
                cause.map(Finding::remedy).orElse("check the events of StatefulSet " + etcd.name()));
        return Optional.of(found.asOutage());
    }

    private static Finding notReady(PodView pod, boolean quorum) {
        return new Finding(
                "PodNotReady",
                "pod " + pod.name() + " is not ready",
                "wait, or check its events and logs" + ifEmpty(pod, quorum));
    }

    /** Returns the problem of a pod that needs user action, if any. */
    public static Optional<Finding> cause(PodView pod) {
        return cause(pod, false);
    }

    private static Optional<Finding> cause(PodView pod, boolean quorum) {
        for (ContainerStatusView status : pod.containerStatuses()) {
            Optional<Finding> found = waiting(pod, status).or(() -> restarting(pod, status, quorum));
            if (found.isPresent()) {
                return found;
            }
        }
        return unscheduled(pod, quorum);
    }

    private static Optional<Finding> waiting(PodView pod, ContainerStatusView container) {
        String name = container.name();
        String reason = container.waitingReason();
        String message = container.waitingMessage();
        if (IMAGE.contains(reason)) {
            return Optional.of(
                    new Finding(
                            "ImageUnavailable",
                            "image %s of %s in pod %s cannot be pulled: %s %s"
                                    .formatted(container.image(), name, pod.name(), reason, message),
                            "check that the image exists and that the node can reach the registry, or set another registry in registrySettings"));
        }
        if (reason.equals("CreateContainerConfigError") || reason.equals("CreateContainerError")) {
            return Optional.of(new Finding(
                    "ContainerNotCreated",
                    "%s in pod %s cannot be created: %s".formatted(name, pod.name(), message),
                    message.contains("runAsNonRoot")
                            ? "set controlPlane.pods.userIds to Fixed: the platform does not assign user ids to pods in this namespace"
                            : "check the pod's events and the kubelet log on its node"));
        }
        return Optional.empty();
    }

    private static Optional<Finding> restarting(PodView pod, ContainerStatusView container, boolean quorum) {
        String name = container.name();
        if (container.lastTerminationReason().filter("OOMKilled"::equals).isPresent()) {
            return Optional.of(new Finding(
                    "OutOfMemory",
                    "%s in pod %s needed more memory than its limit".formatted(name, pod.name()),
                    "raise resources.limits.memory of " + name + " in the spec"));
        }
        // Ignore restarts of the pod that tests new images, because its containers print a version and exit.
        if (container.restarts() < SHORT || name.startsWith(ImageTrialObject.TRIED)) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                "ContainerRestarting",
                "%s in pod %s exited %d times, most recently with exit code %d"
                        .formatted(name, pod.name(), container.restarts(), container.lastExitCode()),
                "check its log: kubectl logs " + pod.name() + " -c " + name + " --previous" + ifEmpty(pod, quorum)));
    }

    private static Optional<Finding> unscheduled(PodView pod, boolean quorum) {
        return pod.whyUnschedulable()
                .map(message -> new Finding(
                        NOT_SCHEDULED,
                        "pod %s cannot be scheduled: %s".formatted(pod.name(), message.replaceFirst("\\.$", "")),
                        "add nodes or free up capacity, or correct the resources, nodeSelector, affinity or tolerations in the spec"
                                + ifStranded(pod, quorum)));
    }

    private static String ifStranded(PodView pod, boolean quorum) {
        if (!pod.isMember()) {
            return "";
        }
        return quorum
                ? replacement("the node of its volume will not return and you have a recent snapshot", pod)
                : recovery("the node of its volume will not return and no majority is left", pod.tenant());
    }

    /**
     * Returns advice on what to do if an etcd member's volume has lost its data, or an empty string for other pods. The
     * library cannot always detect such a loss itself. It relies on the volume UIDs in the tenant's status, and a
     * backup or a deletion may have dropped that status.
     */
    private static String ifEmpty(PodView pod, boolean quorum) {
        if (!pod.isMember()) {
            return "";
        }
        return quorum ? replacement("its volume has lost its data", pod) : ifVolumesAreLost(pod.tenant());
    }

    private static String replacement(String condition, PodView member) {
        TenantNames names = new TenantNames(member.object().namespace(), member.tenant());
        return " (if %s, replace the member, which then copies the data from the others: kubectl delete --wait=false pvc/%s pod/%s)"
                .formatted(condition, names.claim(member.name()), member.name());
    }

    /** Returns the advice to append to a remedy when etcd has no quorum. */
    public static String ifVolumesAreLost(String tenant) {
        return recovery("volumes have lost their data", tenant);
    }

    private static String recovery(String condition, String tenant) {
        TenantNames names = new TenantNames("", tenant);
        String retain = names.dataStore().isPresent()
                ? ""
                : ", or set spec.lifecycle.deletionPolicy to Retain if it is being deleted";
        return (" (if %s, restore the %s from a snapshot%s; or, if one volume still has the data,"
                        + " keep that one and delete the others: kubectl annotate %s %s=CLAIM)")
                .formatted(condition, names.ownerKind(), retain, names.resource(), TenantResource.RECOVER_FROM);
    }
}
