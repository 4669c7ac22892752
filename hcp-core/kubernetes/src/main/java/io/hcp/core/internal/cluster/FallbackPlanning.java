package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.LastSpec;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.upgrade.UpgradeOperations;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.rules.ClusterRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Plans a reconcile with another spec if the spec in the custom resource cannot be applied. */
record FallbackPlanning(
        TenantPlanning planning,
        TenantResourceClient resource,
        TenantReader reader,
        UpgradeOperations operations,
        ObservedChanges changes,
        ClusterJournal journal) {
    private static final Set<ErrorKind> ROLLOUT_FAILURES =
            Set.of(ErrorKind.TIMEOUT, ErrorKind.COMPONENT_FAILED, ErrorKind.COMPONENT_UNAVAILABLE);

    /** Plans with the last accepted spec, or with the stored one if only its version has to wait. */
    Optional<ClusterPlan> afterRefusal(HcpException refusal) {
        Optional<ClusterObject> valid = waitingForOperation();
        return plan(
                tenant -> valid.filter(checked -> checked.generation() == tenant.generation())
                        .map(checked -> checked.object("spec"))
                        .or(() -> LastSpec.of(tenant)),
                refusal,
                UnaryOperator.identity());
    }

    /**
     * Returns the custom resource with its validated spec, if that spec waits only for a TenantOperation, which in turn
     * waits for an unfinished upgrade. The last accepted spec may be unknown, or the reason why that upgrade is stuck.
     */
    private Optional<ClusterObject> waitingForOperation() {
        Optional<Obstacle> blocker = resource.known()
                .filter(tenant -> UpgradeState.inProgress(tenant.object()).isPresent())
                .flatMap(TenantResource::recordIfIntact)
                .flatMap(record -> operations.blocker(record.spec()));
        if (blocker.isEmpty()) {
            return Optional.empty();
        }
        try {
            StoredTenant stored = reader.read();
            Plan plan = planning.toReconcile(stored).plan();
            return stored.resource()
                    .filter(any -> plan.obstacles().equals(List.of(blocker.get())))
                    .map(tenant -> TenantResource.with(
                            tenant.object(), tenant.record().withSpec(stored.located(plan.wanted()))));
        } catch (HcpException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty(); // The spec is invalid, which the status already reports.
        }
    }

    /**
     * Plans a pending revocation after a rollout has failed. New keys need new pods, so these get the
     * {@code spec.controlPlane} with which the tenant was last ready. The rest of the spec stays, because it may
     * already be in effect. The plan ends by reporting the failure again.
     */
    Optional<ClusterPlan> afterFailure(Plan failed, HcpException failure) {
        if (failed.kind() != PlanKind.RECONCILE || !ROLLOUT_FAILURES.contains(failure.kind())) {
            return Optional.empty();
        }
        try {
            Optional<ClusterPlan> planned = RotationText.isRevoking(
                            reader.cache().secrets())
                    ? plan(FallbackPlanning::withLastReadyPods, failure, requested -> endingWith(failure, requested))
                    : Optional.empty();
            planned.ifPresent(work -> journal.executing(work.plan().wanted()));
            return planned;
        } catch (HcpException e) {
            failure.addSuppressed(e);
            return Optional.empty();
        }
    }

    /** Returns empty while replicas of a new version are being checked, and if the two specs do not fit together. */
    private static Optional<Map<String, Object>> withLastReadyPods(ClusterObject tenant) {
        return LastSpec.withLastReadyControlPlane(tenant)
                .filter(any -> UpgradeState.stored(tenant)
                        .filter(upgrade -> upgrade.isInProgress() && !upgrade.isRollingBack())
                        .isEmpty())
                .filter(spec -> new TenantResource(tenant.with(spec, "spec"))
                        .recordIfIntact()
                        .filter(record -> SpecValidator.problems(record.spec(), ClusterRules.ALL)
                                .isEmpty())
                        .isPresent());
    }

    private static RequestedChanges endingWith(HcpException failure, RequestedChanges requested) {
        ClusterStep report = ClusterStep.of("report failed rollout", Duration.ZERO, context -> {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the revocation ran with the previous spec.controlPlane, because the new one did not start: "
                            + failure.problem(),
                    "correct spec.controlPlane, or fix the cause and reconcile the tenant");
        });
        return new RequestedChanges(
                        requested
                                .rotation()
                                .andThen(plan -> plan.add(report, "the new spec.controlPlane is not applied")),
                        requested.position(),
                        requested.upgrade())
                .withSleep(requested.sleep());
    }

    private Optional<ClusterPlan> plan(
            Function<ClusterObject, Optional<Map<String, Object>>> fallback,
            HcpException cause,
            UnaryOperator<RequestedChanges> adjust) {
        Optional<ClusterPlan> planned = Optional.empty();
        try {
            if (resource.useFallbackSpec(fallback, Finding.of(cause))) {
                planned = planning.toFallbackSpec(adjust);
            }
            // Request another reconcile, because the stored spec may work once this plan has run.
            planned.ifPresent(any -> changes.add());
            return planned;
        } finally {
            if (planned.isEmpty()) {
                resource.useWrittenSpec();
            }
        }
    }
}
