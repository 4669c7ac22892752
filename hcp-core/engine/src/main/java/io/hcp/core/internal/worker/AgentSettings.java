package io.hcp.core.internal.worker;

import io.hcp.api.model.KonnectivityAgentProfile;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.Toleration;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.form.Fingerprints;
import io.hcp.core.internal.spec.form.ModelCodecs;
import io.hcp.core.internal.yaml.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Applies the spec's Konnectivity agent settings to the agents' DaemonSet. */
record AgentSettings(KonnectivityAgentProfile agent) {
    /** The agents' default resource requests. They must match the requests in the DaemonSet's YAML templates. */
    private static final ResourceProfile REQUESTS = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("20m").memory("32Mi"))
            .build();

    /**
     * Returns a digest of the agent settings, or an empty string if there are none. The digest is stored with the list
     * of installed add-ons, so that a change of the settings is detected.
     */
    String variant() {
        return Fingerprints.ofAgent(agent).map(fingerprint -> "+" + fingerprint).orElse("");
    }

    /**
     * Applies the settings to the DaemonSet. Returns the object unchanged if it is not a workload, or there are no
     * settings.
     */
    TenantObject applyTo(TenantObject object) {
        if (!Addon.isWorkload(object) || variant().isEmpty()) {
            return object;
        }
        Map<String, Object> tree = parse(object);
        Map<String, Object> pod = pod(tree);
        Map<String, Object> container = map(list(pod, "containers").get(0));
        container.put("args", arguments(list(container, "args")));
        container.put("resources", toTree(ResourceProfile.class, ClusterDefaults.sidecar(agent.resources(), REQUESTS)));
        if (!agent.tolerations().isEmpty()) {
            pod.put(
                    "tolerations",
                    agent.tolerations().stream()
                            .map(one -> toTree(Toleration.class, one))
                            .toList());
        }
        return new TenantObject(object.collection(), object.name(), JsonText.write(tree));
    }

    /**
     * Merges the spec's {@code extraArgs} into the agent's default arguments. Dollar signs are escaped, because the
     * kubelet would expand them as variable references.
     */
    private List<String> arguments(List<?> usual) {
        Stream<String> kept = usual.stream()
                .map(String::valueOf)
                .filter(argument ->
                        !agent.extraArgs().containsKey(argument.substring("--".length(), argument.indexOf('='))));
        Stream<String> added = new TreeMap<>(agent.extraArgs())
                .entrySet().stream()
                        .map(flag ->
                                "--" + flag.getKey() + "=" + flag.getValue().replace("$", "$$"));
        return Stream.concat(kept, added).toList();
    }

    /**
     * Converts resource requirements or a toleration to Kubernetes' format. The spec's codecs can be used for this,
     * because the spec has the same format for these types.
     */
    @SuppressWarnings("unchecked")
    static <T> Object toTree(Class<T> type, T value) {
        return ((Codec<T>) Objects.requireNonNull(ModelCodecs.ALL.get(type))).write(value);
    }

    static Map<String, Object> parse(TenantObject object) {
        return map(new Load(LoadSettings.builder().build()).loadFromString(object.json()));
    }

    /** Returns the pod spec in a workload's tree. */
    static Map<String, Object> pod(Map<String, Object> workload) {
        return child(child(child(workload, "spec"), "template"), "spec");
    }

    private static Map<String, Object> child(Map<String, Object> tree, String name) {
        return map(Objects.requireNonNull(tree.get(name)));
    }

    private static List<?> list(Map<String, Object> tree, String name) {
        return (List<?>) Objects.requireNonNull(tree.get(name));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Object tree) {
        return (Map<String, Object>) tree;
    }
}
