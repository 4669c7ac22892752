package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The steps of an upgrade. The replicas go first and etcd after them: API servers of one minor read what those of the next have stored, but
 * etcd cannot go back. Each step can be repeated.
 */
record UpgradeSteps(StepContext step) {
    /** After these an upgrade goes on where it was. */
    private static final Set<ErrorKind> INTERRUPTIONS =
            Set.of(ErrorKind.CANCELLED, ErrorKind.CONFLICT, ErrorKind.LOCKED, ErrorKind.IO);

    String tryOut() {
        UpgradeState state = state();
        ClusterSteps steps = convergence().plan(described(state.reached()));
        StepContext present = steps.context();
        try {
            if (!present.planned().plan().isEmpty()) {
                String unused = convergence().run(described(state.reached()));
            }
            state.remaining()
                    .forEach(version -> new NewImages(present).beforeUpgrade(present.objects(described(version))));
        } catch (HcpException e) {
            if (!INTERRUPTIONS.contains(e.kind())) {
                record(found -> found.failing(StatusText.cut(String.valueOf(e.getMessage())))
                        .ended());
            }
            throw e;
        }
        record(UpgradeState::asTried);
        return "of " + state.remaining();
    }

    String upgrade(KubernetesVersion version) {
        UpgradeState state = state();
        if (!state.remaining().contains(version)) {
            return "done before";
        }
        if (!state.reached().equals(version) && hasEtcdOf(version) && !hasEtcdOf(state.reached())) {
            record(UpgradeState::withReplicasUpgraded); // as by a restore meanwhile; there is no way back
        } else if (state.problem().isEmpty() && !state.reached().equals(version)) {
            replaceReplicas(version);
        }
        if (state().problem().isPresent()) {
            throw takeBack(state(), version);
        }
        String replicas = convergence().run(described(version));
        step.cache().journal().writeNow(); // no later plan awaits a rollout, which is what notes the version
        record(UpgradeState::advanced);
        return replicas;
    }

    private boolean hasEtcdOf(KubernetesVersion version) {
        String tag = ":v" + ReleaseCatalog.bundled().require(described(version)).etcdVersion();
        return step
                .cluster()
                .objects()
                .get(Kind.STATEFUL_SET, step.cache().names().etcd())
                .stream()
                .flatMap(set -> set.objects("spec", "template", "spec", "containers").stream())
                .anyMatch(container -> String.valueOf(container.get("image")).contains(tag));
    }

    private void replaceReplicas(KubernetesVersion version) {
        StepContext next = describe(version);
        next.approved().edit(step.lease(), TenantRecord::asServed);
        try {
            new CheckedRollout(next).run();
            record(UpgradeState::withReplicasUpgraded);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.COMPONENT_FAILED) {
                throw e;
            }
            record(found -> found.failing(StatusText.cut(Finding.of(e).problem())));
        }
    }

    /** The definition lets the version go back only to the one that the status says was served last. */
    private HcpException takeBack(UpgradeState state, KubernetesVersion failed) {
        step.cache()
                .resource()
                .editRecord(
                        step.lease(),
                        tenant -> tenant.withSpec(described(state.reached()))
                                .asServed()
                                .withSpec(tenant.spec()));
        step.cache().journal().writeNow();
        StepContext former = describe(state.reached());
        String unused = former.apply(former.desired(former.nextRollout()).controlPlane())
                + convergence().run(described(state.reached()));
        record(UpgradeState::ended);
        return new HcpException(
                ErrorKind.COMPONENT_FAILED,
                "the upgrade of tenant \"%s\" to %s was taken back, and it runs %s: %s"
                        .formatted(
                                step.cache().names().tenant(),
                                failed,
                                state.reached(),
                                state.problem().orElse("")),
                "remove the cause, or choose another release; then upgrade again");
    }

    /** Stores a version and the files of its pods; returns what steps with it work with. */
    private StepContext describe(KubernetesVersion version) {
        ClusterSteps steps = convergence().plan(described(version));
        String unused = steps.carryOut(ClusterTask.RECORD);
        if (steps.context()
                .isPlanned(ClusterTask.CREATE_KEY)) { // the spec was edited while the upgrade was interrupted
            unused = steps.carryOut(ClusterTask.CREATE_KEY);
        }
        unused = steps.carryOut(ClusterTask.ISSUE);
        return steps.context();
    }

    private TenantControlPlane described(KubernetesVersion version) {
        return step.approved().wanted().withKubernetesVersion(version);
    }

    private Convergence convergence() {
        return new Convergence(step);
    }

    private UpgradeState state() {
        return of(step.cache().resource().require().object());
    }

    private void record(UnaryOperator<UpgradeState> change) {
        step.cache().resource().edit(step.lease(), own -> change.apply(of(own)).on(own));
    }

    private UpgradeState of(ClusterObject own) {
        return UpgradeState.of(own).orElseThrow(step.approved()::changed);
    }
}
