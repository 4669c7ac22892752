package io.hcp.core.internal.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.ImageTrialObject;
import io.hcp.core.internal.cluster.render.ImageTrialObject.Size;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pulls new images by a short-lived pod before what runs is taken away for them. What a killed process leaves of it is
 * removed by the next operation.
 */
final class ImageTrial {
    private static final String MISSING = "image %s cannot be pulled";
    private static final String NOT_READY = "members of etcd with image %s do not become ready";
    private static final String REFUSED = "new pods are refused";

    private final TenantCache cache;
    private final UnderCluster cluster;
    private final Time time;
    private final Lease lease;
    private final ServerSideApply applying;
    private final Optional<KubernetesVersion> before;
    private final boolean pauses;

    /**
     * Prepares.
     *
     * @param tenant as it is to be
     * @param pauses whether nothing is begun that has failed for other tenants
     */
    ImageTrial(
            TenantCache cache,
            UnderCluster cluster,
            Time time,
            Lease lease,
            ServerSideApply applying,
            TenantRecord tenant,
            boolean pauses) {
        this.cache = cache;
        this.cluster = cluster;
        this.time = time;
        this.lease = lease;
        this.applying = applying;
        this.before = Optional.of(tenant.servedSpec().kubernetesVersion())
                .filter(version -> !version.equals(tenant.spec().kubernetesVersion()));
        this.pauses = pauses;
    }

    /**
     * Pulls what members of etcd are to run from now on, each on its node, to which its volume may bind it.
     *
     * @param objects what they are to be
     * @return whether members that run are to be exchanged for others with another image
     * @throws HcpException with kind {@code COMPONENT_UNAVAILABLE} if an image cannot be pulled
     */
    @CanIgnoreReturnValue
    boolean pullForMembers(TenantObjects objects) {
        PodTemplateSpec next = members(objects);
        Set<String> nodes = new TreeSet<>();
        boolean changes = false;
        for (ClusterObject member : running()) {
            Set<String> images = without(images(next), member);
            Optional<String> node = member.text("spec", "nodeName");
            changes |= !images.isEmpty();
            if (!images.isEmpty() && nodes.add(node.orElse(""))) {
                pull(next, images, node, Size.SMALL);
            }
        }
        clean();
        return changes;
    }

