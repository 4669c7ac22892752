package io.hcp.core.internal.spec.kamaji;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Converts what is said of the pods and their containers. */
final class PodMapping {
    private static final String DEPLOYMENT = TenantMapping.DEPLOYMENT;
    private static final String CONTROL_PLANE = TenantMapping.CONTROL_PLANE;
    private static final String PODS = CONTROL_PLANE + "pods.";

    private PodMapping() {}

    static void apply(Translation translation) {
        translation.moveMap(DEPLOYMENT + "nodeSelector", PODS + "nodeSelector");
        translation.moveMap(DEPLOYMENT + "podAdditionalMetadata.labels", PODS + "labels");
        translation.moveMap(DEPLOYMENT + "podAdditionalMetadata.annotations", PODS + "annotations");
        translation.move(DEPLOYMENT + "runtimeClassName", PODS + "runtimeClassName");
        tolerations(translation);
        for (String program : List.of("apiServer", "controllerManager", "scheduler", "kine")) {
            resources(translation, DEPLOYMENT + "resources." + program, program);
        }
        resources(translation, AddonMapping.TUNNEL + ".server.resources", "konnectivityServer");
        Stream.of(
                        DEPLOYMENT + "affinity",
                        DEPLOYMENT + "additionalMetadata",
                        DEPLOYMENT + "additionalContainers",
                        DEPLOYMENT + "additionalInitContainers",
                        DEPLOYMENT + "additionalVolumes",
                        DEPLOYMENT + "additionalVolumeMounts",
                        DEPLOYMENT + "extraArgs.kine",
                        AddonMapping.TUNNEL + ".server.extraArgs")
                .forEach(path -> new Gap(path, "This field has no counterpart and is left out.", "Do without it.")
                        .apply(translation));
    }

    private static void tolerations(Translation translation) {
        List<Object> tolerations = translation.source.list(DEPLOYMENT + "tolerations");
        for (Object toleration : tolerations) {
            if (toleration instanceof Map<?, ?> fields) {
                fields.values().removeIf(""::equals);
            }
        }
        translation.target.put(PODS + "tolerations", tolerations, DEPLOYMENT + "tolerations");
    }

    private static void resources(Translation translation, String path, String program) {
        Map<String, Object> resources = translation.source.map(path);
        for (Object amounts : resources.values()) {
            if (amounts instanceof Map<?, ?> byName) {
                SourceFields.fields(byName).replaceAll((name, amount) -> asText(amount));
            }
        }
        translation.target.put(CONTROL_PLANE + program + ".resources", resources, path);
    }

    /** YAML reads {@code 0.5} and {@code 1e9} as numbers with a fraction. */
    private static Object asText(Object amount) {
        return amount instanceof Double number && Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : amount;
    }
}
