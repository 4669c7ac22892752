package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.provisioning.ControlPlaneSteps;
import io.hcp.core.internal.cluster.provisioning.RenderRevisionUpgrade;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.status.StatusText;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The steps of an upgrade. The control plane replicas are upgraded before etcd, because only the replicas can be rolled
 * back. An API server can read data that the next minor version has stored, but etcd cannot be downgraded.
 */
public record UpgradeSteps(
        TenantResourceClient resource,
        ClusterJournal journal,
        StatusWriter status,
        ControlPlaneSteps controlPlane,
        CheckedRollout rollout,
        SnapshotBeforeUpgrade snapshot,
        UpgradeOperations operations) {
    /** The errors that only interrupt an upgrade. After such an error, the upgrade resumes where it stopped. */
    private static final Set<ErrorKind> INTERRUPTIONS =
            Set.of(ErrorKind.CANCELLED, ErrorKind.CONFLICT, ErrorKind.LOCKED, ErrorKind.IO);

    private static final Duration WRITE = Duration.ofMillis(100);

    /**
     * Checks that the images of all remaining versions can be pulled, and that the cluster has capacity for one more
     * replica. A failure ends the requested upgrade.
     */
    ClusterStep tryImagesAndRoom(UpgradeState state) {
        return ClusterStep.of("try images and room", Duration.ofSeconds(10), context -> {
            try {
                state.remaining()
                        .forEach(version -> controlPlane
                                .images()
                                .beforeUpgrade(context, context.at(version).objects()));
            } catch (HcpException e) {
                if (!INTERRUPTIONS.contains(e.kind())) {
                    record(context, stored -> stored.stopped(StatusText.cut(String.valueOf(e.getMessage()))));
                }
                throw e;
            }
            int revision = context.record().renderRevision();
            record(context, stored -> stored.asTried().withFormerRevision(revision));
            return "checked for versions " + state.remaining();
        });
    }

    /** Checks the images for a version in the spec. After a failure, the next reconcile tries again. */
    ClusterStep tryImages(UpgradeState state) {
        return ClusterStep.of("try images", Duration.ofSeconds(10), context -> {
            state.remaining().forEach(version -> controlPlane.images().beforeVersionChange(context.at(version)));
            return "checked for versions " + state.remaining();
        });
    }

    ClusterStep takeSnapshot() {
        return ClusterStep.of("take snapshot", Duration.ofSeconds(10), snapshot::take);
    }

    ClusterStep begin(PendingUpgrade upgrade) {
        return ClusterStep.of("begin upgrade", WRITE, context -> {
            UpgradeState planned = upgrade.state();
            boolean isReconcile = context.plan().plan().kind() == PlanKind.RECONCILE;
            if (upgrade.isNew()
                    && isReconcile
                    && operations.blocker(context.plannedSpec()).isPresent()) {
                throw context.changedMeanwhile(); // The TenantOperation has arrived since planning.
            }
            int revision = planned.formerRevision().orElse(context.record().renderRevision());
            journal.writeNow(); // If a later edit is rejected, the upgrade continues with the spec that the status has.
            resource.edit(context.lease(), (upgrade.isNew() ? planned.withFormerRevision(revision) : planned)::on);
            upgrade.findings().warnings().forEach(warning -> status.warn(context.lease(), "UpgradeWarning", warning));
            return "from " + planned.reached() + " through " + planned.remaining();
        });
    }

    static String idOf(KubernetesVersion version) {
        return "upgrade to " + version;
    }

    /** Replaces and checks the replicas one at a time. If one fails, marks the upgrade for rollback and throws. */
    ClusterStep upgradeTo(KubernetesVersion version) {
        return ClusterStep.changingSpec(idOf(version), Duration.ofMinutes(2), context -> {
                    storeVersion(context, version, state -> state.next().equals(version) && !state.isRollingBack());
                    controlPlane.certificates().issue(context, context.record());
                    // The new replicas need etcd's Service. Its StatefulSet must wait for them.
                    context.applyAll(context.desired().datastore().stream()
                            .filter(object -> !object.kind().equals(Kind.STATEFUL_SET))
                            .toList());
                    controlPlane.prepare(context);
                    try {
                        String checked = rollout.run(context);
                        record(context, state -> expect(state, version).withReplicasUpgraded());
                        return checked;
                    } catch (HcpException e) {
                        if (e.kind() == ErrorKind.COMPONENT_FAILED) {
                            record(
                                    context,
                                    state -> expect(state, version)
                                            .rollingBack(
                                                    StatusText.cut(Finding.of(e).problem())));
                        }
                        throw e;
                    }
                })
                .losing("once every replica has passed its check, the upgrade cannot be rolled back");
    }

    private UpgradeState expect(UpgradeState state, KubernetesVersion next) {
        if (!state.next().equals(next)) {
            throw resource.changedMeanwhile();
        }
        return state;
    }

    ClusterStep finish() {
        return ClusterStep.of("finish upgrade", WRITE, context -> {
            KubernetesVersion version = context.spec().kubernetesVersion();
            journal.writeNow(); // The status must report the version before the upgrade counts as done.
            resource.edit(
                    context.lease(),
                    object -> withCheckedTarget(object)
                            .map(state -> state.advanced().on(object))
                            .orElse(object));
            return "version " + version;
        });
    }

    /**
     * Gives the Deployment the last version that passed its checks. The status is updated first, because the CRD's
     * validation allows a downgrade only to the version that the status reports as last served.
     */
    ClusterStep revert(UpgradeState planned) {
        return ClusterStep.changingSpec("revert to " + planned.reached(), Duration.ofMillis(500), context -> {
            context.editRecord(tenant -> withFormerRevision(tenant, planned).asServed());
            journal.writeNow();
            storeVersion(context, planned.reached(), UpgradeState::isRollingBack);
            if (!context.plan().has(StepIds.ROLL_CONTROL_PLANE)) {
                return "no replica has to be replaced";
            }
            // The later rollout step would first start a pod to try the images, for which there may be no room.
            controlPlane.certificates().issue(context, context.nextRollout());
            return context.applyAll(context.desired(context.nextRollout()).controlPlane());
        });
    }

    /**
     * With its former render revision, the tenant keeps the old replicas that still run. Rotated keys need revision 3.
     */
    private TenantRecord withFormerRevision(TenantRecord tenant, UpgradeState state) {
        boolean isRotated = controlPlane.apiServers().cache().secrets().isRotated();
        int former = Math.max(
                state.formerRevision().orElse(tenant.renderRevision()),
                isRotated ? Blueprint.FIRST_VERSIONS_REVISION + 1 : 0);
        return tenant.withRenderRevision(RenderRevisionUpgrade.least(tenant.withRenderRevision(former)));
    }

    /** Ends the upgrade, and fails, because the tenant has not got the version that the user asked for. */
    ClusterStep endRollback(UpgradeState state) {
        return ClusterStep.of("end failed upgrade", WRITE, context -> {
            record(context, stored -> expect(stored, state.next()).ended());
            if (state.inSpec() && context.plannedSpec().kubernetesVersion().equals(state.reached())) {
                return "the spec has the version that the tenant runs";
            }
            throw new HcpException(
                    ErrorKind.COMPONENT_FAILED,
                    "the upgrade of tenant \"%s\" to %s was rolled back, and the tenant runs %s: %s"
                            .formatted(
                                    context.plannedSpec().name(),
                                    state.next(),
                                    state.reached(),
                                    state.problem().orElse("")),
                    "fix the cause, or choose another release; then upgrade again");
        });
    }

    /** Reports a blocker of the upgrade at the end of a plan that has more urgent work. After a conflict, the engine plans again. */
    ClusterStep refuse(Obstacle blocker) {
        return ClusterStep.of(
                blocker.kind() == ErrorKind.CONFLICT ? "plan upgrade" : "refuse upgrade", WRITE, context -> {
                    throw blocker.asException();
                });
    }

    /** Writes a version to the spec, unless the spec names the target. Throws if the upgrade is not as planned. */
    private void storeVersion(StepContext context, KubernetesVersion version, Predicate<UpgradeState> isAsPlanned) {
        resource.edit(context.lease(), object -> {
            UpgradeState state =
                    UpgradeState.inProgress(object).filter(isAsPlanned).orElseThrow(resource::changedMeanwhile);
            TenantRecord tenant = new TenantResource(object).record();
            return state.inSpec()
                    ? object
                    : TenantResource.with(object, tenant.withSpec(tenant.spec().withKubernetesVersion(version)));
        });
        context.announceSpec();
    }

    private void record(StepContext context, UnaryOperator<UpgradeState> change) {
        resource.edit(
                context.lease(),
                object -> change.apply(withCheckedTarget(object).orElseThrow(resource::changedMeanwhile))
                        .on(object));
    }

    /**
     * Returns the upgrade in progress, without a target that a user has put into the spec since it began. Only
     * {@link #begin} may store a target, because a stored one counts as checked.
     */
    private static Optional<UpgradeState> withCheckedTarget(ClusterObject tenant) {
        return UpgradeState.inProgress(tenant)
                .map(adjusted -> UpgradeState.stored(tenant)
                        .filter(stored -> stored.isInProgress() && stored.next().equals(adjusted.next()))
                        .filter(stored ->
                                !List.of(stored.target(), adjusted.reached()).contains(adjusted.target()))
                        .orElse(adjusted));
    }
}
