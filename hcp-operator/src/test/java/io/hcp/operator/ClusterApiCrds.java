package io.hcp.operator;

import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.TenantSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the CRDs of the Cluster API provider. Their field {@code tenant} is derived from the schema of a tenant. */
final class ClusterApiCrds {
    private static final String GROUP = "controlplane.cluster.x-k8s.io";
    private static final String VERSION = "v1alpha1";
    private static final Schema TEXT = Schema.of("string");
    private static final Schema COUNT = Schema.of("integer").with("format", "int32");

    private ClusterApiCrds() {}

    static Stream<Map<String, Object>> all() {
        Map<String, Object> scale = map(
                "specReplicasPath",
                ".spec.replicas",
                "statusReplicasPath",
                ".status.replicas",
                "labelSelectorPath",
                ".status.selector");
        List<Map<String, Object>> columns = List.of(
                column("Available", "string", ".status.conditions[?(@.type==\"Available\")].status"),
                column("Version", "string", ".status.versions[0].version"),
                column("Ready", "integer", ".status.readyReplicas"),
                column("Tenant", "string", ".status.tenant"),
                column("Age", "date", ".metadata.creationTimestamp"));
        Schema template = object(map(
                "metadata",
                object(map("labels", strings(), "annotations", strings())),
                "spec",
                object(map("tenant", tenant()))));
        return Stream.of(
                crd(
                        "HcpControlPlane",
                        "The control plane of a Cluster, which runs as a TenantControlPlane.",
                        map("spec", spec(), "status", status()),
                        map(
                                "subresources",
                                map("status", Map.of(), "scale", scale),
                                "additionalPrinterColumns",
                                columns)),
                crd(
                        "HcpControlPlaneTemplate",
                        "The template from which a ClusterClass creates an HcpControlPlane.",
                        map("spec", Schema.fields(map("template", template), List.of("template"))),
                        Map.of()));
    }

    private static Schema spec() {
        Schema endpoint = object(map("host", TEXT, "port", COUNT))
                .withDescription(
                        "Endpoint of the API. The provider sets it; to choose one, use tenant.networkProfile.");
        return Schema.fields(
                map(
                        "version",
                                Schema.text("v[0-9]+\\.[0-9]+\\.[0-9]+", 32)
                                        .withDescription("Kubernetes version, for example v1.36.3."),
                        "replicas",
                                COUNT.with("minimum", 1)
                                        .withDescription(
                                                "Number of control plane replicas. Defaults to that of a tenant."),
                        "controlPlaneEndpoint", endpoint,
                        "tenant", tenant()),
                List.of("version"));
    }

    /** Leaves out the CEL rules that may need the version or the replicas. The CRD of the tenant checks them. */
    private static Schema tenant() {
        return Objects.requireNonNull(TenantSchema.TENANT.schema().properties().get("spec"))
                .withoutRules()
                .without("required")
                .at("kubernetes", kubernetes -> without(kubernetes, "version").without("required"))
                .at("controlPlane", controlPlane -> without(controlPlane, "replicas"))
                .withDescription("Spec of the TenantControlPlane, without its version and its replicas.");
    }

    private static Schema without(Schema object, String field) {
        Map<String, Schema> properties = new LinkedHashMap<>(object.properties());
        properties.remove(field);
        return object.withoutRules().with("properties", properties);
    }

    private static Schema status() {
        Schema condition = Schema.fields(
                map(
                        "type",
                        TEXT,
                        "status",
                        TEXT,
                        "reason",
                        TEXT,
                        "message",
                        TEXT,
                        "lastTransitionTime",
                        TEXT.with("format", "date-time"),
                        "observedGeneration",
                        Schema.of("integer")),
                List.of("type", "status"));
        return object(map(
                "observedGeneration",
                Schema.of("integer"),
                "tenant",
                TEXT.withDescription("Namespace and name of the TenantControlPlane in its under cluster."),
                "initialization",
                object(map("controlPlaneInitialized", Schema.of("boolean"))),
                "externalManagedControlPlane",
                Schema.of("boolean"),
                "versions",
                Schema.of("array")
                        .with("items", object(map("version", TEXT, "replicas", COUNT)))
                        .withDescription("The version that all replicas serve."),
                "selector",
                TEXT,
                "replicas",
                COUNT,
                "readyReplicas",
                COUNT,
                "availableReplicas",
                COUNT,
                "upToDateReplicas",
                COUNT,
                "conditions",
                Schema.of("array")
                        .with("items", condition)
                        .with("x-kubernetes-list-type", "map")
                        .with("x-kubernetes-list-map-keys", List.of("type"))));
    }

    private static Map<String, Object> crd(
            String kind, String description, Map<String, Schema> fields, Map<String, Object> more) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        Map<String, Schema> properties = map("apiVersion", TEXT, "kind", TEXT, "metadata", Schema.of("object"));
        properties.putAll(fields);
        Map<String, Object> version = map("name", VERSION, "served", true, "storage", true);
        version.putAll(more);
        version.put(
                "schema",
                map(
                        "openAPIV3Schema",
                        Schema.fields(properties, List.of("spec"))
                                .withDescription(description)
                                .tree()));
        // clusterctl moves only objects whose CRD has its label, which it does not add if Helm installs the CRD.
        Map<String, Object> labels = map(
                "cluster.x-k8s.io/v1beta2",
                VERSION,
                "cluster.x-k8s.io/provider",
                "control-plane-hcp",
                "clusterctl.cluster.x-k8s.io",
                "");
        return map(
                "apiVersion",
                "apiextensions.k8s.io/v1",
                "kind",
                "CustomResourceDefinition",
                "metadata",
                map(
                        "name",
                        plural + "." + GROUP,
                        "labels",
                        labels,
                        "annotations",
                        map("helm.sh/resource-policy", "keep")),
                "spec",
                map(
                        "group",
                        GROUP,
                        "scope",
                        "Namespaced",
                        "names",
                        map("kind", kind, "plural", plural, "categories", List.of("cluster-api")),
                        "versions",
                        List.of(version)));
    }

    private static Map<String, Object> column(String name, String type, String path) {
        return map("name", name, "type", type, "jsonPath", path);
    }

    private static Schema object(Map<String, Schema> fields) {
        return Schema.fields(fields, List.of());
    }

    private static Schema strings() {
        return Schema.of("object").with("additionalProperties", TEXT);
    }

    /** Returns a map that keeps the order of its names and values. */
    @SuppressWarnings("unchecked")
    private static <V> Map<String, V> map(Object... namesAndValues) {
        Map<String, V> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], (V) namesAndValues[i + 1]);
        }
        return fields;
    }
}
