package io.hcp.core.internal.cluster.record;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.DependentDefaults;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.yaml.JsonText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles the spec fields whose values the library assigned, such as the tenant id and the address. For a tenant that
 * was created with {@code kubectl} or GitOps, these values are stored in an annotation, so that the spec stays as its
 * author wrote it. For other tenants, they are stored in the spec. No I/O.
 */
public final class AssignedFields {
    /** The annotation that stores the values which the library assigned, as JSON with the structure of the spec. */
    public static final String ANNOTATION = "hcp.io/assigned";

    /**
     * The status field that holds a copy of {@link #ANNOTATION}, because {@code kubectl replace} removes annotations.
     */
    public static final String STATUS_FIELD = "assigned";

    private static final String SPEC = "spec";

    /** Fields whose values depend on the under cluster or on an earlier spec, and so do not come from {@link ClusterDefaults}. */
    private static final Set<String> CHOSEN_FOR_CLUSTER = Set.of(
            "tenantId",
            "controlPlane.performanceProfile",
            "controlPlane.pods.userIds",
            "networkProfile.address",
            "networkProfile.hostname",
            "networkProfile.port",
            "networkProfile.serviceCidrs",
            "networkProfile.podCidrs",
            "networkProfile.dnsServiceIPs",
            "networkProfile.egressPolicy",
            "networkProfile.underClusterCidrs",
            "addons.konnectivity.address",
            "addons.konnectivity.hostname",
            "addons.konnectivity.port");

    private AssignedFields() {}

    /**
     * Returns the JSON of the assigned fields from the annotation, or else from its copy in the status. Returns empty
     * if the tenant stores all fields in its spec.
     */
    public static Optional<String> text(ClusterObject object) {
        return object.annotation(ANNOTATION)
                .or(() -> object.text("status", STATUS_FIELD))
                .map(text -> withoutFormerEtcd(text, object));
    }

    /** The defaults of a dedicated etcd are invalid once the tenant has left it, and must not apply to a later one. */
    private static String withoutFormerEtcd(String text, ClusterObject object) {
        boolean hasOwnEtcd = Stores.isDedicated(DataLocation.desired(object))
                || DataLocation.source(object).filter(Stores::isDedicated).isPresent();
        return hasOwnEtcd || !text.contains("\"dataStore\"")
                ? text
                : JsonText.write(new ClusterObject(Kind.TENANT, Models.read(text))
                        .with(null, "dataStore")
                        .tree());
    }

    /** Returns the stored object with the assigned fields added to its spec. Values in the spec take precedence. */
    public static ClusterObject merge(ClusterObject object) {
        return text(object)
                .map(text -> object.with(merged(object.object(SPEC), Models.read(text)), SPEC))
                .map(merged -> object.object(SPEC, "addons").containsKey("konnectivity")
                        ? merged
                        : merged.with(null, SPEC, "addons", "konnectivity")) // Drop the unused Konnectivity address.
                .orElse(object);
    }

    /** Returns the spec without the assigned fields, or empty if the tenant stores all fields in its spec. */
    public static Optional<TenantControlPlane> writtenSpec(ClusterObject stored) {
        return text(stored).map(assigned -> read(stored));
    }

    /** Returns {@code spec.tenantId} or the assigned id of a stored object, even if its spec cannot be parsed. */
    public static Optional<String> tenantId(ClusterObject object) {
        return merge(object).text(SPEC, "tenantId");
    }

    /**
     * Merges like {@link #merge}, but an assigned value takes precedence over a value that the user later wrote in the
     * spec. This is needed because some assigned fields are immutable. Returns empty if the tenant stores all fields in
     * its spec.
     */
    static Optional<ClusterObject> asChosen(ClusterObject object) {
        return text(object).map(text -> object.with(merged(Models.read(text), object.object(SPEC)), SPEC));
    }

    private static Map<String, Object> merged(Map<?, ?> first, Map<?, ?> second) {
        Map<String, Object> all = new LinkedHashMap<>();
        first.forEach((key, value) -> all.put((String) key, value));
        second.forEach((key, value) -> all.merge(
                (String) key,
                value,
                (known, other) -> known instanceof Map<?, ?> left && other instanceof Map<?, ?> right
                        ? merged(left, right)
                        : known));
        return all;
    }

