package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The CRD of {@code DataStore}. */
final class DataStoreCrd {
    static final String PLURAL = "datastores";

    private DataStoreCrd() {}

    static InstalledObject object() {
        return Crds.of(
                "DataStore",
                List.of(),
                Crds.ordered(
                        "subresources",
                        Map.of("status", Map.of()),
                        "additionalPrinterColumns",
                        List.of(
                                Crds.column("Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status"),
                                Crds.column("Reason", "string", ".status.conditions[?(@.type==\"Ready\")].reason"),
                                Crds.column(
                                        "Archiving",
                                        "string",
                                        ".status.conditions[?(@.type==\"ContinuousArchiving\")].status"),
                                Crds.column("Tenants", "integer", ".status.tenants"),
                                Crds.column("Endpoint", "string", ".spec.etcd.endpoints[0]"),
                                Crds.column("Age", "date", ".metadata.creationTimestamp")),
                        "schema",
                        Map.of("openAPIV3Schema", schema().tree())));
    }

    static Schema schema() {
        return Crds.schema(
                DataStoreSchema.DATA_STORE
                        .schema()
                        .at("spec", DataStoreCrd::withTransitionRules)
                        .withDescription(
                                "A datastore that tenants in this namespace can share: an etcd cluster or a PostgreSQL server, which either exists or is created by hcp."),
                Map.of("status", status()));
    }

    private static Schema withTransitionRules(Schema spec) {
        return spec.rule(
                        "has(self.managedEtcd) == has(oldSelf.managedEtcd)",
                        "managedEtcd cannot be added or removed; create a DataStore with another name, and drain this one into it")
                .at(
                        "managedEtcd",
                        etcd -> etcd.rule(
                                        "self.?members.orValue(3) >= oldSelf.?members.orValue(3)",
                                        "etcd members can be added, but not removed")
                                .rule(
                                        "self.?storage.?storageClassName.orValue('') in [oldSelf.?storage.?storageClassName.orValue('')]",
                                        "storage.storageClassName is immutable; for another class, create another DataStore and drain this one"));
    }

    private static Schema status() {
        Map<String, Schema> status = new LinkedHashMap<>();
        status.put(
                "conditions",
                StatusSchema.conditions()
                        .withDescription(
                                "Conditions of the datastore. Ready reports whether tenants can use it. Any other condition is False if it needs attention."));
        status.put(
                "tenants",
                Schema.of("integer")
                        .withDescription("Number of tenants that use the datastore and so block its deletion."));
        status.put(
                "volumes",
                Schema.of("array")
                        .with("items", Schema.of("string"))
                        .withDescription(
                                "UIDs of the PersistentVolumeClaims of a managed etcd that are known to have its data."));
        status.put(
                "checkedAt",
                Schema.of("string")
                        .with("format", "date-time")
                        .withDescription("Time at which the datastore was last checked."));
        status.put(
                "observedGeneration",
                Schema.of("integer")
                        .with("format", "int64")
                        .withDescription("Generation of the spec that was last checked."));
        return Crds.status(Schema.fields(status, List.of()))
                .withDescription("Most recently observed state of the datastore.");
    }
}
