package io.hcp.core.internal.plan;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.core.internal.spec.form.Documents;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Computes the fields in which two specs differ. */
public final class Changes {
    /**
     * The value that an empty object has in a flattened spec. An empty object is not reported as a change if the other
     * spec has fields inside that object, because those fields are reported instead.
     */
    private static final String EMPTY_GROUP = "{}";

    private Changes() {}

    /** Returns the fields that differ between the stored spec, if any, and the desired spec, sorted by path. */
    public static List<FieldChange> between(Optional<TenantControlPlane> stored, TenantControlPlane desired) {
        if (stored.filter(desired::equals).isPresent()) {
            return List.of();
        }
        return differing(stored.map(Changes::values).orElseGet(Collections::emptySortedMap), values(desired));
    }

    /** Like {@link #between(Optional, TenantControlPlane)}, for a datastore. */
    public static List<FieldChange> between(Optional<DataStore> stored, DataStore desired) {
        return differing(
                stored.map(Documents::values).orElseGet(Collections::emptySortedMap), Documents.values(desired));
    }

    private static List<FieldChange> differing(SortedMap<String, String> before, SortedMap<String, String> after) {
        SortedMap<String, String> all = new TreeMap<>(before);
        all.putAll(after);
        NavigableSet<String> paths = new TreeSet<>(all.keySet());
        paths.removeIf(path -> EMPTY_GROUP.equals(all.get(path)) && hasPart(paths, path));
        return paths.stream()
                .filter(path -> !Objects.equals(before.get(path), after.get(path)))
                .map(path -> new FieldChange(
                        path, Optional.ofNullable(before.get(path)), Optional.ofNullable(after.get(path))))
                .toList();
    }

    private static boolean hasPart(NavigableSet<String> paths, String group) {
        String next = paths.higher(group + ".");
        return next != null && next.startsWith(group + ".");
    }

    private static SortedMap<String, String> values(TenantControlPlane spec) {
        SortedMap<String, String> values = Documents.values(spec);
        spec.labels().forEach((key, value) -> values.put("metadata.labels[\"" + key + "\"]", value));
        spec.annotations().forEach((key, value) -> values.put("metadata.annotations[\"" + key + "\"]", value));
        return values;
    }
}
