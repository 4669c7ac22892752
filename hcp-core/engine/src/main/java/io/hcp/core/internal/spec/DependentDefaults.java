package io.hcp.core.internal.spec;

import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Updates the assigned values that depend on a field which the user has changed with {@code kubectl}, such as the
 * memory limit that follows the request. In a Java {@code apply}, {@link ClusterDefaults} does the same. Values whose
 * inputs are unchanged stay as they are. No I/O.
 *
 * @param written the spec in the custom resource
 * @param previous the complete spec before the change, if it is known
 */
public record DependentDefaults(TenantControlPlane written, Optional<TenantControlPlane> previous) {
    /** Reads and writes the resources of one component. */
    record Resources(
            Function<TenantControlPlane, ResourceProfile> get,
            BiFunction<TenantControlPlane, ResourceProfile, TenantControlPlane> set) {}

    static final Resources ETCD = new Resources(
            spec -> spec.dataStore().etcd().resources(),
            (spec, value) -> spec.withDataStore(
                    spec.dataStore().withEtcd(spec.dataStore().etcd().withResources(value))));

    static final List<Resources> CONTROL_PLANE = List.of(
            new Resources(
                    spec -> spec.controlPlane().apiServer().resources(),
                    (spec, value) -> spec.withControlPlane(plane ->
                            plane.apiServer(spec.controlPlane().apiServer().withResources(value)))),
            new Resources(
                    spec -> spec.controlPlane().controllerManager().resources(),
                    (spec, value) -> spec.withControlPlane(plane -> plane.controllerManager(
                            spec.controlPlane().controllerManager().withResources(value)))),
            new Resources(
                    spec -> spec.controlPlane().scheduler().resources(),
                    (spec, value) -> spec.withControlPlane(plane ->
                            plane.scheduler(spec.controlPlane().scheduler().withResources(value)))));

    /**
     * Returns the spec with its outdated assigned values replaced or unset.
     *
     * @param merged the written spec with the values that were assigned earlier
     */
    public TenantControlPlane update(TenantControlPlane merged) {
        TenantControlPlane spec = merged;
        for (Resources component : CONTROL_PLANE) {
            spec = isOutdated(component, merged) ? withResources(component, spec) : spec;
        }
        if (isOutdated(ETCD, merged)
                || hasChanged(merged, tenant -> tenant.dataStore().etcd().quotaBackendBytes())) {
            spec = withResources(ETCD, spec);
        }
        TenantControlPlane updated =
                withDns(written.addons().konnectivity() ? spec : spec.withAddons(written.addons()));
        return previous.filter(this::movesEndpoint)
                .map(before -> withoutOldEndpoints(updated, before))
                .orElse(updated);
    }

    private boolean hasChanged(TenantControlPlane merged, Function<TenantControlPlane, Object> field) {
        return previous.filter(before -> !field.apply(before).equals(field.apply(merged)))
                .isPresent();
    }

    private boolean isOutdated(Resources component, TenantControlPlane merged) {
        ResourceProfile resources = component.get().apply(merged);
        return hasChanged(merged, component.get()::apply)
                || exceeds(resources.requests().cpu(), resources.limits().cpu())
                || exceeds(resources.requests().memory(), resources.limits().memory());
    }

    static <T extends Comparable<T>> boolean exceeds(Optional<T> request, Optional<T> limit) {
        return request.isPresent() && limit.isPresent() && request.get().compareTo(limit.get()) > 0;
    }

    /** Caps the assigned requests at the written limits, and computes an assigned memory limit again. */
    private TenantControlPlane withResources(Resources component, TenantControlPlane merged) {
        ResourceProfile own = component.get().apply(written);
        TenantControlPlane kept = ClusterDefaults.resolve(component.set().apply(merged, own), Optional.of(merged));
        TenantControlPlane requested = component
                .set()
                .apply(merged, own.withRequests(component.get().apply(kept).requests()));
        return component.get().apply(merged).limits().memory().isEmpty()
                ? requested
                : component
                        .set()
                        .apply(merged, component.get().apply(ClusterDefaults.resolve(requested, Optional.empty())));
    }

    private TenantControlPlane withDns(TenantControlPlane merged) {
        NetworkProfile network = merged.networkProfile();
        boolean isOutside = network.dnsServiceIps().stream()
                .anyMatch(address -> network.serviceCidrs().stream().noneMatch(range -> range.contains(address)));
        return isOutside
                ? merged.withNetworkProfile(
                        network.withDnsServiceIps(written.networkProfile().dnsServiceIps()))
                : merged;
    }

    private boolean movesEndpoint(TenantControlPlane before) {
        return changesExposure(before)
                || replaces(
                        written.networkProfile().address(),
                        before.networkProfile().address())
                || replaces(
                        written.addons().konnectivityAddress(), before.addons().konnectivityAddress())
                || written.addons().konnectivitySharesService()
                        != before.addons().konnectivitySharesService();
    }

    private boolean changesExposure(TenantControlPlane before) {
        return replaces(
                written.networkProfile().exposure(), before.networkProfile().exposure());
    }

    static <T> boolean replaces(Optional<T> value, Optional<T> before) {
        return value.isPresent() && before.isPresent() && !value.equals(before);
    }

    /** Unsets the assigned hostnames, addresses and ports that a Java {@code apply} would not keep. */
    private TenantControlPlane withoutOldEndpoints(TenantControlPlane merged, TenantControlPlane before) {
        TenantControlPlane applied = ClusterDefaults.resolve(written, Optional.of(before));
        NetworkProfile network = merged.networkProfile();
        return merged.withNetworkProfile(
                        network.withHostname(keptIf(applied.networkProfile().hostname(), network.hostname()))
                                .withPort(
                                        changesExposure(before)
                                                ? written.networkProfile().port()
                                                : network.port()))
                .withAddons(addons -> addons.konnectivityAddress(keptIf(
                                applied.addons().konnectivityAddress(),
                                merged.addons().konnectivityAddress()))
                        .konnectivityHostname(keptIf(
                                applied.addons().konnectivityHostname(),
                                merged.addons().konnectivityHostname()))
                        .konnectivityPort(keptIf(
                                applied.addons().konnectivityPort(),
                                merged.addons().konnectivityPort())));
    }

    private static <T> Optional<T> keptIf(Optional<T> applied, Optional<T> value) {
        return applied.isPresent() ? value : Optional.empty();
    }
}
