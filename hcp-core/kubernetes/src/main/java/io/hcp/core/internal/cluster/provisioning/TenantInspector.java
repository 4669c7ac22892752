package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.etcd.EtcdSpaceMonitor;
import io.hcp.core.internal.cluster.etcd.EtcdSpaceReport;
import io.hcp.core.internal.cluster.manifests.ManifestSteps;
import io.hcp.core.internal.cluster.plan.TenantContent;
import io.hcp.core.internal.cluster.probe.ProbeResult;
import io.hcp.core.internal.cluster.probe.QuotaSteps;
import io.hcp.core.internal.cluster.probe.StoredAmount;
import io.hcp.core.internal.cluster.probe.TenantProbe;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import java.util.Optional;

/**
 * Observes the state that requires a running tenant: its objects, its storage usage, and the free space in its etcd.
 */
public record TenantInspector(
        TenantResourceClient resource,
        TenantProbe probe,
        QuotaSteps quota,
        EtcdSpaceMonitor space,
        ManifestSteps manifests) {
    /**
     * Checks the manifests, the storage usage and etcd's free space for a new plan. The state of the library's own
     * objects in the tenant is not read again, but comes from the latest probe.
     */
    TenantContent observe(TenantControlPlane desired) {
        return content(manifestsToApply(desired), quota.measure(desired), space.measure(desired));
    }
    /** Returns the latest observations, and sends no request. */
    public TenantContent latest() {
        return content(
                manifests.latestReason().get(),
                quota.latest().get(),
                space.latest().get());
    }

    private TenantContent content(
            Optional<String> manifestReason, Optional<StoredAmount> stored, Optional<EtcdSpaceReport> etcd) {
        ProbeResult probed = probe.latest();
        return new TenantContent(
                probed.changedRoles(),
                probed.changedOthers(),
                stored.filter(StoredAmount::isDue).map(StoredAmount::text),
                etcd.filter(EtcdSpaceReport::isDue)
                        .map(report -> report.condition().message()),
                manifestReason);
    }

    private Optional<String> manifestsToApply(TenantControlPlane spec) {
        return manifests.reasonToApply(spec, probe.latest().isSilent() || probe.isReportedSilent());
    }
    /**
     * Runs the periodic checks on a tenant that is not being changed. Returns false if the checks should be repeated
     * soon, for example because the tenant did not answer or is nearly out of space.
     */
    public boolean inspect() {
        boolean answered = probe.probe().filter(ProbeResult::missedLast).isEmpty();
        boolean hasSpace = space.hasSpace(quota.databaseBytes().get().orElse(0L));
        boolean applied = !answered
                || resource.known()
                        .flatMap(tenant -> AcceptedSpecs.last(tenant.object()))
                        .map(this::manifestsToApply)
                        .orElseGet(manifests.latestReason()::get)
                        .isEmpty();
        return answered
                && !probe.findings().kmsFails().get().orElse(false)
                && hasSpace
                && applied
                && quota.latest().get().filter(StoredAmount::isNearlyFull).isEmpty();
    }
    /** Whether the latest observations found anything to repair or to write to the status. */
    public boolean needsReconcile() {
        return !latest().equals(TenantContent.WELL) || probe.needsReconcile();
    }
}
