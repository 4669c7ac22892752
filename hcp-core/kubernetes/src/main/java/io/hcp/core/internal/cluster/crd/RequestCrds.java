package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.RotationSchemas;
import io.hcp.core.internal.spec.form.UpgradeSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The CRDs with which users request snapshots and one-off operations. */
final class RequestCrds {
    /** The plural resource names of TenantSnapshot and TenantOperation, the requests that are executed only once. */
    static final List<String> PLURALS = List.of("tenantsnapshots", "tenantoperations");

    /** The plural resource name of TenantSnapshotSchedule. */
    static final String SCHEDULES = "tenantsnapshotschedules";

    private static final Schema TEXT = Schema.of("string");
    private static final int LONGEST_RECIPIENT = 4_000;
    private static final int LONGEST_SELECTOR = 4_000;

    /** The maximum length of a request's name. The request's Lease has this name plus a suffix, which must fit too. */
    private static final int LONGEST_NAME = 200;

    /** The maximum length of a schedule's name. The name must fit into a label value on the schedule's snapshots. */
    private static final int LONGEST_LABEL = 63;

    private RequestCrds() {}

    static List<InstalledObject> all() {
        return List.of(snapshot(), operation(), schedule(), CredentialCrds.joinToken(), CredentialCrds.kubeconfig());
    }

    private static InstalledObject snapshot() {
        Map<String, Schema> spec = new LinkedHashMap<>();
        spec.put("tenant", tenant());
        spec.put("dataStore", dataStore("to take a snapshot of with all its tenants"));
        spec.put("recipient", recipient());
        Map<String, Schema> status = status();
        status.put("file", TEXT.withDescription("Name of the snapshot file in the snapshot store."));
        status.put(
                "digest",
                TEXT.withDescription("SHA-256 digest of the file. A file with a different digest is not restored."));
        status.put("takenAt", moment("Time at which the snapshot was taken."));
        status.put(
                "tenantId",
                TEXT.withDescription(
                        "ID of the tenant. For a managed etcd, an ID that changes when it starts on new volumes."));
        status.put("version", TEXT.withDescription("Kubernetes version of the tenant when the snapshot was taken."));
        status.put("objects", count("Number of objects in the snapshot."));
        status.put("bytes", count("Total size of the objects in bytes, before compression and encryption."));
        return asked(
                "TenantSnapshot",
                "A one-time snapshot of a tenant's data, or of a whole shared etcd. Deleting this object does not delete the snapshot file.",
                once(Schema.fields(spec, List.of("recipient"))
                        .rule("has(self.tenant) != has(self.dataStore)", "set either tenant or dataStore")),
                status,
                Crds.column("Taken", "string", ".status.takenAt"),
                Crds.column("Objects", "integer", ".status.objects"));
    }

    private static InstalledObject operation() {
        Schema identity = Schema.fields(
                        Map.of(
                                "secretName",
                                Schema.subdomain()
                                        .withDescription(
                                                "Name of the Secret that has the private key (age identity) in its key named identity.")),
                        List.of("secretName"))
                .withDescription("Private key that decrypts the snapshot.");
        Map<String, Schema> restore = new LinkedHashMap<>();
        restore.put("snapshot", Schema.subdomain().withDescription("Name of the TenantSnapshot to restore."));
        restore.put("identity", identity);
        restore.put(
                "moment",
                moment("Point in time to restore to. Requires a DataStore that uses cloudNativePg with a backup."));
        Map<String, Schema> spec = new LinkedHashMap<>();
        spec.put("tenant", tenant());
        spec.put("dataStore", dataStore("to restore with all its tenants. It must have managedEtcd"));
        spec.put(
                "tenantSelector",
                TEXT.with("maxLength", LONGEST_SELECTOR)
                        .withDescription(
                                "Label selector, as for kubectl -l, of the tenants to upgrade in waves, instead of tenant. An empty string selects all tenants of the namespace."));
        spec.put(
                "restore",
                Schema.fields(restore, List.of())
                        .withDescription(
                                "Restore that replaces all of the tenant's data. The tenant is created if it does not exist.")
                        .rule(
                                "has(self.moment) ? !has(self.snapshot) && !has(self.identity) : has(self.snapshot) &&"
                                        + " has(self.identity)",
                                "set either both snapshot and identity, or only moment"));
        spec.put("rotate", rotate());
        spec.put("upgrade", upgrade());
        spec.put("adopt", adopt());
        Map<String, Schema> status = status();
        status.put("startedAt", moment("Time at which the operation started."));
        status.put("endedAt", moment("Time at which the operation ended."));
        return asked(
                "TenantOperation",
                "A one-time operation: a restore, a key rotation, an upgrade of one or several tenants, or an adoption from Kamaji. Deleting this object cancels a restore, and stops the waves of an upgrade.",
                once(Schema.fields(spec, List.of())
                        .rule(
                                "[has(self.restore), has(self.rotate), has(self.upgrade), has(self.adopt)].exists_one(set, set)",
                                "set exactly one of restore, rotate, upgrade and adopt")
                        .rule(
                                "has(self.tenantSelector) ? has(self.upgrade) && !has(self.tenant) : has(self.tenant) != has(self.dataStore)",
                                "set tenant, or for an upgrade either tenant or tenantSelector")
                        .rule(
                                "!has(self.dataStore) || self.?restore.?snapshot.hasValue()",
                                "set dataStore only to restore a snapshot")),
                status);
    }

