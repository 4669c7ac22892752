package io.hcp.core.internal.spec.kamaji;

import io.hcp.api.model.Component;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the {@code extraArgs} of all components, including the flags that become spec fields. */
final class FlagMapping {
    private static final String KUBERNETES = "spec.kubernetes.";
    private static final String CLUSTER_DOMAIN = "cluster.local";
    /** The ServiceAccount issuer that Kamaji uses, whatever the tenant's cluster domain is. */
    private static final String ISSUER = "https://kubernetes.default.svc." + CLUSTER_DOMAIN;

    private static final Set<String> LIST_TYPES = Set.of("strings", "int32Slice", "mapStringString", "stringToString");
    private static final Pattern GATE = Pattern.compile("(?:kube:)?(\\w+) *= *(?i:(true|t|1)|false|f|0)");

    private final Translation translation;
    private final Map<String, Object> gates = new TreeMap<>();

    private FlagMapping(Translation translation) {
        this.translation = translation;
    }

    static void apply(Translation translation) {
        FlagMapping mapping = new FlagMapping(translation);
        mapping.convert("apiServer", Component.KUBE_APISERVER, mapping::apiServer);
        mapping.convert("controllerManager", Component.KUBE_CONTROLLER_MANAGER, mapping::controllerManager);
        mapping.convert("scheduler", Component.KUBE_SCHEDULER, flags -> {});
        mapping.sidecar("kine", TenantMapping.DEPLOYMENT + "extraArgs.kine", TenantMapping.CONTROL_PLANE + "kine");
        mapping.sidecar(
                "konnectivityServer",
                AddonMapping.TUNNEL + ".server.extraArgs",
                TenantMapping.CONTROL_PLANE + "konnectivityServer");
        mapping.sidecar("agent", AddonMapping.TUNNEL + ".agent.extraArgs", AddonMapping.TUNNEL + ".agent");
        translation.target.put(KUBERNETES + "featureGates", mapping.gates, TenantMapping.DEPLOYMENT + "extraArgs");
    }

    private void convert(String program, Component component, Consumer<CommandLine> fields) {
        CommandLine flags = new CommandLine(translation, TenantMapping.DEPLOYMENT + "extraArgs." + program);
        if (component != Component.KUBE_APISERVER) {
            flags.keepLastValues();
        }
        DroppedFlags.apply(program, flags);
        gates(flags.takeItems("feature-gates"), flags.path("feature-gates"));
        fields.accept(flags);
        flags.moveTo(TenantMapping.CONTROL_PLANE + program + ".extraArgs", flag -> isList(component, flag));
    }

    private void sidecar(String program, String from, String to) {
        CommandLine flags = new CommandLine(translation, from);
        DroppedFlags.apply(program, flags);
        flags.moveTo(to + ".extraArgs", flag -> false);
    }

    private static boolean isList(Component component, String name) {
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        return catalog.minors().stream()
                .flatMap(minor -> catalog.find(KubernetesVersion.parse(minor + ".0")).stream())
                .flatMap(release -> release.flag(component, name).stream())
                .anyMatch(flag -> LIST_TYPES.contains(flag.type()));
    }

    /** Collects a component's feature gates. Within one component, the last value of a gate wins. */
    private void gates(List<String> items, String path) {
        Map<String, Boolean> ofProgram = new TreeMap<>();
        for (String item : items) {
            Matcher gate = GATE.matcher(item);
            if (gate.matches()) {
                ofProgram.put(gate.group(1), gate.group(2) != null);
            } else {
                translation.invalid("FlagValueInvalid", path, item, "write NAME=true or NAME=false");
            }
        }
        ofProgram.forEach((name, enabled) -> {
            if (!gates.computeIfAbsent(name, any -> enabled).equals(enabled)) {
                translation.note(
                        path,
                        "Feature gate %s must have the same value for all components. The first one is kept."
                                .formatted(name),
                        "Check it in kubernetes.featureGates.");
            }
        });
    }

    private void apiServer(CommandLine flags) {
        String disabled = "disable-admission-plugins";
        translation.target.put(
                KUBERNETES + "admissionPlugins.disabled",
                flags.takeItems(disabled).stream().distinct().toList(),
                flags.path(disabled));

        issuers(flags);
        OidcMapping.apply(translation, flags);
        AuthorizationMapping.apply(translation, flags);
    }

    private void controllerManager(CommandLine flags) {
        String flag = "allocate-node-cidrs";
        if (flags.has(flag, "false")) {
            flags.take(flag);
            translation.target.put(NetworkMapping.NETWORK + "allocateNodeCidrs", false, flags.path(flag));
        }
    }

    /**
     * Converts the cluster domain and the ServiceAccount issuers. hcp derives its default issuer from the cluster
     * domain. The Kamaji tenant's issuer is written to the spec only if it differs from that default.
     */
    private void issuers(CommandLine flags) {
        String field = NetworkMapping.NETWORK + "clusterDomain";
        String domain = translation.source.text(field).orElse(CLUSTER_DOMAIN);
        translation.target.put(field, domain, field);
        String flag = "service-account-issuer";
        List<String> written = flags.take(flag).stream().distinct().toList();
        List<String> issuers = written.isEmpty() ? List.of(ISSUER) : written;
        if (!issuers.get(0).equals(Blueprint.defaultIssuer(domain))) {
            translation.target.put(KUBERNETES + "serviceAccountIssuer", issuers.get(0), flags.path(flag));
            String keys = issuers.get(0).replaceFirst("/$", "") + "/openid/v1/jwks";
            if (flags.has("service-account-jwks-uri", keys)) {
                // Drop the flag, because hcp derives the same URI from the issuer.
                flags.take("service-account-jwks-uri");
            }
        }
        translation.target.put(
                KUBERNETES + "acceptedServiceAccountIssuers", issuers.subList(1, issuers.size()), flags.path(flag));
    }
}
