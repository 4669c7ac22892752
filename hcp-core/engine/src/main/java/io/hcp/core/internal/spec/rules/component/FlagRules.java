package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.Component;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Flag;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Validates the {@code extraArgs} of all components. */
public final class FlagRules {
    public static final List<Rule> ALL = List.of(
            FlagRules::extraArgs,
            FlagRules::sidecars,
            FlagDependencies::check,
            ControllerRules::check,
            RuntimeConfigRules::check);

    /**
     * Matches valid flag names. Underscores are forbidden, because components treat them as hyphens. A user could
     * otherwise set a flag that hcp manages by spelling it with underscores.
     */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*+(?:-[a-z0-9]++)*+");

    private static final int MAX_NAME_LENGTH = 128;

    private static final Pattern FORBIDDEN = Pattern.compile("[\\x00\\n\\r]");

    private FlagRules() {}

    private static void extraArgs(TenantControlPlane tenant, Problems problems) {
        ControlPlaneProfile profile = tenant.controlPlane();
        KubernetesVersion version = tenant.kubernetesVersion();
        new Flags("spec.controlPlane.apiServer", Component.KUBE_APISERVER, version)
                .check(profile.apiServer().extraArgs(), problems);
        new Flags("spec.controlPlane.controllerManager", Component.KUBE_CONTROLLER_MANAGER, version)
                .check(profile.controllerManager().extraArgs(), problems);
        new Flags("spec.controlPlane.scheduler", Component.KUBE_SCHEDULER, version)
                .check(profile.scheduler().extraArgs(), problems);
        new Flags("spec.dataStore.etcd", Component.ETCD, version)
                .check(tenant.dataStore().etcd().extraArgs(), problems);
    }

    private static void sidecars(TenantControlPlane tenant, Problems problems) {
        ControlPlaneProfile profile = tenant.controlPlane();
        sidecar("spec.controlPlane.kine", SidecarFlags.KINE, profile.kine().extraArgs(), problems);
        sidecar(
                "spec.controlPlane.konnectivityServer",
                SidecarFlags.SERVER,
                profile.konnectivityServer().extraArgs(),
                problems);
        sidecar(
                "spec.addons.konnectivity.agent",
                SidecarFlags.AGENT,
                tenant.addons().konnectivityAgent().extraArgs(),
                problems);
    }

    private static void sidecar(String path, SidecarFlags known, Map<String, String> flags, Problems problems) {
        new TreeMap<>(flags).forEach((name, value) -> {
            String place = path + ".extraArgs[" + name + "]";
            if (isName(place, name, problems) && isText(place, value, problems)) {
                known.check(place, name, value, problems);
            }
        });
    }

    private static boolean isName(String place, String name, Problems problems) {
        boolean valid = name.length() <= MAX_NAME_LENGTH && NAME.matcher(name).matches();
        if (!valid) {
            problems.add(
                    "FlagNameInvalid",
                    place,
                    name,
                    "use the flag name from the component's --help, without leading dashes or a value");
        }
        return valid;
    }

    private static boolean isText(String place, String value, Problems problems) {
        boolean text = !FORBIDDEN.matcher(value).find();
        if (!text) {
            problems.add("FlagValueInvalid", place, value, "use one line of text without NUL characters");
        }
        return text;
    }

    /** Validates the flags of one component. */
    private record Flags(String path, Component component, KubernetesVersion version) {
        void check(Map<String, String> flags, Problems problems) {
            new TreeMap<>(flags).forEach((name, value) -> {
                String place = path + ".extraArgs[" + name + "]";
                if (!isName(place, name, problems)) {
                    return;
                }
                boolean text = isText(place, value, problems);
                Optional<String> managed = ManagedFlags.remedy(component, name);
                if (managed.isPresent()) {
                    problems.add("FlagManaged", place, name, managed.get());
                } else {
                    ReleaseCatalog.bundled()
                            .find(version)
                            .ifPresent(release -> release.flag(component, name)
                                    .ifPresentOrElse(
                                            flag -> remedy(flag, value)
                                                    .filter(remedy -> text)
                                                    .ifPresent(remedy ->
                                                            problems.add("FlagValueInvalid", place, value, remedy)),
                                            () -> problems.add("FlagUnknown", place, name, unknown(release, name))));
                }
            });
        }

        private Optional<String> remedy(Flag flag, String value) {
            return FlagValues.remedy(flag.type(), value)
                    .or(() -> component == Component.ETCD ? Optional.empty() : FlagLimits.remedy(flag.name(), value));
        }

        private String unknown(Release release, String name) {
            ReleaseCatalog catalog = ReleaseCatalog.bundled();
            String program = component + " of " + release.minor();
            return catalog.flagRemovedIn(component, name, version)
                    .map(minor -> "leave it out: it was removed in " + minor)
                    .or(() -> catalog.flagIntroducedIn(component, name)
                            .map(minor -> "leave it out: it was added in " + minor))
                    .orElseGet(() ->
                            Codecs.didYouMean(name, release.flags(component).keySet()) + "use a flag of " + program);
        }
    }
}