    private static Schema adopt() {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put(
                "action",
                Schema.oneOf(List.of("Start", "Confirm", "HandBack"))
                        .withDescription(
                                "Start replaces Kamaji's pods. Confirm deletes Kamaji's resource, and cannot be undone. HandBack returns the tenant to Kamaji."));
        fields.put(
                "spec",
                Schema.of("object")
                        .with("x-kubernetes-preserve-unknown-fields", true)
                        .withDescription(
                                "For Start: the spec of the TenantControlPlane to create, as hcp kamaji convert prints it."));
        fields.put(
                "start",
                Schema.subdomain()
                        .withDescription(
                                "For Confirm and HandBack: the name of the TenantOperation that started the adoption."));
        return Schema.fields(fields, List.of("action"))
                .withDescription("Adoption of the running Kamaji tenant that has the same name and namespace.")
                .rule("has(self.spec) == (self.action == 'Start')", "set spec for action Start, and only for it")
                .rule(
                        "has(self.start) == (self.action != 'Start')",
                        "set start for actions Confirm and HandBack, and only for them");
    }

    private static Schema rotate() {
        Map<String, Schema> fields =
                new LinkedHashMap<>(RotationSchemas.ROTATION.schema().properties());
        String others =
                fields.keySet().stream().map(name -> "has(self." + name + ")").collect(Collectors.joining(" || "));
        fields.put(
                "action",
                Schema.oneOf(List.of("Pause", "Resume", "TakeBack", "WithdrawNow"))
                        .withDescription(
                                "Action to apply to the rotation in progress, instead of starting a new one. TakeBack rolls it back; WithdrawNow revokes the old keys without waiting."));
        return Schema.fields(fields, List.of())
                .withDescription("Staged rotation of the tenant's CAs and keys.")
                .rule("!has(self.action) || !(" + others + ")", "set no other field of rotate together with action");
    }

    private static Schema upgrade() {
        Map<String, Schema> fields =
                new LinkedHashMap<>(UpgradeSchema.UPGRADE.schema().properties());
        fields.put(
                "snapshotRecipient",
                recipient()
                        .withDescription(
                                "Public key (age recipient) that encrypts a TenantSnapshot taken before the upgrade. If unset, no snapshot is taken."));
        return Schema.fields(fields, List.of("version"))
                .withDescription(
                        "Staged upgrade to a later Kubernetes version: preflight checks, then one minor version and one replica at a time.");
    }

