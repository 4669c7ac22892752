package io.hcp.core.internal.cluster.state;

import io.hcp.api.Condition;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.ReconciledSpec;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.Map;
import java.util.Optional;

/** Finds the spec that a tenant was last reconciled to. No I/O. */
public final class LastSpec {
    private LastSpec() {}

    /**
     * Returns the last reconciled spec, which is normally stored in the status. The stored copy is ignored if an older
     * release of this library, which does not update it, has written the status since. Without a usable copy, returns
     * the current spec if the status says that it was applied.
     */
    public static Optional<Map<String, Object>> of(ClusterObject object) {
        Optional<JournalEntry> last = new StatusView(object).journal();
        return noted(object, last)
                .or(() -> last.filter(entry -> isDone(entry) && isObserved(object))
                        .map(entry -> object.object("spec")));
    }

    /**
     * Returns the service account issuer of the last reconciled spec. After a user changes the issuer with kubectl, the
     * previous issuer is stored nowhere else.
     */
    public static Optional<KubernetesProfile> issuer(ClusterObject object) {
        return of(object)
                .flatMap(spec -> object.with(spec, "spec").text("spec", "kubernetes", "serviceAccountIssuer"))
                .map(url ->
                        KubernetesProfile.builder().serviceAccountIssuer(url).build());
    }

    /**
     * Returns the API address of the last reconciled spec. The tenant keeps this address if the user removes it from
     * the spec.
     */
    public static Optional<IpAddress> address(ClusterObject object) {
        return of(object)
                .flatMap(spec -> object.with(spec, "spec").text("spec", "networkProfile", "address"))
                .map(IpAddress::parse)
                .filter(address -> !NodeProxy.isOfNodes(address));
    }

    private static Optional<Map<String, Object>> noted(ClusterObject object, Optional<JournalEntry> last) {
        return last.flatMap(entry -> ReconciledSpec.of(object)
                .filter(note -> entry.operation().id().equals(note.operation()))
                .map(ReconciledSpec::spec));
    }

    private static boolean isDone(JournalEntry entry) {
        return entry.operation().state() == OperationState.DONE
                && entry.operation().kind() != PlanKind.DELETE;
    }

    private static boolean isObserved(ClusterObject object) {
        return object.observedGeneration() == object.generation()
                && new StatusView(object)
                        .condition(Condition.RECONCILED)
                        .filter(condition -> condition.status() == Condition.Status.FALSE)
                        .isEmpty();
    }

    /** Whether the status records the current spec as the last reconciled one. */
    static boolean isRecorded(ClusterObject object) {
        return noted(object, new StatusView(object).journal())
                .filter(object.object("spec")::equals)
                .isPresent();
    }

    /**
     * Returns the spec of a custom resource with the version that runs, unless an upgrade is in progress. So a tenant
     * whose latest spec was rejected finishes or rolls back an upgrade, but does not start one.
     */
    static Map<String, Object> withoutNewUpgrade(ClusterObject object) {
        TenantResource tenant = new TenantResource(object);
        return tenant.recordIfIntact()
                .flatMap(record -> Optional.of(
                                UpgradeState.inProgress(object).isEmpty()
                                        ? RunningVersion.withoutUpgrade(tenant)
                                        : withoutNewTarget(record, object))
                        .filter(running -> !running.equals(record)))
                .map(running -> TenantResource.with(object, running))
                .orElse(object)
                .object("spec");
    }

    /** A plan that put a revocation or a repair first has accepted its spec, even if the new target is blocked. */
    private static TenantRecord withoutNewTarget(TenantRecord record, ClusterObject object) {
        return UpgradeState.stored(object)
                .filter(begun -> begun.isInProgress()
                        && begun.target().compareTo(record.spec().kubernetesVersion()) < 0)
                .map(begun ->
                        begun.inSpec() ? begun.target() : record.servedSpec().kubernetesVersion())
                .map(version -> record.withSpec(RunningVersion.specAt(record.spec(), version)))
                .orElse(record);
    }
}
