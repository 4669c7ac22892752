package io.hcp.core.internal.spec;

import static io.hcp.core.internal.spec.DependentDefaults.CONTROL_PLANE;
import static io.hcp.core.internal.spec.DependentDefaults.ETCD;
import static io.hcp.core.internal.spec.DependentDefaults.exceeds;
import static io.hcp.core.internal.spec.DependentDefaults.replaces;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.DependentDefaults.Resources;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.Optional;
import java.util.stream.Stream;

/** Does for an update of a stored spec what {@link DependentDefaults} does for an edit with {@code kubectl}. No I/O. */
public final class UpdatedSpec {
    private UpdatedSpec() {}

    /**
     * Returns a changed copy of a stored spec without the outdated values that the library had chosen. The copy has
     * these values only because the stored spec is complete.
     */
    public static TenantControlPlane adjust(TenantControlPlane stored, TenantControlPlane changed) {
        TenantControlPlane spec = withoutOldKonnectivity(stored, changed);
        for (Resources component :
                Stream.concat(CONTROL_PLANE.stream(), Stream.of(ETCD)).toList()) {
            spec = withCappedRequests(component, stored, spec);
            Optional<Quantity> limit = memoryLimit(component, stored);
            if (limit.isPresent()
                    && limit.equals(memoryLimit(component, changed))
                    && limit.equals(defaultLimit(component, stored, stored))) {
                spec = withLimit(component, spec, defaultLimit(component, spec, stored));
            }
        }
        return spec;
    }

    /** Unsets the unchanged endpoint of Konnectivity if its Service is deleted or moved, and so loses its address. */
    private static TenantControlPlane withoutOldKonnectivity(TenantControlPlane stored, TenantControlPlane changed) {
        AddonsProfile before = stored.addons();
        AddonsProfile after = changed.addons();
        boolean isReplaced = !after.konnectivity()
                || before.konnectivitySharesService() != after.konnectivitySharesService()
                || replaces(
                        changed.networkProfile().exposure(),
                        stored.networkProfile().exposure());
        boolean isMoved = replaces(
                        changed.networkProfile().address(),
                        stored.networkProfile().address())
                && stored.networkProfile().address().equals(before.konnectivityAddress());
        if (!before.konnectivity() || !(isReplaced || isMoved)) {
            return changed;
        }
        boolean hasAssignedName =
                before.konnectivityAddress().filter(NodeProxy::isOfNodes).isPresent();
        return changed.withAddons(
                after.withKonnectivityAddress(ifChanged(after.konnectivityAddress(), before.konnectivityAddress()))
                        .withKonnectivityHostname(
                                hasAssignedName
                                        ? ifChanged(after.konnectivityHostname(), before.konnectivityHostname())
                                        : after.konnectivityHostname())
                        .withKonnectivityPort(
                                isReplaced
                                        ? ifChanged(after.konnectivityPort(), before.konnectivityPort())
                                        : after.konnectivityPort()));
    }

    private static <T> Optional<T> ifChanged(Optional<T> value, Optional<T> before) {
        return value.equals(before) ? Optional.empty() : value;
    }

    /** Lowers unchanged requests to new limits, as an {@code apply} without requests does. */
    private static TenantControlPlane withCappedRequests(
            Resources component, TenantControlPlane stored, TenantControlPlane changed) {
        ResourceProfile before = component.get().apply(stored);
        ResourceProfile after = component.get().apply(changed);
        if (!after.requests().equals(before.requests()) || after.limits().equals(before.limits())) {
            return changed;
        }
        ComputeResources requests = after.requests();
        ComputeResources limits = after.limits();
        return component
                .set()
                .apply(
                        changed,
                        after.withRequests(
                                requests.withCpu(exceeds(requests.cpu(), limits.cpu()) ? limits.cpu() : requests.cpu())
                                        .withMemory(
                                                exceeds(requests.memory(), limits.memory())
                                                        ? limits.memory()
                                                        : requests.memory())));
    }

    private static Optional<Quantity> memoryLimit(Resources component, TenantControlPlane spec) {
        return component.get().apply(spec).limits().memory();
    }

    private static Optional<Quantity> defaultLimit(
            Resources component, TenantControlPlane spec, TenantControlPlane stored) {
        return memoryLimit(
                component, ClusterDefaults.resolve(withLimit(component, spec, Optional.empty()), Optional.of(stored)));
    }

    private static TenantControlPlane withLimit(
            Resources component, TenantControlPlane spec, Optional<Quantity> limit) {
        ResourceProfile resources = component.get().apply(spec);
        return component
                .set()
                .apply(spec, resources.withLimits(resources.limits().withMemory(limit)));
    }
}