    private static InstalledObject schedule() {
        Map<String, Schema> spec = new LinkedHashMap<>();
        spec.put("recipient", recipient());
        spec.put(
                "interval",
                Codecs.DURATION
                        .schema()
                        .between("10m", "8760h")
                        .with("default", "24h")
                        .withDescription(
                                "Interval between snapshots of each tenant, from 10m to 8760h. Defaults to 24h."));
        spec.put(
                "keep",
                Schema.of("integer")
                        .range(1, 1_000)
                        .with("default", 7)
                        .withDescription("Number of snapshots to keep for each tenant. Defaults to 7."));
        spec.put(
                "tenants",
                Schema.of("array")
                        .with("items", Schema.label(40))
                        .with("x-kubernetes-list-type", "set")
                        .withDescription(
                                "Names of the tenants to take snapshots of. Defaults to all tenants in this namespace, unless dataStores is set."));
        spec.put(
                "dataStores",
                Schema.of("array")
                        .with("items", Schema.label(40))
                        .with("x-kubernetes-list-type", "set")
                        .withDescription(
                                "Names of the DataStores to take snapshots of, each with all its tenants. They must be etcd."));
        Map<String, Schema> status = new LinkedHashMap<>();
        status.put("overdue", count("Number of tenants that have had no snapshot for one and a half intervals."));
        status.put(
                "message",
                TEXT.withDescription(
                        "Human-readable message that names the tenants with overdue snapshots, and the remedy."));
        return Crds.of(
                "TenantSnapshotSchedule",
                List.of(),
                Crds.ordered(
                        "subresources",
                        Map.of("status", Map.of()),
                        "additionalPrinterColumns",
                        List.of(
                                Crds.column("Interval", "string", ".spec.interval"),
                                Crds.column("Keep", "integer", ".spec.keep"),
                                Crds.column("Overdue", "integer", ".status.overdue"),
                                Crds.column("Age", "date", ".metadata.creationTimestamp")),
                        "schema",
                        Map.of(
                                "openAPIV3Schema",
                                resource(
                                                "A schedule that creates TenantSnapshots periodically, for one tenant at a"
                                                        + " time.",
                                                Schema.label(LONGEST_LABEL),
                                                Schema.fields(spec, List.of("recipient"))
                                                        .withDescription(
                                                                "Interval, retention and tenants of the schedule."),
                                                Map.of(
                                                        "status",
                                                        Schema.fields(status, List.of())
                                                                .withDescription("Observed state of the schedule.")))
                                        .tree())));
    }

    static InstalledObject asked(String kind, String text, Schema spec, Map<String, Schema> status, Object... columns) {
        List<Object> printerColumns = new ArrayList<>();
        printerColumns.add(Crds.column("Tenant", "string", ".spec.tenant"));
        printerColumns.add(Crds.column("Phase", "string", ".status.phase"));
        printerColumns.addAll(List.of(columns));
        printerColumns.add(Crds.column("Age", "date", ".metadata.creationTimestamp"));
        return Crds.of(
                kind,
                List.of(),
                Crds.ordered(
                        "subresources",
                        Map.of("status", Map.of()),
                        "additionalPrinterColumns",
                        printerColumns,
                        "schema",
                        Map.of(
                                "openAPIV3Schema",
                                resource(
                                                text,
                                                Schema.text(Schema.SUBDOMAIN, LONGEST_NAME),
                                                spec,
                                                Map.of(
                                                        "status",
                                                        Schema.fields(status, List.of())
                                                                .withDescription("Observed state of the request.")))
                                        .tree())));
    }

    private static Schema resource(String text, Schema name, Schema spec, Map<String, Schema> more) {
        Map<String, Schema> fields = new LinkedHashMap<>();
        fields.put("metadata", Schema.fields(Map.of("name", name), List.of()));
        fields.put("spec", spec);
        return Crds.schema(Schema.fields(fields, List.of("spec")).withDescription(text), more);
    }

    static Schema once(Schema spec) {
        return spec.rule("self == oldSelf", "spec is immutable: create a new object instead")
                .withDescription("Parameters of the request. Cannot be changed.");
    }

    static Schema tenant() {
        return Schema.label(40).withDescription("Name of the TenantControlPlane, in the same namespace.");
    }

    private static Schema dataStore(String purpose) {
        return Schema.label(40).withDescription("Instead of tenant: name of the DataStore " + purpose + ".");
    }

    static Schema recipient() {
        return Schema.text("age1[a-z0-9]+", LONGEST_RECIPIENT)
                .withDescription("Public key (age recipient) with which snapshots are encrypted. It is not a secret.");
    }

    private static Map<String, Schema> status() {
        Map<String, Schema> status = new LinkedHashMap<>();
        status.put(
                "phase",
                TEXT.withDescription("Phase of the request: Running, Done or Failed. Unset until processing starts."));
        status.put(
                "message",
                TEXT.withDescription("Human-readable description of the current problem, if any, and its remedy."));
        return status;
    }

    static Schema moment(String text) {
        return TEXT.with("format", "date-time").withDescription(text);
    }

    private static Schema count(String text) {
        return Schema.of("integer").with("format", "int64").withDescription(text);
    }
}
