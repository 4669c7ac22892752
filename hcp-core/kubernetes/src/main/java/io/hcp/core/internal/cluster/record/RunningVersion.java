package io.hcp.core.internal.cluster.record;

import io.hcp.api.model.AdmissionPlugins;
import io.hcp.api.model.Component;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The Kubernetes version that a tenant runs, which is older than its spec's until an upgrade has succeeded. No I/O. */
public final class RunningVersion {
    private RunningVersion() {}

    /** Returns the newest version that has run, unless an upgrade may still roll it back. */
    public static Optional<KubernetesVersion> committed(TenantResource tenant) {
        return UpgradeState.inProgress(tenant.object())
                .map(UpgradeState::reached)
                .or(() -> tenant.recordAnnotation().flatMap(RecordAnnotation::servedVersion));
    }

    /**
     * Like {@link #committed}, but also for a tenant of the library's first release, which has it only in its status.
     */
    public static Optional<KubernetesVersion> of(TenantResource tenant) {
        return committed(tenant)
                .or(() -> tenant.object().text("status", "version").map(KubernetesVersion::parse));
    }

    /** Returns the tenant's spec and state as they are without a pending or unfinished upgrade. */
    public static TenantRecord withoutUpgrade(TenantResource tenant) {
        TenantRecord record = tenant.record();
        return of(tenant)
                .filter(version -> version.compareTo(record.spec().kubernetesVersion()) < 0)
                .map(version -> record.withSpec(specAt(record.spec(), version)).asServed())
                .orElse(record);
    }

    /**
     * Returns a spec with another version. A user can add flags, feature gates and admission plugins together with the
     * minor version that introduces them. For an older minor version they are left out, since it would not start.
     */
    public static TenantControlPlane specAt(TenantControlPlane spec, KubernetesVersion version) {
        Optional<Release> older = ReleaseCatalog.bundled()
                .find(version)
                .filter(any -> version.minor() < spec.kubernetesVersion().minor());
        Optional<Release> newer = ReleaseCatalog.bundled().find(spec.kubernetesVersion());
        TenantControlPlane moved = spec.withKubernetesVersion(version);
        return older.isPresent() && newer.isPresent()
                ? new NewSettings(older.get(), newer.get()).removeFrom(moved)
                : moved;
    }

    /** The settings that a newer minor version has, and an older one lacks. */
    private record NewSettings(Release older, Release newer) {
        TenantControlPlane removeFrom(TenantControlPlane spec) {
            ControlPlaneProfile profile = spec.controlPlane();
            AdmissionPlugins plugins = spec.kubernetes().admissionPlugins();
            return spec.withKubernetes(kubernetes -> kubernetes
                            .featureGates(without(
                                    spec.kubernetes().featureGates(),
                                    release -> release.gates().keySet()))
                            .admissionPlugins(plugins.withEnabled(plugins(plugins.enabled()))
                                    .withDisabled(plugins(plugins.disabled()))))
                    .withControlPlane(plane -> plane.apiServer(server -> server.extraArgs(flags(
                                    Component.KUBE_APISERVER,
                                    profile.apiServer().extraArgs())))
                            .controllerManager(manager -> manager.extraArgs(flags(
                                    Component.KUBE_CONTROLLER_MANAGER,
                                    profile.controllerManager().extraArgs())))
                            .scheduler(scheduler -> scheduler.extraArgs(flags(
                                    Component.KUBE_SCHEDULER,
                                    profile.scheduler().extraArgs()))))
                    .withDataStore(store -> store.etcd(etcd -> etcd.extraArgs(
                            flags(Component.ETCD, spec.dataStore().etcd().extraArgs()))));
        }

        private Map<String, String> flags(Component component, Map<String, String> flags) {
            return without(flags, release -> release.flags(component).keySet());
        }

        private List<String> plugins(Set<String> names) {
            return names.stream()
                    .filter(name -> !isAdded(
                            name,
                            release ->
                                    release.configuration().admissionPlugins().keySet()))
                    .toList();
        }

        private <T> Map<String, T> without(Map<String, T> settings, Function<Release, Set<String>> known) {
            Map<String, T> kept = new LinkedHashMap<>(settings);
            kept.keySet().removeIf(name -> isAdded(name, known));
            return kept;
        }

        private boolean isAdded(String name, Function<Release, Set<String>> known) {
            return known.apply(newer).contains(name) && !known.apply(older).contains(name);
        }
    }
}
