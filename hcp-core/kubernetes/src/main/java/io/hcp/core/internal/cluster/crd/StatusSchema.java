package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The schema of a tenant's {@code status}. Package {@code status} writes these fields. */
final class StatusSchema {
    private StatusSchema() {}

    static Schema tenant() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put(
                "observedGeneration",
                field(Codecs.LONG, "Generation of the spec that was last reconciled, or is being reconciled."));
        fields.put(
                "phase",
                field(
                        Codecs.TEXT,
                        "One-word summary of the tenant's state, for display. Automation should read the conditions instead."));
        fields.put("step", field(Codecs.TEXT, "Step that is running, or that failed."));
        fields.put("version", field(Codecs.VERSION, "Kubernetes version that all API servers are running."));
        fields.put("endpoint", field(Codecs.TEXT, "URL of the API server."));
        fields.put(
                "published",
                field(
                        Codecs.TEXT,
                        "URL that the kubernetes Service in the tenant cluster was last configured to point to."));
        fields.put("replicas", field(Codecs.INTEGER, "Number of control plane replicas."));
        fields.put("updatedReplicas", field(Codecs.INTEGER, "Number of replicas that match the current spec."));
        fields.put("readyReplicas", field(Codecs.INTEGER, "Number of ready replicas."));
        fields.put("selector", field(Codecs.TEXT, "Label selector of the control plane pods."));
        fields.put("certificateExpiry", field(Codecs.INSTANT, "Earliest expiry time of the certificates in use."));
        fields.put(
                "volumes",
                field(
                        CollectionCodecs.list(Codecs.TEXT),
                        "UIDs of the PersistentVolumeClaims that hold the tenant's etcd data. A claim with any other UID has none of its data."));
        fields.put(
                "dataStore",
                Codecs.TEXT
                        .schema()
                        .with("maxLength", 63)
                        .withDescription(
                                "Datastore that has the tenant's data: the name of a DataStore, or DedicatedEtcd. Set once the tenant has been asked to move."));
        fields.put(
                "record",
                field(
                        Codecs.TEXT,
                        "Copy of the annotation hcp.io/record, in which hcp stores internal state of the tenant."));
        fields.put(
                "dataRecord",
                field(
                        Codecs.TEXT,
                        "Copy of the record of the encryption keys, key rotations and Kubernetes version that the tenant's data needs."));
        fields.put(
                "assigned",
                field(
                        Codecs.TEXT,
                        "Copy of the annotation hcp.io/assigned, which holds the values that hcp chose for unset spec fields."));
        fields.put(
                "reconciledSpec",
                field(
                        Codecs.TEXT,
                        "Last reconciled spec, as JSON. While a newer spec cannot be applied, hcp keeps reconciling the tenant with this one."));
        fields.put("journal", field(Codecs.TEXT, "Steps of the most recent operation, as JSON."));
        fields.put("conditions", conditions().withDescription("Conditions that describe the tenant's current state."));
        return Schema.fields(fields, List.of());
    }

    static Schema conditions() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put(
                "type",
                field(Codecs.TEXT, "Type of the condition, for example Ready.").with("maxLength", 316));
        fields.put(
                "status",
                Schema.oneOf(List.of("True", "False", "Unknown"))
                        .withDescription("Status of the condition: True, False or Unknown."));
        fields.put("lastTransitionTime", field(Codecs.INSTANT, "Time at which the status last changed."));
        fields.put(
                "reason",
                field(Codecs.TEXT, "Machine-readable reason for the status, in CamelCase.")
                        .with("maxLength", 1_024)
                        .with("minLength", 1));
        fields.put(
                "message",
                field(Codecs.TEXT, "Human-readable explanation of the status, with a remedy if one is needed.")
                        .with("maxLength", 32_768));
        fields.put("observedGeneration", field(Codecs.LONG, "Generation of the spec that the condition is based on."));
        Schema condition = Schema.fields(fields, List.of("type", "status", "lastTransitionTime", "reason", "message"))
                .withDescription("One aspect of the resource's current state.");
        return Schema.of("array")
                .with("items", condition)
                .with("x-kubernetes-list-type", "map")
                .with("x-kubernetes-list-map-keys", List.of("type"));
    }

    private static Schema field(Codec<?> type, String description) {
        return type.schema().withDescription(description);
    }
}
