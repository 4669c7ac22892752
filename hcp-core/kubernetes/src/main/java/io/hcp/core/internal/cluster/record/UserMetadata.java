package io.hcp.core.internal.cluster.record;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes the user's labels and annotations on a tenant's custom resource. No I/O. */
public final class UserMetadata {
    private static final String METADATA = "metadata";
    private static final String LABELS = "labels";
    private static final String ANNOTATIONS = "annotations";

    private UserMetadata() {}

    public static Map<String, String> labels(ClusterObject object) {
        return TenantMetadata.ofUser(object.object(METADATA, LABELS));
    }

    public static Map<String, String> annotations(ClusterObject object) {
        return TenantMetadata.ofUser(object.object(METADATA, ANNOTATIONS));
    }

    static TenantControlPlane addTo(TenantControlPlane spec, ClusterObject object) {
        return spec.withLabels(labels(object)).withAnnotations(annotations(object));
    }

    /** Returns a copy of the object with the labels and annotations of the spec. Reserved keys are kept. */
    public static ClusterObject write(ClusterObject object, TenantControlPlane spec) {
        return write(write(object, LABELS, spec.labels()), ANNOTATIONS, spec.annotations());
    }

    private static ClusterObject write(ClusterObject object, String field, Map<String, String> entries) {
        Map<String, Object> stored = object.object(METADATA, field);
        Map<String, Object> all = new TreeMap<>(stored);
        all.keySet().removeIf(key -> !TenantMetadata.isReserved(key));
        all.putAll(entries);
        return all.equals(stored) ? object : object.with(all.isEmpty() ? null : all, METADATA, field);
    }
}