    /** Pulls what members are to run, exchanges them, and notes for other tenants whether they became ready with it. */
    String whileExchanging(TenantObjects objects, Supplier<String> exchange) {
        if (!pullForMembers(objects)) {
            return exchange.get();
        }
        List<String> causes =
                images(members(objects)).stream().map(NOT_READY::formatted).toList();
        try {
            String exchanged = exchange.get();
            cache.failedChanges().succeeded(causes);
            return exchanged;
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.COMPONENT_FAILED) {
                cache.failedChanges().failed(cache.names().tenant(), causes);
            }
            throw e;
        }
    }

    /** Pulls what an etcd that is made anew is to run, unless a member runs it. */
    void pullForNewMembers(TenantObjects objects) {
        PodTemplateSpec next = members(objects);
        Set<String> images = images(next);
        running().forEach(member -> images.removeAll(images(member)));
        if (!images.isEmpty()) {
            pull(next, images, Optional.empty(), Size.SMALL);
        }
        clean();
    }

    /** Pulls what replicas of the control plane are to run, if that is another image than before. */
    void pullForReplicas(TenantObjects objects) {
        PodTemplateSpec next = objects.controlPlane().deployment().getSpec().getTemplate();
        Optional<Set<String>> images = cache.live("Deployment " + cache.names().controlPlane())
                .map(live -> new ClusterObject(Kind.POD, live.object("spec", "template")))
                .map(template -> without(images(next), template))
                .filter(changed -> !changed.isEmpty());
        images.ifPresent(changed -> pull(next, changed, Optional.empty(), Size.SMALL));
        clean();
    }

    /** Pulls all that a replica runs, and so finds out whether there is room for one more. */
    void tryReplica(TenantObjects objects) {
        PodTemplateSpec next = objects.controlPlane().deployment().getSpec().getTemplate();
        pull(next, images(next), Optional.empty(), Size.OF_TEMPLATE);
        clean();
    }

    /** Removes the pod, also one that an interrupted operation has left. */
    void clean() {
        cache.live("Deployment " + ImageTrialObject.name(cache.names())).ifPresent(trial -> cache.delete(lease, trial));
    }

    private static PodTemplateSpec members(TenantObjects objects) {
        return objects.etcd().statefulSet().getSpec().getTemplate();
    }

    private List<ClusterObject> running() {
        return cluster.objects().list(Kind.POD, Members.labels(cache.names())).stream()
                .filter(ImageTrial::isRunning)
                .toList();
    }

    private static boolean isRunning(ClusterObject pod) {
        return !pod.isDeleting()
                && Members.containerStatuses(pod).stream()
                        .map(status -> new ClusterObject(Kind.POD, status))
                        .anyMatch(status -> !status.object("state", "running").isEmpty());
    }

    private static Set<String> images(PodTemplateSpec template) {
        return ImageTrialObject.programs(template.getSpec())
                .map(Container::getImage)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> images(ClusterObject pod) {
        return Stream.concat(pod.objects("spec", "initContainers").stream(), pod.objects("spec", "containers").stream())
                .map(container -> String.valueOf(container.get("image")))
                .collect(Collectors.toSet());
    }

    private static Set<String> without(Set<String> images, ClusterObject pod) {
        images.removeAll(images(pod));
        return images;
    }

    private void pull(PodTemplateSpec next, Set<String> images, Optional<String> node, Size size) {
        String tenant = cache.names().tenant();
        List<String> causes =
                new ArrayList<>(images.stream().map(MISSING::formatted).toList());
        causes.add(REFUSED);
        List<String> all = new ArrayList<>(causes);
        images.forEach(image -> all.add(NOT_READY.formatted(image)));
        Optional<Finding> paused = pauses ? cache.failedChanges().pause(tenant, all) : Optional.empty();
        paused.ifPresent(this::fail);
        Optional<Finding> problem = attempt(next, images, node, size);
        if (node.isPresent()
                && problem.filter(found -> found.reason().equals(Diagnosis.NOT_SCHEDULED))
                        .isPresent()) {
            problem = attempt(next, images, Optional.empty(), size); // the registry is the same for all nodes
        }
        if (problem.isEmpty()) {
            cache.failedChanges().succeeded(causes);
            cache.journal().note(facts -> facts.withWaiting(Optional.empty()));
            return;
        }
        cache.failedChanges()
                .failed(
                        tenant,
                        switch (problem.get().reason()) {
                            case Diagnosis.NOT_CREATED -> List.of(REFUSED);
                            case Diagnosis.NOT_SCHEDULED -> List.of(); // others may run on other nodes
                            default -> causes.subList(0, images.size());
                        });
        fail(problem.get());
    }

    private void fail(Finding problem) {
        clean();
        Finding found = new Finding(
                problem.reason(),
                problem.problem() + "; what runs is left as it is",
                problem.remedy()
                        + before.map(version -> ", or go back to version " + version)
                                .orElse(""));
        cache.journal().note(facts -> facts.withWaiting(Optional.of(found)));
        throw new HcpException(ErrorKind.COMPONENT_UNAVAILABLE, found.problem(), found.remedy());
    }

    /** Returns what keeps the images from being pulled. */
    private Optional<Finding> attempt(PodTemplateSpec next, Set<String> images, Optional<String> node, Size size) {
        ObjectMetadata frame =
                new ObjectRenderer(cache.names(), cache.resource().known().map(OwnObject::object)).frame();
        ClusterObject drawn = ObjectRenderer.drawn(new ImageTrialObject(frame).deployment(next, images, node, size));
        StepActivity.show("waiting for a pod that pulls " + String.join(", ", images));
        return new TrialPod(cluster, time, waiting -> cache.journal().note(facts -> facts.withWaiting(waiting)))
                .await(drawn, applying::apply);
    }
}
