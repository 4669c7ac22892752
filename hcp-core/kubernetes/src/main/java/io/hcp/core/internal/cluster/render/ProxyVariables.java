package io.hcp.core.internal.cluster.render;

import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.Blueprint;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps an API server with {@code HTTPS_PROXY} from reaching its datastore and the tenant's Services by the proxy. */
final class ProxyVariables {
    private ProxyVariables() {}

    /** Returns the user's variables, with these destinations added to {@code NO_PROXY} if there is a proxy. */
    static Map<String, String> of(Map<String, String> variables, Blueprint blueprint) {
        if (blueprint.revision() < Blueprint.MERGES_SETTINGS
                || value(variables, "HTTPS_PROXY").isEmpty()) {
            return variables;
        }
        Map<String, String> server = blueprint.of(Component.KUBE_APISERVER).flags();
        Stream<String> datastore = items(server.getOrDefault("etcd-servers", ""))
                .filter(url -> url.startsWith("https://"))
                .map(url -> url.substring("https://".length()));
        String direct = Stream.of(
                        items(value(variables, "NO_PROXY")),
                        datastore,
                        Stream.of(".svc"),
                        items(server.getOrDefault("service-cluster-ip-range", "")),
                        items(blueprint
                                .of(Component.KUBE_CONTROLLER_MANAGER)
                                .flags()
                                .getOrDefault("cluster-cidr", "")))
                .flatMap(items -> items)
                .distinct()
                .collect(Collectors.joining(","));
        Map<String, String> merged = new TreeMap<>(variables);
        merged.put("NO_PROXY", direct);
        return merged;
    }

    /** Go reads the lower-case variable if the upper-case one is empty. */
    private static String value(Map<String, String> variables, String name) {
        String upper = variables.getOrDefault(name, "");
        return upper.isEmpty() ? variables.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper;
    }

    private static Stream<String> items(String list) {
        return Stream.of(list.split(",", -1)).filter(item -> !item.isBlank());
    }
}
