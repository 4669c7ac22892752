package io.hcp.core.internal.cluster.provisioning;

import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.certificates.CertificateSteps;
import io.hcp.core.internal.cluster.etcd.EtcdSteps;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;

/**
 * Adds the rollouts that occur several times in one plan: after each stage of a rotation, and for each version of an
 * upgrade. Each step applies the tenant's state as it is when the step runs, and does nothing if the pods already
 * match.
 */
public record RolloutSteps(
        SpecSteps spec,
        CertificateSteps certificates,
        EtcdSteps etcd,
        ControlPlaneSteps controlPlane,
        ReadinessSteps readiness,
        BootstrapSteps bootstrap) {
    /** Returns the text to append to the reason of a step that replaces the replicas; empty without a warning. */
    public String kmsPluginWarning(ClusterPlanBuilder plan) {
        return ControlPlaneSteps.pluginWarning(plan);
    }

    /**
     * Adds a rollout that brings changed keys to the pods.
     *
     * @param keys describes the keys that the pods get; it makes the ids of the steps unique within the plan
     * @param rollsEtcd whether the members of a dedicated etcd restart too
     */
    public void plan(ClusterPlanBuilder plan, String keys, boolean rollsEtcd) {
        boolean withEtcd = rollsEtcd && plan.spec().dataStore().name().isEmpty();
        plan.add(certificates.issue().qualified(keys), "and the files that the pods mount");
        if (withEtcd) {
            etcd.addRoll(plan, keys, "one member at a time");
        }
        plan.add(controlPlane.roll().qualified(keys), "one replica at a time");
        plan.add(readiness.awaitReplacement(withEtcd).qualified(keys), "until no old replica is left");
        plan.add(bootstrap.publish().qualified(keys), "the CAs that nodes and aggregated API servers trust");
    }

    /** Adds the steps that bring etcd and the objects in the tenant to the version that the replicas already run. */
    public void planAfterReplicas(ClusterPlanBuilder plan, boolean rollsEtcd) {
        String version = plan.version().toString();
        if (rollsEtcd) {
            etcd.addRoll(plan, version, "last, because etcd cannot be downgraded");
        }
        plan.add(readiness.awaitReplacement(rollsEtcd).qualified(version), "until no old replica is left");
        plan.add(bootstrap.publish().qualified(version), "the add-ons, and the configuration that kubeadm reads");
    }

    /**
     * Lets the next rollout bring the newest render revision that restarts no additional pods.
     *
     * @param rollout makes the step's id unique within the plan
     */
    public void planNewerRules(ClusterPlanBuilder plan, String rollout, boolean rollsEtcd) {
        if (plan.observed()
                .record()
                .filter(record -> record.renderRevision() < Blueprint.RENDER_REVISION)
                .isPresent()) {
            plan.add(
                    spec.adoptRevision(workload -> rollsEtcd || workload.kind().equals(Kind.DEPLOYMENT))
                            .qualified(rollout),
                    "as far as the affected pods restart anyway");
        }
    }
}
