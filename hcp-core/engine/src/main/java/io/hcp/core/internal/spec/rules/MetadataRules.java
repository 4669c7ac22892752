package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Validates a tenant's labels and annotations by the rules of Kubernetes. */
final class MetadataRules {
    private static final int MAX_ANNOTATION_BYTES = 256 << 10;

    private MetadataRules() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        keys("metadata.labels", tenant.labels(), problems);
        keys("metadata.annotations", tenant.annotations(), problems);
        new TreeMap<>(tenant.labels()).forEach((key, value) -> {
            if (!Names.isLabelValue(value)) {
                problems.add(
                        "LabelValueInvalid",
                        "metadata.labels[" + key + "]",
                        value,
                        "use at most 63 letters, digits, hyphens, underscores and dots, with a letter or digit at both ends; or use an annotation");
            }
        });
        long bytes = tenant.annotations().entrySet().stream()
                .mapToLong(entry -> (entry.getKey() + entry.getValue()).getBytes(StandardCharsets.UTF_8).length)
                .sum();
        if (bytes > MAX_ANNOTATION_BYTES) {
            problems.add("AnnotationsTooLarge", "metadata.annotations", bytes + " bytes", "use at most 256 KiB");
        }
    }

    private static void keys(String path, Map<String, String> entries, Problems problems) {
        for (String key : new TreeMap<>(entries).keySet()) {
            if (TenantMetadata.isReserved(key)) {
                problems.add("KeyReserved", path + "[" + key + "]", key, "use a prefix of your own domain");
            } else if (!Names.isQualified(key)) {
                problems.add(
                        "KeyInvalid",
                        path + "[" + key + "]",
                        key,
                        "use a name of at most 63 letters, digits, hyphens, underscores and dots, optionally after a domain and a slash, such as example.com/customer");
            }
        }
    }
}
