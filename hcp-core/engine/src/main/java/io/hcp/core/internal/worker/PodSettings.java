package io.hcp.core.internal.worker;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.Toleration;
import io.hcp.api.model.TolerationOperator;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.spec.form.Fingerprints;
import io.hcp.core.internal.yaml.JsonText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies the spec's tolerations and image pull Secrets to the pods of an add-on. */
record PodSettings(List<Toleration> tolerations, List<String> pullSecrets) {
    private static final Toleration CRITICAL = Toleration.builder()
            .key("CriticalAddonsOnly")
            .operator(TolerationOperator.EXISTS)
            .build();

    static PodSettings of(Addon addon, AddonsProfile addons) {
        List<Toleration> tolerations = switch (addon) {
            case COREDNS ->
                addons.coreDnsTolerations().isEmpty()
                        ? List.of()
                        : Stream.concat(Stream.of(CRITICAL), addons.coreDnsTolerations().stream())
                                .distinct()
                                .toList();
            case KUBE_PROXY -> addons.kubeProxyTolerations();
            case METRICS_SERVER -> addons.metricsServerTolerations();
            case KONNECTIVITY, KUBELETS, NODE_PROXY -> List.of(); // AgentSettings has those of the agents.
        };
        return new PodSettings(tolerations, addon == Addon.KUBELETS ? List.of() : addons.imagePullSecrets());
    }

    /** Returns a digest of the settings for the stored list of add-ons, or an empty string if there are none. */
    String variant() {
        return fields().isEmpty() ? "" : "+" + Fingerprints.digest(JsonText.write(fields()));
    }

    /** Applies the settings to a workload or Job. Returns any other object unchanged. */
    TenantObject applyTo(TenantObject object) {
        if (fields().isEmpty()
                || !(Addon.isWorkload(object) || object.collection().endsWith("/jobs"))) {
            return object;
        }
        Map<String, Object> tree = AgentSettings.parse(object);
        AgentSettings.pod(tree).putAll(fields());
        return new TenantObject(object.collection(), object.name(), JsonText.write(tree));
    }

    private Map<String, Object> fields() {
        Map<String, Object> fields = new TreeMap<>();
        if (!tolerations.isEmpty()) {
            fields.put(
                    "tolerations",
                    tolerations.stream()
                            .map(one -> AgentSettings.toTree(Toleration.class, one))
                            .toList());
        }
        if (!pullSecrets.isEmpty()) {
            fields.put(
                    "imagePullSecrets",
                    pullSecrets.stream().map(name -> Map.of("name", name)).toList());
        }
        return fields;
    }
}
