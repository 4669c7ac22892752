package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.certificates.AuthoritySteps;
import io.hcp.core.internal.cluster.certificates.CertificateSteps;
import io.hcp.core.internal.cluster.datastore.DataStoreSteps;
import io.hcp.core.internal.cluster.encryption.EncryptionKeySteps;
import io.hcp.core.internal.cluster.endpoint.EndpointPlanner;
import io.hcp.core.internal.cluster.etcd.EtcdPlanner;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.manifests.ManifestSteps;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.probe.QuotaSteps;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.step.StepPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Orders the steps of all features into a plan that creates, changes or repairs a tenant. Sends no request. */
public record ProvisioningPlanner(
        SpecSteps spec,
        AuthoritySteps authorities,
        EncryptionKeySteps encryption,
        EndpointPlanner endpoint,
        CertificateSteps certificates,
        DataStoreSteps dataStore,
        EtcdPlanner etcd,
        ControlPlaneSteps controlPlane,
        ReadinessSteps readiness,
        BootstrapSteps bootstrap,
        QuotaSteps quota,
        ManifestSteps manifests) {
    public StepPlan<ClusterStep> plan(PlanKind kind, ClusterPlanBuilder plan, RequestedChanges requested) {
        // A requested upgrade replaces the usual steps. It adds its own steps, which also apply all other spec changes
        // while moving from version to version.
        if (requested.upgrade().isPresent()) {
            requested.upgrade().get().accept(plan);
        } else if (requested.position() == RequestedChanges.Position.ALONE) {
            spec.plan(plan);
            requested.rotation().accept(plan);
        } else {
            planPreparation(plan);
            planWorkloads(plan);
            planContent(plan);
            planRequested(plan, requested);
        }
        List<Obstacle> blockers = new ArrayList<>(new ProvisioningBlockers(plan).toApply());
        if (requested.position() == RequestedChanges.Position.ALONE) {
            new ProvisioningBlockers(plan).changeWithExpiredCa().ifPresent(blockers::add);
        }
        if (requested.upgrade().isPresent()
                && kind == PlanKind.APPLY
                && !plan.changes().isEmpty()) {
            String name = plan.spec().name();
            blockers.add(
                    new Obstacle(
                            ErrorKind.BLOCKED,
                            "tenant \"" + name + "\" is being upgraded",
                            "call reconcile(\"" + name
                                    + "\") to finish the upgrade, then apply the spec with the version that the tenant then runs"));
        }
        return plan.build(kind, blockers);
    }

    private void planPreparation(ClusterPlanBuilder plan) {
        spec.plan(plan);
        Set<String> recorded = plan.ids();
        if (!plan.observed().hasAuthorities()) {
            plan.add(authorities.create(), "the tenant needs its own CAs", recorded);
        }
        plan.add(encryption.createKey(), plan.reasons().toCreateKey(), recorded);
        endpoint.plan(plan, recorded);
        certificates.plan(plan);
    }

    private void planWorkloads(ClusterPlanBuilder plan) {
        if (plan.spec().dataStore().name().isPresent()) {
            plan.add(dataStore.admit(), plan.reasons().toAdmit());
            controlPlane.plan(plan, plan.ids(), List.of());
        } else {
            Set<String> prepared = plan.ids();
            List<ClusterObject> untouched = etcd.plan(plan);
            // Only a new tenant starts both at once. Existing data is checked before an API server reads it.
            boolean waits = EtcdPlanner.exists(plan) || plan.observed().hasServed();
            controlPlane.plan(plan, waits ? plan.ids() : prepared, untouched);
        }
        if (!plan.isEmpty() || !plan.observed().bootstrapped()) {
            plan.add(readiness.awaitRollout(), "of every replica");
        }
        etcd.planAfterRollout(plan);
    }

    private void planContent(ClusterPlanBuilder plan) {
        bootstrap.plan(plan);
        plan.add(quota.enforce(), plan.observed().content().stored());
        // Wait for an earlier rollout only after the repairs above, because that rollout may never finish.
        if (plan.observed().unfinished() && !plan.has(StepIds.AWAIT_ROLLOUT)) {
            plan.add(readiness.awaitRollout(), "an earlier rollout did not finish");
        }
        if (!plan.isEmpty()) {
            plan.add(readiness.awaitReady(), "of the whole control plane");
        }
        plan.add(dataStore.revokeLogins(), plan.reasons().toRevoke());
    }
    /**
     * Adds the steps that apply the manifests and that run a requested key rotation. A rotation that revokes keys comes
     * first, so that a failure to apply the manifests cannot delay it.
     */
    private void planRequested(ClusterPlanBuilder plan, RequestedChanges requested) {
        boolean revokes = requested.position() == RequestedChanges.Position.BEFORE_MANIFESTS;
        if (revokes) {
            requested.rotation().accept(plan);
        }
        plan.add(manifests.apply(), plan.observed().content().manifests());
        if (!revokes) {
            requested.rotation().accept(plan);
        }
    }
}
