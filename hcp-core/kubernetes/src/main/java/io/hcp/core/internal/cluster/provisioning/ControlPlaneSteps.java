package io.hcp.core.internal.cluster.provisioning;

import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.certificates.CertificateSteps;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ImageTrialObject;
import io.hcp.core.internal.cluster.render.KmsContainer;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.rollout.ImageTrial;
import io.hcp.core.internal.cluster.rollout.Rollout;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.ClusterStep.Downtime;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.konnectivity.TunnelServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The plan steps that apply the control plane's Deployment, and the step that repairs drifted objects without replacing
 * pods.
 */
public record ControlPlaneSteps(
        ImageTrial images, CertificateSteps certificates, Rollout rollout, ApiServers apiServers) {
    /**
     * Adds the steps that start the control plane, replace its pods, or repair its objects.
     *
     * @param untouched additional objects to check for drift, because no step in the plan applies them
     */
    void plan(ClusterPlanBuilder plan, Set<String> after, List<ClusterObject> untouched) {
        ObservedClusterTenant observed = plan.observed();
        List<ClusterObject> toCheck = new ArrayList<>(untouched);
        Optional<ClusterObject> deployment =
                plan.desired().map(DesiredObjects::deployment).filter(observed::has);
        if (deployment.isEmpty()) {
            planSharedKey(plan, after);
            plan.add(start(), "version " + plan.version(), observed.sharesKey() ? plan.ids() : after);
        } else if (observed.isRoll(deployment.get())) {
            planSharedKey(plan, after);
            plan.add(
                    roll(plan),
                    observed.reasonToRoll(deployment.get()) + pluginWarning(plan),
                    observed.sharesKey() ? plan.ids() : after);
        } else if (plan.spec().addons().konnectivity()
                && observed.outdatedCertificates().contains(TunnelServer.CERTIFICATE)) {
            plan.add(roll(plan), "the Konnectivity server reads its certificate only at startup", after);
        } else {
            toCheck.addAll(plan.desired().orElseThrow().controlPlane());
        }
        plan.desired()
                .map(DesiredObjects::account)
                .filter(account -> !CertificateSteps.isPlanned(plan))
                .ifPresent(toCheck::add);
        plan.add(repair(), reasonToRepair(plan, toCheck), after);
    }

    /** Like {@link #plan}, for replicas that the rollouts of an upgrade replace. */
    void planAround(ClusterPlanBuilder plan, Consumer<ClusterPlanBuilder> rollouts, List<ClusterObject> untouched) {
        planSharedKey(plan, plan.ids());
        rollouts.accept(plan);
        plan.add(repair(), reasonToRepair(plan, untouched));
    }

    private void planSharedKey(ClusterPlanBuilder plan, Set<String> after) {
        if (plan.observed().sharesKey()) {
            plan.add(
                    shareKey(),
                    "every replica must be able to decrypt with the new key before any replica encrypts with it",
                    after);
        }
    }

    private static Optional<String> reasonToRepair(ClusterPlanBuilder plan, List<ClusterObject> objects) {
        boolean rollRemovesTrial = plan.has(StepIds.ROLL_DATASTORE) || plan.has(StepIds.ROLL_CONTROL_PLANE);
        return objects.stream()
                .flatMap(object ->
                        plan.observed().reasonToApply(object).map(reason -> object.id() + " " + reason).stream())
                .reduce((one, other) -> one + "; " + other)
                .or(() -> plan.observed()
                        .live(
                                Kind.DEPLOYMENT,
                                ImageTrialObject.name(
                                        new TenantNames("", plan.spec().name())))
                        .filter(trial -> !rollRemovesTrial)
                        .map(trial -> trial.id() + " is left over from an interrupted rollout"));
    }

    public ClusterStep start() {
        return ClusterStep.of(StepIds.START_CONTROL_PLANE, Duration.ofMillis(300), context -> {
                    // If the Secrets were deleted with the Deployment, the plan cannot tell that a key is still new.
                    if (context.record().bootstrapped()
                            && context.spec().kubernetes().encryptionAtRest().isPresent()) {
                        rollout.oldReplicas()
                                .awaitUnknownReaders(rollout.cache().secrets());
                    }
                    return apply(context);
                })
                .with(Downtime.UNTIL_ROLLOUT);
    }

    ClusterStep roll() {
        return ClusterStep.of(StepIds.ROLL_CONTROL_PLANE, Duration.ofMillis(300), this::apply);
    }

    /** Returns a warning to append to a rollout's reason if the KMS plugin changes while the data depends on it. */
    static String pluginWarning(ClusterPlanBuilder plan) {
        ObservedClusterTenant observed = plan.observed();
        boolean changesPlugin = observed.record()
                        .filter(record -> record.encryption().usesKms())
                        .isPresent()
                && plan.desired()
                        .filter(desired -> observed.changesContainer(desired.deployment(), KmsContainer.NAME))
                        .isPresent();
        return changesPlugin
                ? ". Warning: the new KMS plugin must decrypt what the old one encrypted; to move to another key, go through a local key first"
                : "";
    }

    private ClusterStep roll(ClusterPlanBuilder plan) {
        return roll().losing(Irreversible.upgrade(
                plan.spec().withKubernetesVersion(plan.version()),
                plan.observed().record()));
    }

    private String apply(StepContext context) {
        prepare(context);
        return context.applyAll(context.desired().controlPlane());
    }
    /**
     * Returns the step that rolls out a new encryption key for decryption only. Replicas are configured to encrypt with
     * the key only after all replicas without it are gone, including the terminating ones.
     */
    private ClusterStep shareKey() {
        return ClusterStep.of(StepIds.SHARE_KEY, ClusterPlanBuilder.ROLLOUT, context -> {
            prepare(context);
            TenantRecord reading = context.nextRollout();
            DesiredObjects desired = context.desired(reading);
            certificates.issue(context, reading);
            context.applyAll(desired.controlPlane());
            String replicas = rollout.await(context, reading, StatefulSetView::hasQuorum);
            rollout.oldReplicas().awaitAll();
            return replicas + "; " + certificates.issue(context, context.record());
        });
    }

    /** Does what must precede each new pod template of the replicas. */
    public void prepare(StepContext context) {
        images.beforeControlPlane(context);
        // Store the Kubernetes version before its API servers start, because they may write objects in that version's
        // format.
        context.editRecord(TenantRecord::asServed);
        // Deploy the Konnectivity agents before the rollout. Afterwards, creating the agents' pods could require an
        // admission webhook that the API server can reach only through those agents.
        TenantRecord tenant = context.record();
        List<TenantObject> agents =
                tenant.bootstrapped() ? ObjectRenderer.addons(tenant).newTunnel(tenant.published()) : List.of();
        if (!agents.isEmpty()) {
            apiServers.write(context.lease(), apiServers.knownReadyPod(), agents);
        }
    }

    /**
     * Returns the step that repairs drifted objects. It leaves the control plane's objects to a rollout that may run at
     * the same time, because that rollout must test the images and share a new key before it applies the final template.
     */
    private ClusterStep repair() {
        return ClusterStep.of("repair objects", Duration.ofMillis(300), context -> {
            boolean rolls = context.isPlanned(StepIds.ROLL_CONTROL_PLANE);
            if (!rolls) {
                images.clean(context.lease());
            }
            DesiredObjects desired = context.desired();
            List<ClusterObject> objects = new ArrayList<>(desired.all());
            objects.removeAll(desired.services());
            if (rolls || context.isPlanned(StepIds.START_CONTROL_PLANE)) {
                objects.removeAll(desired.controlPlane());
            }
            List<String> repaired = new ArrayList<>();
            for (ClusterObject object : objects) {
                if (context.repair(object)) {
                    repaired.add(object.id());
                }
            }
            return repaired.isEmpty() ? "all objects were up to date" : String.join(", ", repaired);
        });
    }
}
