package io.hcp.core.internal.spec.rules;

import io.hcp.api.error.Problem;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.util.Optional;

/** Replaces remedies that an existing tenant may be unable to follow, because a field is immutable or restricted. */
public final class ExistingTenantRemedies {
    private ExistingTenantRemedies() {}

    /** Returns a problem of {@code desired} with a remedy that works for the tenant that has spec {@code stored}. */
    public static Problem adapt(Problem problem, TenantControlPlane stored, TenantControlPlane desired) {
        Optional<Quantity> size = stored.dataStore().etcd().storage().size();
        Quantity quota = EtcdQuota.of(desired.dataStore().etcd());
        if (problem.code().equals("StorageTooSmall")
                && size.isPresent()
                && size.get().bytes() / 2 < quota.bytes()) {
            return Problem.of(
                    problem.code(),
                    "spec.dataStore.etcd.quotaBackendBytes",
                    quota,
                    ("raise storage.size to at least %s, or use at most %s, half of the tenant's storage.size of %s; if"
                                    + " the StorageClass cannot expand volumes, take a snapshot, delete the tenant, and"
                                    + " restore the snapshot into a larger datastore, or move the tenant to another one")
                            .formatted(twice(quota), half(size.get()), size.get()));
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
        return text(size.bytes() >> 21);
    }

    /** Rounds up to whole mebibytes. */
    private static String twice(Quantity size) {
        return text(((size.bytes() - 1) >> 19) + 1);
    }

    private static String text(long mebibytes) {
        return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
    }
}
