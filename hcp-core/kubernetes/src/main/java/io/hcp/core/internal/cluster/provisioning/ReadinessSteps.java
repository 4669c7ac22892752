package io.hcp.core.internal.cluster.provisioning;

import io.hcp.core.internal.cluster.certificates.SecretExposure;
import io.hcp.core.internal.cluster.certificates.ServedCertificates;
import io.hcp.core.internal.cluster.encryption.KmsCoverage;
import io.hcp.core.internal.cluster.etcd.EtcdStart;
import io.hcp.core.internal.cluster.etcd.MemberReadiness;
import io.hcp.core.internal.cluster.failover.ReplicaSpread;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.rollout.Rollout;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;

/** The steps that wait for the control plane. */
public record ReadinessSteps(
        Rollout rollout,
        ApiServers apiServers,
        EtcdStart etcd,
        ServedCertificates certificates,
        MemberReadiness members,
        SecretExposure exposure,
        KmsCoverage kms,
        ReplicaSpread spread) {
    private static final Duration READY_LIMIT = Duration.ofMinutes(4);

    /**
     * Returns the step that waits until every replica runs the planned Kubernetes version and serves the latest
     * certificates.
     */
    public ClusterStep awaitRollout() {
        return ClusterStep.of(StepIds.AWAIT_ROLLOUT, ClusterPlanBuilder.ROLLOUT, context -> {
            TenantRecord tenant = context.record();
            // When etcd is created or its pods are replaced, wait for all members instead of only a quorum. Every
            // member of a new etcd cluster must have started before the tenant serves clients.
            boolean needsAllMembers = (!tenant.bootstrapped() && etcd.mayBootstrap(context))
                    || context.isPlanned(StepIds.START_DATASTORE)
                    || context.isPlanned(StepIds.ROLL_DATASTORE);
            String versions = await(context, needsAllMembers);
            // Until a tenant has served, its version may change by any number of minors. Its first clients must not
            // reach an old replica that cannot read what the new ones store.
            if (!tenant.bootstrapped() && !context.isPlanned(StepIds.START_CONTROL_PLANE)) {
                rollout.oldReplicas().awaitShutdown();
            }
            // Unless the pods were just created, wait until they serve the latest certificates. This is needed even if
            // this plan issued none, because an earlier, interrupted operation may have done so.
            return context.isPlanned(StepIds.START_CONTROL_PLANE)
                    ? versions
                    : versions + "; " + certificates.await(tenant.spec());
        });
    }
    /**
     * Returns the step that waits like {@link #awaitRollout}, and then until the old replicas are gone.
     *
     * @param needsAllMembers whether to wait for all etcd members instead of a quorum
     */
    public ClusterStep awaitReplacement(boolean needsAllMembers) {
        return ClusterStep.of(StepIds.AWAIT_ROLLOUT, ClusterPlanBuilder.ROLLOUT, context -> {
            String versions = await(context, needsAllMembers);
            String served = certificates.await(context.spec());
            rollout.oldReplicas().awaitAll();
            return versions + "; " + served;
        });
    }

    private String await(StepContext context, boolean needsAllMembers) {
        return rollout.await(
                context, context.record(), needsAllMembers ? StatefulSetView::isReady : StatefulSetView::hasQuorum);
    }

    /**
     * Returns the step that waits until pods can be created in the tenant. The step then clears the status conditions
     * whose causes the operation has fixed.
     */
    public ClusterStep awaitReady() {
        return ClusterStep.of(StepTitles.AWAIT_READY, Duration.ofSeconds(3), context -> {
            apiServers.awaitReady(READY_LIMIT, context.plannedSpec());
            members.recheck(context.lease());
            exposure.recheck(context.lease());
            kms.update(context.lease());
            spread.publish(context.lease());
            return "every replica is ready, and pods can be created";
        });
    }
}
