package io.hcp.core.internal.cluster.controller;

import io.hcp.core.internal.cluster.certificates.CertificateStatus;
import io.hcp.core.internal.cluster.certificates.SecretExposure;
import io.hcp.core.internal.cluster.consistency.DataCheck;
import io.hcp.core.internal.cluster.encryption.KmsCoverage;
import io.hcp.core.internal.cluster.etcd.MemberReadiness;
import io.hcp.core.internal.cluster.failover.ReplicaSpread;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.probe.TenantProbe;
import io.hcp.core.internal.cluster.rotation.RotationStore;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.gateway.Lease;

/**
 * Updates the data record, and the status conditions that are not written by any step of a plan. This happens before
 * each operation, and after a spec was rejected.
 */
public record TenantConditions(
        DataCheck data,
        StatusWriter status,
        TenantProbe probe,
        CertificateStatus certificates,
        SecretExposure exposure,
        KmsCoverage kms,
        MemberReadiness members,
        RotationStore rotation,
        ReplicaSpread spread,
        ObjectCache cache) {
    public void beforeOperation(Lease lease) {
        data.update(lease);
        certificates.publish(lease);
        kms.update(lease);
        exposure.recheck(lease);
        probe.unpublishedReach().ifPresent(condition -> status.setCondition(lease, condition));
        rotation.publish(lease);
        publishHealth(lease);
    }

    public void afterRefusal(Lease lease) {
        exposure.check(lease);
        kms.update(lease);
        certificates.publish(lease);
        publishHealth(lease);
    }

    private void publishHealth(Lease lease) {
        cache.get(Kind.DEPLOYMENT, lease.tenant())
                .ifPresent(
                        deployment -> status.setReadyReplicas(lease, new DeploymentView(deployment).readyReplicas()));
        members.update(lease);
        spread.update(lease);
        probe.findings().unpublished().forEach(condition -> status.setCondition(lease, condition));
    }
}
