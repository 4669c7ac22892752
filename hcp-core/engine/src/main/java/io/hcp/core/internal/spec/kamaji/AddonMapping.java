package io.hcp.core.internal.spec.kamaji;

import java.util.List;
import java.util.Map;

/** Converts {@code addons}. In Kamaji, an add-on is enabled if its key is present, even without fields. */
final class AddonMapping {
    static final String ADDONS = "spec.addons.";
    static final String TUNNEL = ADDONS + "konnectivity";

    private static final int TUNNEL_PORT = 8132;

    /**
     * Kamaji's default tolerations for Konnectivity agents. They are not copied to the converted spec. hcp's default
     * tolerates all taints, so the agents also run on nodes with other taints.
     */
    private static final List<Map<String, String>> AGENT_TOLERATIONS =
            List.of(Map.of("key", "CriticalAddonsOnly", "operator", "Exists"));

    private AddonMapping() {}

    static void apply(Translation translation) {
        for (String addon : List.of(ADDONS + "coreDNS", ADDONS + "kubeProxy", TUNNEL)) {
            if (translation.source.has(addon)) {
                translation.target.put(addon + ".enabled", true, addon);
            }
        }
        if (translation.source.has(TUNNEL)) {
            boolean isRoutedByName = translation.target.has(NetworkMapping.NETWORK + "gateway")
                    || translation.target.has(NetworkMapping.NETWORK + "ownRoutes");
            String port = TUNNEL + ".server.port";
            Object number = translation.source.take(port).orElse(TUNNEL_PORT);
            if (!isRoutedByName) { // Otherwise the agents connect to the proxy, at the port of the API.
                translation.target.put(TUNNEL + ".port", number, port);
                translation.target.put(TUNNEL + ".sharesService", true, TUNNEL);
            }
            String tolerations = TUNNEL + ".agent.tolerations";
            Object written = SourceFields.withoutEmptyTexts(translation.source.list(tolerations));
            if (!written.equals(AGENT_TOLERATIONS)) {
                translation.target.put(tolerations, written, tolerations);
            }
        }
    }
}