    /**
     * Moves the assigned fields from the spec to the annotation, and returns the object to store.
     *
     * @param changed the object with a complete spec
     * @param stored the stored object, with its author's spec
     */
    public static ClusterObject separate(ClusterObject changed, ClusterObject stored) {
        Optional<String> known = text(stored);
        if (known.isEmpty() && !isWrittenByOthers(changed, stored)) {
            return changed;
        }
        ClusterObject complete = merge(stored);
        if (known.isPresent() && changed.object(SPEC).equals(complete.object(SPEC))) {
            return with(changed, stored.object(SPEC), known.get());
        }
        try {
            TenantControlPlane author = read(stored);
            TenantControlPlane desired = read(changed);
            DependentDefaults dependent = new DependentDefaults(author, Optional.of(desired));
            TenantControlPlane defaults =
                    ClusterDefaults.resolve(author, known.map(assigned -> dependent.update(read(complete))));
            Separation fields = new Separation(new LinkedHashMap<>(), new LinkedHashMap<>());
            fields.add("", stored.object(SPEC), write(author), write(desired), write(defaults));
            return with(changed, fields.spec(), JsonText.write(fields.assigned()));
        } catch (HcpException e) { // The spec is invalid. Leave it unchanged for its author to correct.
            return with(changed, stored.object(SPEC), known.orElse("{}"));
        }
    }

    private static ClusterObject with(ClusterObject changed, Map<String, Object> spec, String assigned) {
        return changed.with(spec, SPEC).with(assigned, "metadata", "annotations", ANNOTATION);
    }

    private static boolean isWrittenByOthers(ClusterObject changed, ClusterObject stored) {
        return new TenantResource(stored).recordAnnotation().isEmpty()
                && new TenantResource(changed)
                        .recordAnnotation()
                        .filter(record -> record.renderRevision() > Blueprint.FIRST_VERSIONS_REVISION)
                        .isPresent();
    }

    private static TenantControlPlane read(ClusterObject object) {
        return SpecReader.read(TenantSchema.TENANT, object);
    }

    private static Map<?, ?> write(TenantControlPlane tenant) {
        return group(TenantSchema.TENANT.write(tenant).get(SPEC));
    }

    private static Map<?, ?> group(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    /**
     * The fields at one nesting level of the spec, split into those that the user set and those that the library
     * assigned.
     *
     * @param spec the fields that the author wrote or that API calls changed
     * @param assigned the fields that the library chose
     */
    private record Separation(Map<String, Object> spec, Map<String, Object> assigned) {
        /**
         * Adds each field of one nesting level to either {@code spec} or {@code assigned}.
         *
         * @param text the fields as the spec's author wrote them
         * @param specified the same fields, normalized by the codec
         * @param defaults the author's fields with the defaults resolved
         */
        void add(String path, Map<?, ?> text, Map<?, ?> specified, Map<?, ?> desired, Map<?, ?> defaults) {
            Set<Object> names = new LinkedHashSet<>(text.keySet());
            names.addAll(desired.keySet());
            for (Object name : names) {
                String field = (String) name;
                Object written = text.get(field);
                Object value = desired.get(field);
                if (written != null
                        && (value == null ? !specified.containsKey(field) : value.equals(specified.get(field)))) {
                    spec.put(field, written); // Keep the author's notation, for example 8760h.
                } else if (value instanceof Map<?, ?> group && (written == null || written instanceof Map)) {
                    addGroup(path + field, written, specified.get(field), group, defaults.get(field));
                } else if (value != null) {
                    boolean chosen = written == null
                            && (CHOSEN_FOR_CLUSTER.contains(path + field) || value.equals(defaults.get(field)));
                    (chosen ? assigned : spec).put(field, value);
                }
            }
        }

        private void addGroup(
                String path,
                @Nullable Object text,
                @Nullable Object specified,
                Map<?, ?> desired,
                @Nullable Object defaults) {
            Separation inner = new Separation(new LinkedHashMap<>(), new LinkedHashMap<>());
            inner.add(path + ".", group(text), group(specified), desired, group(defaults));
            String field = path.substring(path.lastIndexOf('.') + 1);
            if (text != null || !inner.spec().isEmpty()) {
                spec.put(field, inner.spec());
            }
            if (!inner.assigned().isEmpty()) {
                assigned.put(field, inner.assigned());
            }
        }
    }
}
