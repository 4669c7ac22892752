package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.certificates.CaSteps;
import io.hcp.core.internal.cluster.certificates.CertificateSteps;
import io.hcp.core.internal.cluster.datastore.DataStoreSteps;
import io.hcp.core.internal.cluster.encryption.EncryptionKeySteps;
import io.hcp.core.internal.cluster.endpoint.EndpointPlanner;
import io.hcp.core.internal.cluster.etcd.EtcdPlanner;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.manifests.ManifestSteps;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.probe.QuotaSteps;
import io.hcp.core.internal.cluster.render.BlockedIssuers;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.step.StepPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Orders the steps of all features into a plan that creates, changes or repairs a tenant. Sends no request. */
public record ProvisioningPlanner(
        SpecSteps spec,
        CaSteps authorities,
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
        spec.plan(plan);
        if (requested.sleep().staysAsleep()) {
            endpoint.plan(plan, plan.ids());
            certificates.plan(plan);
            requested.sleep().last().accept(plan);
            return plan.build(kind, new ProvisioningBlockers(plan).toApply());
        }
        requested.sleep().first().accept(plan);
        if (requested.position() == RequestedChanges.Position.ALONE) {
            planExpiredCa(plan, requested);
        } else {
            planTenant(plan, requested);
            if (kind == PlanKind.RECONCILE) {
                readiness.spread().plan(plan);
            }
        }
        if (!requested.growsVolumesFirst()) {
            requested.volumes().addTo(plan);
        }
        List<Obstacle> blockers = new ArrayList<>(new ProvisioningBlockers(plan).toApply());
        requested.volumes().blocker().ifPresent(blockers::add);
        if (requested.position() == RequestedChanges.Position.ALONE) {
            new ProvisioningBlockers(plan).changeWithExpiredCa().ifPresent(blockers::add);
        }
        requested.upgrade().ifPresent(change -> blockers.addAll(change.blockers()));
        if (blockers.isEmpty()) {
            blockers.addAll(requested.move().addTo(plan));
        }
        requested.sleep().last().accept(plan);
        if (!plan.hasAny(HibernationTexts.FALL_ASLEEP)) {
            endpoint.planAfterRollout(plan);
        }
        return plan.build(kind, blockers);
    }

    private static void planExpiredCa(ClusterPlanBuilder plan, RequestedChanges requested) {
        requested.upgrade().ifPresent(change -> plan.continueAt(change.running()));
        if (requested.growsVolumesFirst()) {
            requested.volumes().addTo(plan);
        }
        requested.rotation().accept(plan);
        requested
                .upgrade()
                .ifPresent(change -> change.first().andThen(change.rollouts()).accept(plan));
    }

    private void planTenant(ClusterPlanBuilder plan, RequestedChanges requested) {
        Optional<VersionChange> upgrade = requested.upgrade();
        planPreparation(plan);
        upgrade.ifPresent(change -> {
            plan.continueAt(change.running());
            change.first().accept(plan);
        });
        certificates.plan(plan);
        if (requested.growsVolumesFirst()) {
            requested.volumes().addTo(plan);
        }
        planWorkloads(plan, upgrade.filter(change -> change.position().replacesRoll()));
        requested.volumes().addAfterStart(plan);
        planContent(plan);
        at(VersionChange.Position.WHEN_READY, upgrade)
                .ifPresent(change -> change.rollouts().accept(plan));
        planRequested(plan, requested);
        at(VersionChange.Position.LAST, upgrade)
                .ifPresent(change -> change.rollouts().accept(plan));
    }

    private static Optional<VersionChange> at(VersionChange.Position position, Optional<VersionChange> upgrade) {
        return upgrade.filter(change -> change.position() == position);
    }

    private void planPreparation(ClusterPlanBuilder plan) {
        Set<String> recorded = plan.ids();
        if (!plan.observed().hasAuthorities()) {
            plan.add(authorities.create(), "the tenant needs its own CAs", recorded);
        }
        // The key comes after the CAs, so that a deletion can tell CAs that were lost from CAs that never existed.
        plan.add(encryption.createKey(), plan.reasons().toCreateKey(), plan.ids());
        endpoint.plan(plan, recorded);
    }

    /** Adds the steps for the datastore and the replicas. The rollouts of {@code upgrade} replace the usual ones. */
    private void planWorkloads(ClusterPlanBuilder plan, Optional<VersionChange> upgrade) {
        Set<String> prepared = plan.ids();
        boolean sharesDatastore = plan.spec().dataStore().name().isPresent();
        List<ClusterObject> untouched = List.of();
        if (sharesDatastore) {
            plan.add(dataStore.admit(), plan.reasons().toAdmit());
        } else if (at(VersionChange.Position.INSTEAD_OF_BOTH_ROLLS, upgrade).isPresent()) {
            etcd.planWithoutRoll(plan);
        } else {
            untouched = etcd.plan(plan);
        }
        if (upgrade.isPresent()) {
            controlPlane.planAround(plan, upgrade.get().rollouts(), untouched);
        } else {
            // Only a new tenant starts etcd and its replicas at once. Existing data is checked before an API server
            // reads it.
            boolean waits = sharesDatastore
                    || EtcdPlanner.exists(plan)
                    || plan.observed().hasServed()
                    || plan.observed().mayServe();
            controlPlane.plan(plan, waits ? plan.ids() : prepared, untouched);
            if (plan.changesTenant() || !plan.observed().bootstrapped()) {
                plan.add(readiness.awaitRollout(), "of every replica");
            }
        }
        etcd.planAfterRollout(plan);
    }

    private void planContent(ClusterPlanBuilder plan) {
        bootstrap.plan(plan);
        plan.add(quota.enforce(), plan.observed().content().stored());
        // Wait for an earlier rollout only after the repairs above, because that rollout may never finish.
        if (plan.observed().unfinished() && !plan.hasAny(StepIds.AWAIT_ROLLOUT)) {
            plan.add(readiness.awaitRollout(), "an earlier rollout did not finish");
        }
        if (plan.changesTenant()) {
            Optional<String> warning = new BlockedIssuers(plan.spec()).warning();
            plan.add(
                    readiness.awaitReady(),
                    "of the whole control plane" + warning.map("; "::concat).orElse(""));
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
