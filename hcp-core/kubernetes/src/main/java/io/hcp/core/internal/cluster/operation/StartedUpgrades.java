package io.hcp.core.internal.cluster.operation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Optional;

/**
 * Remembers which TenantOperations have started an upgrade, by name and spec. {@link UpgradeState} has only the UID of
 * the last one, so a copy from a backup or from Git would count as the user's request to try a failed release again.
 */
record StartedUpgrades(UnderCluster cluster, Time time, Lease lease) {
    /** Records the request in the tenant's custom resource if it has started the last upgrade. Idempotent. */
    void record(Request request) {
        boolean isMissing = tenant(request)
                .filter(tenant -> DoneOperations.doneAt(tenant, request).isEmpty())
                .flatMap(UpgradeState::stored)
                .flatMap(UpgradeState::request)
                .filter(uid -> request.object().uid().equals(Optional.of(uid)))
                .isPresent();
        if (isMissing) {
            String now = cluster.serverTime(time.instant()).toString();
            new OperationTarget(cluster, lease).edit(request, tenant -> DoneOperations.with(tenant, request, now));
        }
    }

    /** Throws if the request has already started an upgrade, and one of the releases on its path has failed. */
    void requireNoRetry(Request request, List<KubernetesVersion> path) {
        tenant(request)
                .filter(tenant -> DoneOperations.doneAt(tenant, request).isPresent())
                .flatMap(UpgradeState::of)
                .flatMap(state -> path.stream().filter(state.failed()::contains).findFirst())
                .ifPresent(version -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "a TenantOperation with the same name and spec has already started this upgrade, and release %s has failed"
                                    .formatted(version),
                            "fix the cause, then create a TenantOperation with a different name");
                });
    }

    private Optional<ClusterObject> tenant(Request request) {
        return cluster.objects().get(Kind.TENANT, request.tenant());
    }
}
