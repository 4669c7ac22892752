package io.hcp.core.internal.cluster.state;

import io.hcp.api.Condition;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.PerformanceProfile;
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
import java.util.stream.Stream;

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
                .map(ReconciledSpec::spec)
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

    /** Returns the performance profile of the last reconciled spec. The tenant keeps it if the user removes the field. */
    public static Optional<PerformanceProfile> performanceProfile(ClusterObject object) {
        return of(object)
                .flatMap(spec -> object.with(spec, "spec").text("spec", "controlPlane", "performanceProfile"))
                .flatMap(name -> Stream.of(PerformanceProfile.values())
                        .filter(profile -> profile.toString().equals(name))
                        .findFirst());
    }

    /**
     * Returns the last reconciled spec with the {@code spec.controlPlane} with which the tenant was last ready. Empty
     * if that spec has it already, or if it is unknown.
     */
    public static Optional<Map<String, Object>> withLastReadyControlPlane(ClusterObject object) {
        return noted(object, new StatusView(object).journal())
                .flatMap(note -> note.readyControlPlane()
                        .map(ready -> object.with(note.spec(), "spec")
                                .with(ready, "spec", "controlPlane")
                                .object("spec")));
    }

    private static Optional<ReconciledSpec> noted(ClusterObject object, Optional<JournalEntry> last) {
        return last.flatMap(entry ->
                ReconciledSpec.of(object).filter(note -> entry.operation().id().equals(note.operation())));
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
                .filter(note -> note.spec().equals(object.object("spec")))
                .isPresent();
    }

    /**
     * Returns an accepted spec with the version that runs, unless an upgrade is in progress. So a tenant whose latest
     * spec was rejected finishes or rolls back an upgrade, but does not start one.
     *
     * @param accepted the custom resource with the accepted spec
     * @param rejected the custom resource as the user wrote it
     */
    static Map<String, Object> withoutNewUpgrade(ClusterObject accepted, ClusterObject rejected) {
        TenantResource tenant = new TenantResource(accepted);
        return tenant.recordIfIntact()
                .flatMap(record -> Optional.of(
                                UpgradeState.inProgress(accepted).isEmpty()
                                        ? RunningVersion.withoutUpgrade(tenant)
                                        : withoutNewTarget(record, accepted, rejected))
                        .filter(running -> !running.equals(record)))
                .map(running -> TenantResource.with(accepted, running))
                .orElse(accepted)
                .object("spec");
    }

    /**
     * Stops at the version that has begun if the user no longer wants the upgrade's target. The accepted spec can have
     * the new target too, because a plan that puts a revocation or a repair first accepts it unchecked.
     */
    private static TenantRecord withoutNewTarget(TenantRecord record, ClusterObject accepted, ClusterObject rejected) {
        return UpgradeState.stored(accepted)
                .filter(upgrade -> Stream.of(accepted, rejected)
                        .flatMap(object -> UpgradeState.specVersion(object).stream())
                        .anyMatch(upgrade::isRedirectedBy))
                .map(upgrade -> record.withSpec(RunningVersion.specAt(record.spec(), upgrade.begunVersion(accepted))))
                .orElse(record);
    }
}
