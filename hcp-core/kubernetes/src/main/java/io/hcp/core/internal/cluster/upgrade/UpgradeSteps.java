package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.provisioning.Convergence;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rollout.ImageTrial;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.status.StatusText;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The steps of a staged upgrade. The control plane replicas are upgraded before etcd, because only the replicas can be
 * rolled back. An API server can read data that the next minor version has stored, but etcd cannot be downgraded.
 */
public record UpgradeSteps(
        TenantResourceClient resource,
        TenantWorkloads workloads,
        ClusterJournal journal,
        ImageTrial images,
        Convergence convergence,
        CheckedRollout rollout) {
    /** The errors that only interrupt an upgrade. After such an error, the upgrade resumes where it stopped. */
    private static final Set<ErrorKind> INTERRUPTIONS =
            Set.of(ErrorKind.CANCELLED, ErrorKind.CONFLICT, ErrorKind.LOCKED, ErrorKind.IO);

    /**
     * Checks that the images of all remaining versions can be pulled, and that the cluster has capacity for one more
     * replica. The test pod requests the same resources as a replica.
     */
    ClusterStep tryImages() {
        return ClusterStep.changingSpec("try images and room", Duration.ofSeconds(10), context -> {
            UpgradeState state = state();
            StepContext present = convergence.plan(context, specAt(context, state.reached()));
            try {
                if (!present.plan().plan().isEmpty()) {
                    convergence.run(context, specAt(context, state.reached()));
                }
                state.remaining()
                        .forEach(version -> images.beforeUpgrade(present, present.objects(specAt(context, version))));
            } catch (HcpException e) {
                if (!INTERRUPTIONS.contains(e.kind())) {
                    record(
                            context,
                            stored -> stored.failing(StatusText.cut(String.valueOf(e.getMessage())))
                                    .ended());
                }
                throw e;
            }
            record(context, UpgradeState::asTried);
            return "checked for versions " + state.remaining();
        });
    }
    /** Replaces and checks the replicas one at a time, and then upgrades etcd and the add-ons. */
    ClusterStep upgradeTo(KubernetesVersion version) {
        return ClusterStep.changingSpec(
                        "upgrade to " + version, Duration.ofMinutes(2), context -> upgrade(context, version))
                .losing("once every replica has passed its check, the upgrade cannot be rolled back");
    }

    private String upgrade(StepContext context, KubernetesVersion version) {
        UpgradeState state = state();
        if (!state.remaining().contains(version)) {
            return "already done";
        }
        if (!state.reached().equals(version)
                && hasEtcdOf(specAt(context, version))
                && !hasEtcdOf(specAt(context, state.reached()))) {
            // etcd already runs the new version, for example after a restore, so a rollback is no longer possible.
            record(context, UpgradeState::withReplicasUpgraded);
        } else if (state.problem().isEmpty() && !state.reached().equals(version)) {
            replaceReplicas(context, version);
        }
        if (state().problem().isPresent()) {
            throw rollBack(context, state(), version);
        }
        String replicas = convergence.run(context, specAt(context, version));
        journal.writeNow(); // Write status.version now, because no later step would report it.
        record(context, UpgradeState::advanced);
        return replicas;
    }

    private boolean hasEtcdOf(TenantControlPlane spec) {
        String tag = ":v" + ReleaseCatalog.bundled().require(spec).etcdVersion();
        return workloads.etcd().stream()
                .flatMap(set -> set.template().containers().stream())
                .anyMatch(container -> container.image().contains(tag));
    }

    private void replaceReplicas(StepContext context, KubernetesVersion version) {
        StepContext next = convergence.prepare(context, specAt(context, version));
        next.editRecord(TenantRecord::asServed);
        try {
            rollout.run(next);
            record(context, UpgradeState::withReplicasUpgraded);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.COMPONENT_FAILED) {
                throw e;
            }
            record(
                    context,
                    stored -> stored.failing(StatusText.cut(Finding.of(e).problem())));
        }
    }
    /**
     * Rolls back to the last version that passed its checks. The status is updated first, because the CRD's validation
     * allows a downgrade only to the version that the status reports as last served.
     */
    private HcpException rollBack(StepContext context, UpgradeState state, KubernetesVersion failed) {
        TenantControlPlane former = specAt(context, state.reached());
        resource.editRecord(
                context.lease(), tenant -> tenant.withSpec(former).asServed().withSpec(tenant.spec()));
        journal.writeNow();
        StepContext back = convergence.prepare(context, former);
        back.applyAll(back.desired(back.nextRollout()).controlPlane());
        convergence.run(context, former);
        record(context, UpgradeState::ended);
        return new HcpException(
                ErrorKind.COMPONENT_FAILED,
                "the upgrade of tenant \"%s\" to %s was rolled back, and the tenant runs %s: %s"
                        .formatted(
                                former.name(),
                                failed,
                                state.reached(),
                                state.problem().orElse("")),
                "fix the cause, or choose another release; then upgrade again");
    }

    private static TenantControlPlane specAt(StepContext context, KubernetesVersion version) {
        return context.plannedSpec().withKubernetesVersion(version);
    }

    private UpgradeState state() {
        return stateOf(resource.require().object());
    }

    private void record(StepContext context, UnaryOperator<UpgradeState> change) {
        resource.edit(context.lease(), object -> change.apply(stateOf(object)).on(object));
    }

    private UpgradeState stateOf(ClusterObject object) {
        return UpgradeState.of(object).orElseThrow(resource::changedMeanwhile);
    }
}
