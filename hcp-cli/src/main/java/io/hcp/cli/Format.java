package io.hcp.cli;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The formats of option {@code --output}. */
enum Format {
    JSON,
    YAML;

    String write(Object value) {
        return this == JSON
                ? Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value)
                : new KubernetesSerialization().asYaml(tree(value)).stripTrailing();
    }

    /** Converts an object of the library to maps, lists and scalars. */
    static Map<String, Object> tree(Object value) {
        return Json.MAPPER.convertValue(value, new TypeReference<Map<String, Object>>() {});
    }

    /** Creates the mapper only when a format is used. */
    private static final class Json {
        static final JsonMapper MAPPER =
                JsonMapper.builder().findAndAddModules().build();
    }
}
