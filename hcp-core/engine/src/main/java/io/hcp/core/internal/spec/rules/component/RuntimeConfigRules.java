package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.ApiVersions;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.ExtraArgs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates kube-apiserver's flag {@code runtime-config}. */
final class RuntimeConfigRules {
    static final String FLAG = "runtime-config";

    private static final Set<String> SELECTORS = Set.of("api/all", "api/ga", "api/beta", "api/alpha");
    private static final Pattern CORE = Pattern.compile("(?:api/)?v1(?:/.*)?");
    private static final Pattern KEY = Pattern.compile("([^/]*/[^/]+)(?:/[a-z0-9]+)?");

    /**
     * The stable APIs that can be disabled. The components, kubelets or hcp wait for the others, or write to them.
     */
    private static final Pattern OPTIONAL = Pattern.compile("(?:autoscaling|storagemigration\\.k8s\\.io)/.*"
            + "|batch/v1/cronjobs|networking\\.k8s\\.io/v1/(?:ingresses|networkpolicies)");

    private RuntimeConfigRules() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        ExtraArgs flags = ExtraArgs.apiServer(tenant);
        Map<String, String> settings = new TreeMap<>();
        for (String item : flags.get(FLAG).orElse("").split(",", -1)) {
            String[] sides = item.split("=", 2);
            if (!item.isEmpty()) {
                settings.put(sides[0].strip(), sides.length == 2 ? sides[1].strip() : "");
            }
        }
        settings.remove("api/legacy"); // kube-apiserver ignores this key.
        String path = flags.path(FLAG);
        settings.forEach((key, value) -> invalid(key, value, tenant.kubernetesVersion())
                .ifPresentOrElse(
                        remedy -> problems.add("FlagValueInvalid", path, key + "=" + value, remedy),
                        () -> required(key, settings)
                                .ifPresent(remedy -> problems.add("ApiRequired", path, key + "=" + value, remedy))));
    }

    private static Optional<String> invalid(String key, String value, KubernetesVersion version) {
        if (SELECTORS.contains(key)) {
            return value.matches("true|false") ? Optional.empty() : Optional.of("write " + key + "=true or false");
        }
        if (!value.isEmpty() && FlagValues.remedy("bool", value).isPresent()) {
            return Optional.of("write true or false after the equals sign");
        }
        Matcher parts = KEY.matcher(qualified(key));
        List<String> known = ApiVersions.known(version.minor());
        return parts.matches() && known.contains(parts.group(1))
                ? Optional.empty()
                : Optional.of(
                        Codecs.didYouMean(key, known) + "use GROUP/VERSION or GROUP/VERSION/resource of Kubernetes "
                                + version.minorVersion() + ", or leave this item out");
    }

    private static Optional<String> required(String key, Map<String, String> settings) {
        if (!ExtraArgs.isFalseValue(settings.getOrDefault(key, ""))) {
            return Optional.empty();
        }
        if (key.equals("api/all")) {
            return settings.containsKey("api/ga")
                    ? Optional.empty()
                    : Optional.of("add api/ga=true: the control plane and the nodes need the stable APIs");
        }
        boolean stable = key.equals("api/ga") || qualified(key).matches("[^/]*/v\\d+(?:/.*)?");
        return stable && !OPTIONAL.matcher(key).matches()
                ? Optional.of(
                        "leave this item out: the control plane or the nodes need this API. RBAC can restrict its use")
                : Optional.empty();
    }

    /** kube-apiserver reads every key of the core group as its whole version. */
    private static String qualified(String key) {
        return CORE.matcher(key).matches() ? "/v1" : key;
    }
}
