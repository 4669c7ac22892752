package io.hcp.core.internal.cluster.rollout;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.render.ImageTrialObject;
import io.hcp.core.internal.cluster.render.ImageTrialObject.Size;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.ContainerStatusView;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks with a short-lived trial pod that new images can be pulled, before any running pod is replaced. The methods
 * throw with kind {@code COMPONENT_UNAVAILABLE} if an image cannot be pulled.
 */
public record ImageTrial(
        TenantWorkloads workloads,
        ObjectCache cache,
        TenantRenderer renderer,
        ClusterJournal journal,
        FailedChanges failedChanges,
        TrialPod trialPod) {
    private static final String MISSING = "image %s cannot be pulled";
    private static final String NOT_READY = "etcd members with image %s do not become ready";
    private static final String REFUSED = "the under cluster rejects new pods";

    /**
     * Pulls the new control plane images before the replicas are replaced. Does nothing if {@link #whileRollingEtcd}
     * has already pulled them.
     */
    public void beforeControlPlane(StepContext context) {
        if (context.isPlanned(StepIds.ROLL_CONTROL_PLANE) && !isEtcdRolledFirst(context)) {
            new Trial(context).pullForReplicas(context.objects());
        }
    }
    /**
     * Pulls the new etcd images, and also the new control plane images if the plan replaces the replicas next. Then
     * runs {@code roll}, and records in {@link FailedChanges} whether the etcd members became ready.
     */
    public String whileRollingEtcd(StepContext context, Supplier<String> roll) {
        Trial trial = new Trial(context);
        if (isEtcdRolledFirst(context)) {
            trial.pullForReplicas(context.objects());
        }
        TenantObjects objects = context.objects();
        if (!trial.pullForMembers(objects)) {
            return roll.get();
        }
        List<String> causes = images(memberTemplate(objects)).stream()
                .map(NOT_READY::formatted)
                .toList();
        try {
            String replaced = roll.get();
            failedChanges.succeeded(causes);
            return replaced;
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.COMPONENT_FAILED) {
                failedChanges.failed(workloads.names().tenant(), causes);
            }
            throw e;
        }
    }
    /** Pulls the etcd images on the nodes of the running members. */
    public void beforeMembersJoin(StepContext context) {
        new Trial(context).pullForMembers(context.objects());
    }
    /**
     * Pulls the etcd images before members get new volumes. Such members can run on any node, so the trial pod is not
     * pinned to a node. Images that a member already runs are skipped.
     */
    public void beforeNewVolumes(StepContext context) {
        PodTemplateSpec next = memberTemplate(context.objects());
        Set<String> images = images(next);
        runningMembers().forEach(member -> images.removeAll(member.images()));
        new Trial(context).pull(next, images, Optional.empty(), Size.SMALL);
        clean(context.lease());
    }
    /**
     * Pulls all images of the Kubernetes version that the tenant will be upgraded to. The trial pod requests the
     * resources of the real containers, which also tests that the cluster has enough capacity.
     */
    public void beforeUpgrade(StepContext context, TenantObjects later) {
        Trial trial = new Trial(context, false);
        trial.pull(replicaTemplate(later), images(replicaTemplate(later)), Optional.empty(), Size.OF_TEMPLATE);
        clean(context.lease());
        if (PodTopology.members(later.tenant()) > 0) {
            trial.pullForMembers(later);
        }
    }
    /** Pulls the images that the replicas and the etcd members lack for the context's Kubernetes version. */
    public void beforeVersionChange(StepContext context) {
        Trial trial = new Trial(context);
        trial.pullForReplicas(context.objects());
        if (PodTopology.members(context.spec()) > 0) {
            trial.pullForMembers(context.objects());
        }
    }

    /** Pulls the images that the replicas need in another datastore, such as that of kine. */
    public void beforeMove(StepContext moved) {
        new Trial(moved).pullForReplicas(moved.objects());
    }

    /** Returns why a node cannot run a replica, such as a lack of capacity; empty if a pod of that size has started there. */
    public Optional<Finding> problemOn(StepContext context, String node) {
        PodTemplateSpec template = replicaTemplate(context.objects());
        Optional<Finding> problem =
                new Trial(context, false).attempt(template, images(template), Optional.of(node), Size.OF_TEMPLATE);
        clean(context.lease());
        journal.waitingFor(Optional.empty());
        return problem;
    }

    /** Deletes the Deployment of the trial pod if it exists, even if an earlier, interrupted operation created it. */
    public void clean(Lease lease) {
        cache.get(Kind.DEPLOYMENT, ImageTrialObject.name(workloads.names()))
                .ifPresent(trial -> cache.delete(lease, trial));
    }

    private static boolean isEtcdRolledFirst(StepContext context) {
        return context.isPlanned(StepIds.ROLL_DATASTORE)
                && context.isPlanned(StepIds.ROLL_CONTROL_PLANE)
                && !context.isPlanned(StepIds.ADD_MEMBERS)
                && !context.isPlanned(StepIds.RECOVER_DATASTORE);
    }

    private static PodTemplateSpec memberTemplate(TenantObjects objects) {
        return objects.etcd().statefulSet().getSpec().getTemplate();
    }

    private static PodTemplateSpec replicaTemplate(TenantObjects objects) {
        return objects.controlPlane().deployment().getSpec().getTemplate();
    }

    private List<PodView> runningMembers() {
        return workloads.members().stream()
                .filter(pod ->
                        !pod.isDeleting() && pod.containerStatuses().stream().anyMatch(ContainerStatusView::isRunning))
                .toList();
    }

    private static Set<String> images(PodTemplateSpec template) {
        return ImageTrialObject.programs(template.getSpec())
                .map(Container::getImage)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> newImages(PodTemplateSpec next, PodView present) {
        Set<String> images = images(next);
        images.removeAll(present.images());
        return images;
    }

    /** Runs the trial pods for one plan step. */
    private final class Trial {
        private final StepContext context;
        private final Optional<KubernetesVersion> formerVersion;
        private final boolean heedsOtherTenants;

        /**
         * Creates a trial. During a reconcile, the trial refuses a change that has already failed for several other
         * tenants. A change that a user applies explicitly is always attempted.
         */
        Trial(StepContext context) {
            this(context, context.plan().plan().kind() == PlanKind.RECONCILE);
        }

        Trial(StepContext context, boolean heedsOtherTenants) {
            TenantRecord tenant = context.record();
            this.context = context;
            this.formerVersion = Optional.of(tenant.servedSpec().kubernetesVersion())
                    .filter(version -> !version.equals(tenant.spec().kubernetesVersion()));
            this.heedsOtherTenants = heedsOtherTenants;
        }
        /**
         * Pulls the new etcd images on the node of each member, because a member's volume may tie the member to that
         * node. Returns whether any image changes.
         */
        @CanIgnoreReturnValue
        boolean pullForMembers(TenantObjects objects) {
            PodTemplateSpec next = memberTemplate(objects);
            Set<String> nodes = new TreeSet<>();
            for (PodView member : runningMembers()) {
                Set<String> images = newImages(next, member);
                if (!images.isEmpty() && nodes.add(member.node().orElse(""))) {
                    pull(next, images, member.node(), Size.SMALL);
                }
            }
            clean(context.lease());
            return !nodes.isEmpty();
        }

        void pullForReplicas(TenantObjects objects) {
            PodTemplateSpec next = replicaTemplate(objects);
            cache.get(Kind.DEPLOYMENT, workloads.names().controlPlane())
                    .ifPresent(live -> pull(
                            next, newImages(next, new DeploymentView(live).template()), Optional.empty(), Size.SMALL));
            clean(context.lease());
        }

        void pull(PodTemplateSpec next, Set<String> images, Optional<String> node, Size size) {
            if (images.isEmpty()) {
                return;
            }
            String tenant = workloads.names().tenant();
            List<String> missing = images.stream().map(MISSING::formatted).toList();
            List<String> causes =
                    Stream.concat(missing.stream(), Stream.of(REFUSED)).toList();
            if (heedsOtherTenants) {
                failedChanges
                        .pause(
                                tenant,
                                Stream.concat(causes.stream(), images.stream().map(NOT_READY::formatted))
                                        .toList())
                        .ifPresent(this::fail);
            }
            Optional<Finding> problem = attempt(next, images, node, size);
            if (node.isPresent()
                    && problem.filter(found -> found.reason().equals(Diagnosis.NOT_SCHEDULED))
                            .isPresent()) {
                problem = attempt(next, images, Optional.empty(), size); // Any other node can test the same registry.
            }
            if (problem.isEmpty()) {
                failedChanges.succeeded(causes);
                journal.waitingFor(Optional.empty());
                return;
            }
            failedChanges.failed(
                    tenant,
                    switch (problem.get().reason()) {
                        case Diagnosis.NOT_CREATED -> List.of(REFUSED);
                        case Diagnosis.NOT_SCHEDULED -> List.of(); // Other tenants may run on other nodes.
                        default -> missing;
                    });
            fail(problem.get());
        }

        private void fail(Finding problem) {
            clean(context.lease());
            Finding found = new Finding(
                    problem.reason(),
                    problem.problem() + "; the running pods are unchanged",
                    problem.remedy()
                            + formerVersion
                                    .map(version -> ", or go back to version " + version)
                                    .orElse(""));
            journal.waitingFor(Optional.of(found));
            throw new HcpException(ErrorKind.COMPONENT_UNAVAILABLE, found.problem(), found.remedy());
        }

        private Optional<Finding> attempt(PodTemplateSpec next, Set<String> images, Optional<String> node, Size size) {
            ClusterObject trial =
                    Models.tree(new ImageTrialObject(renderer.owned().metadata()).deployment(next, images, node, size));
            StepActivity.show("waiting for a pod that pulls " + String.join(", ", images));
            return trialPod.await(trial, context::apply);
        }
    }
}
