package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.spec.codec.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Helpers for building CRDs. All kinds are namespaced and have the same single API version. */
final class Crds {
    private Crds() {}

    /**
     * Builds a CRD. The CRD is not in the category {@code all}, so that {@code kubectl delete all --all} does not
     * delete tenants.
     *
     * @param kind for example {@code DataStore}
     * @param shortNames the abbreviations for kubectl
     * @param version the other fields of the API version: schema, printer columns, subresources
     */
    static InstalledObject of(String kind, List<String> shortNames, Map<String, Object> version) {
        String singular = kind.toLowerCase(Locale.ROOT);
        String plural = singular + "s";
        Map<String, Object> names =
                ordered("kind", kind, "listKind", kind + "List", "plural", plural, "singular", singular);
        if (!shortNames.isEmpty()) {
            names.put("shortNames", shortNames);
        }
        names.put("categories", List.of("hcp"));
        Map<String, Object> served = ordered("name", TenantCrd.VERSION, "served", true, "storage", true);
        served.putAll(version);
        return InstalledObject.of(
                "apiextensions.k8s.io/v1",
                "CustomResourceDefinition",
                plural + "." + TenantCrd.GROUP,
                Map.of(
                        "spec",
                        ordered(
                                "group",
                                TenantCrd.GROUP,
                                "scope",
                                "Namespaced",
                                "names",
                                names,
                                "versions",
                                List.of(served))));
    }

    static Map<String, Object> column(String name, String type, String path) {
        return ordered("name", name, "type", type, "jsonPath", path);
    }

    /**
     * Returns the OpenAPI schema for a CRD. Constraints on {@code apiVersion}, {@code kind} and most of
     * {@code metadata} are left out, because the API server validates these fields itself.
     *
     * @param specSchema the schema of the whole resource, as its codec defines it
     * @param more further top-level fields, such as {@code status}
     */
    static Schema schema(Schema specSchema, Map<String, Schema> more) {
        Schema text = Schema.of("string");
        Map<String, Schema> properties = new LinkedHashMap<>(specSchema.properties());
        properties.put("apiVersion", text.withDescription("API version of this resource's schema."));
        properties.put("kind", text.withDescription("Kind of this resource."));
        properties.computeIfPresent(
                "metadata",
                (field, metadata) -> Schema.fields(
                        metadata.at("name", name -> name.without("description")).properties(), List.of()));
        properties.putAll(more);
        return specSchema.with("properties", properties).with("required", List.of("spec"));
    }

    /**
     * Adds a default to a status schema, so that kstatus-based tools do not consider an object ready before its first
     * reconcile.
     *
     * @param status a schema that includes {@code observedGeneration}
     */
    static Schema status(Schema status) {
        return status.with("default", Map.of("observedGeneration", 0));
    }

    /** Returns a map that keeps the given order, for readable YAML. */
    static Map<String, Object> ordered(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }
}
