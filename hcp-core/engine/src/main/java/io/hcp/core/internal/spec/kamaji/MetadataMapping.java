package io.hcp.core.internal.spec.kamaji;

import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts the {@code metadata} of a Kamaji resource. */
final class MetadataMapping {
    /**
     * The metadata fields that are dropped without a warning, because the API server or Kamaji's controllers write
     * them.
     */
    private static final List<String> GENERATED = List.of(
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "finalizers",
            "generateName",
            "generation",
            "managedFields",
            "resourceVersion",
            "selfLink",
            "uid");

    private static final List<Gap> GAPS = List.of(
            new Gap(
                    "metadata.ownerReferences",
                    "Another object owns this one, as with Cluster API. It does not own the converted resource, and continues to manage Kamaji's resource.",
                    "Stop that controller from managing it before you move it."),
            new Gap(
                    "metadata.deletionTimestamp",
                    "Kamaji is deleting this resource.",
                    "Apply the converted resource only if you want to recreate it."));

    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private MetadataMapping() {}

    /** Returns the metadata to print with the converted spec. */
    static Map<String, Object> apply(Translation translation) {
        SourceFields source = translation.source;
        Map<String, Object> metadata = new LinkedHashMap<>();
        String name = source.text("metadata.name").orElse("");
        if (name.isEmpty()) {
            translation.invalid("Required", "metadata.name", "", "write the name");
        }
        translation.target.put("metadata.name", name, "metadata.name");
        metadata.put("name", name);
        source.text("metadata.namespace").ifPresent(namespace -> metadata.put("namespace", namespace));
        Map<String, Object> labels = labels(translation);
        if (!labels.isEmpty()) {
            metadata.put("labels", labels);
            translation.target.put("metadata.labels", labels, "metadata.labels");
        }
        annotations(translation);
        GENERATED.forEach(field -> source.take("metadata." + field));
        GAPS.forEach(gap -> gap.apply(translation));
        return Collections.unmodifiableMap(metadata);
    }

    private static Map<String, Object> labels(Translation translation) {
        Map<String, Object> labels = new TreeMap<>();
        translation.source.map("metadata.labels").forEach((key, value) -> {
            if (TenantMetadata.isTracking(key)) {
                translation.note(
                        "metadata.labels[" + key + "]",
                        "This label is left out: the tool that tracks objects by it could prune the new one.",
                        "Add the converted resource to the source of that tool, if you use one.");
            } else {
                labels.put(key, value.toString());
            }
        });
        return Collections.unmodifiableMap(labels);
    }

    /**
     * Warns the user about annotations that are dropped. No annotation is copied, because several tools store the whole
     * resource in an annotation, including inline credentials.
     */
    private static void annotations(Translation translation) {
        for (String key : translation.source.map("metadata.annotations").keySet()) {
            String path = "metadata.annotations[" + key + "]";
            if (key.contains("kamaji.clastix.io/")) {
                translation.note(path, "This annotation applies only to Kamaji, and is left out.", "Nothing to do.");
            } else if (!key.equals(LAST_APPLIED)) {
                translation.note(path, "Annotations are not copied.", "Add it again if one of your tools reads it.");
            }
        }
    }
}
