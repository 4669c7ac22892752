package io.hcp.core.internal.spec.rules;

import io.hcp.api.error.Problem;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.util.Optional;

/** Replaces remedies that an existing tenant cannot follow, because they would change an immutable field. */
public final class ExistingTenantRemedies {
    private ExistingTenantRemedies() {}

    /** Returns a problem of {@code desired} with a remedy that works for the tenant that has spec {@code stored}. */
    public static Problem adapt(Problem problem, TenantControlPlane stored, TenantControlPlane desired) {
        Optional<Quantity> size = stored.dataStore().etcd().storage().size();
        if (problem.code().equals("StorageTooSmall")
                && size.isPresent()
                && size.get().bytes() / 2
                        < EtcdQuota.of(desired.dataStore().etcd()).bytes()) {
            return Problem.of(
                    problem.code(),
                    "spec.dataStore.etcd.quotaBackendBytes",
                    EtcdQuota.of(desired.dataStore().etcd()),
                    ("use at most %s, half of the tenant's storage.size of %s, which cannot be changed; for a larger"
                                    + " quota, take a snapshot, delete the tenant, and restore the snapshot into a larger datastore")
                            .formatted(half(size.get()), size.get()));
        }
        boolean isNodeMask =
                (problem.code().equals("CidrTooSmall") || problem.code().equals("CidrTooLarge"))
                        && problem.path().startsWith("spec.networkProfile.podCidrs")
                        && stored.networkProfile()
                                .podCidrs()
                                .equals(desired.networkProfile().podCidrs());
        return isNodeMask
                ? new Problem(
                        problem.code(),
                        problem.path(),
                        problem.value(),
                        "podCidrs cannot be changed, so set node-cidr-mask-size in controlPlane.controllerManager.extraArgs"
                                + " to at least this prefix length, and for IPv6 to at most 16 more")
                : problem;
    }

    private static String half(Quantity size) {
        long mebibytes = size.bytes() >> 21;
        return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
    }
}
