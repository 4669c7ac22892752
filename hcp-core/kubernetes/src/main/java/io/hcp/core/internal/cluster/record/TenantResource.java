package io.hcp.core.internal.cluster.record;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A tenant's custom resource. The library stores its internal state for the tenant in an annotation, which survives
 * {@code kubectl apply} and a backup that drops the status. The status holds a copy of that annotation.
 */
public record TenantResource(ClusterObject object) {
    /** The annotation that stores the {@link RecordAnnotation}. */
    public static final String RECORD_ANNOTATION = "hcp.io/record";

    /**
     * The annotation that holds the id of a deleted tenant whose data was kept. It is set on the cluster CA's Secret.
     */
    public static final String RETAINED_ID = "hcp.io/retained-tenant-id";

    /**
     * The annotation in which a user names the PersistentVolumeClaim to recover from after most etcd members have lost
     * their data.
     */
    public static final String RECOVER_FROM = "hcp.io/recover-from";

    private static final String RETAINED_SPEC = "hcp.io/retained-spec";
    private static final String RETAINED_RECORD = "hcp.io/retained-record";
    private static final String EMPTY_VOLUMES = "hcp.io/empty-volumes";

    /** The finalizer that keeps the custom resource until the tenant's other objects are deleted. */
    public static final String FINALIZER = "hcp.io/tenant";

    /**
     * The annotation that marks a restored tenant whose data may contain credentials that were revoked after the
     * snapshot. It is removed once those credentials have been revoked again.
     */
    public static final String UNCHECKED_CREDENTIALS = "hcp.io/unchecked-credentials";

    /**
     * The annotation whose value changes whenever a rotation changes the tenant's keys, so that other processes reread
     * the Secrets.
     */
    public static final String KEYS = "hcp.io/keys";

    /**
     * The annotation with the time since which all replicas sign with the rotated keys. When it changes, the
     * credentials that users have requested for the tenant are reissued.
     */
    public static final String KEYS_CHANGED_AT = "hcp.io/keys-changed-at";

    /** The annotation that names the final snapshot of a tenant that is being deleted. */
    private static final String LAST_SNAPSHOT = "hcp.io/last-snapshot";

    private static final String METADATA = "metadata";
    private static final String ANNOTATIONS = "annotations";
    private static final String STATUS = "status";
    private static final String RECORD = "record";

    /**
     * The status field with the API endpoint that was last written into the tenant cluster. Losing this field is
     * harmless, because the endpoint is then written again.
     */
    private static final String PUBLISHED = "published";

    /** The status field with the uids of etcd's PersistentVolumeClaims. */
    private static final String VOLUMES = "volumes";

    /**
     * Returns the spec in effect, including the values that the library assigned, such as the tenant id and the address.
     * It names the datastore that has the tenant's data, and describes no move.
     */
    public TenantControlPlane spec() {
        return Stores.at(desiredSpec(), DataLocation.of(object).store());
    }

    /** Like {@link #spec}, but with the {@code dataStore} that the user asks for. */
    public TenantControlPlane desiredSpec() {
        return UserMetadata.addTo(SpecReader.read(TenantSchema.TENANT, AssignedFields.merge(object)), object);
    }

    /**
     * Returns the spec in which the values that the library assigned override the user's later edits. Returns empty if
     * the assigned values are stored in the spec instead of in an annotation.
     */
    public Optional<TenantControlPlane> chosenSpec() {
        return AssignedFields.asChosen(object).map(chosen -> SpecReader.read(TenantSchema.TENANT, chosen));
    }

    /**
     * Parses the library's internal state from annotation {@link #RECORD_ANNOTATION}, or else from its copy in the
     * status. Returns empty if both are missing or damaged.
     */
    public Optional<RecordAnnotation> recordAnnotation() {
        return annotated().or(() -> object.text(STATUS, RECORD).flatMap(TenantResource::parse));
    }

    /** Returns {@link #recordAnnotation} as JSON, or the raw annotation if this library version cannot parse it. */
    public Optional<String> recordAnnotationText() {
        return recordAnnotation().map(RecordAnnotation::text).or(() -> object.annotation(RECORD_ANNOTATION));
    }

    private Optional<RecordAnnotation> annotated() {
        return object.annotation(RECORD_ANNOTATION).flatMap(TenantResource::parse);
    }

    /**
     * Parses the annotation with the library's internal state. Returns empty if the text is damaged, so that callers
     * treat the annotation as missing and use its copy in the status, if there is one.
     */
    private static Optional<RecordAnnotation> parse(String text) {
        try {
            return Optional.of(RecordAnnotation.parse(text));
        } catch (InvalidSpecException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns when new keys began to sign or the old ones were withdrawn. Earlier snapshots would undo that change. */
    public Optional<Instant> keysChangedAt() {
        Stream<Instant> withdrawn = object.parts("status", "conditions").stream()
                .filter(condition -> condition.text("type").equals(Optional.of(Condition.KEYS_ROTATED))
                        && condition.text("status").equals(Optional.of("True")))
                .flatMap(condition -> condition.instant("lastTransitionTime").stream());
        return Stream.concat(withdrawn, object.instant(METADATA, ANNOTATIONS, KEYS_CHANGED_AT).stream())
                .max(Comparator.naturalOrder());
    }

    /**
     * Returns the time of the last restore from a snapshot; empty if there was none.
     *
     * @throws HcpException with kind {@code BLOCKED} if the annotation is not a timestamp
     */
    public Optional<Instant> restoredAt() {
        Optional<Instant> restored = object.instant(METADATA, ANNOTATIONS, RestoreProgress.COMPLETED_AT);
        object.annotation(RestoreProgress.COMPLETED_AT)
                .filter(text -> restored.isEmpty())
                .ifPresent(text -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "cannot determine whether %s was already restored: its annotation %s is not a timestamp: %s"
                                    .formatted(object, RestoreProgress.COMPLETED_AT, text),
                            "check the tenant's data; if it still has to be restored, create a TenantOperation with a new name");
                });
        return restored;
    }

    /**
     * Returns the name of the snapshot that is taken when the tenant is deleted. If a user copied this custom resource,
     * the name may refer to an earlier tenant's snapshot.
     */
    public Optional<String> lastSnapshot() {
        return object.annotation(LAST_SNAPSHOT);
    }

    /** Returns a copy of the object that names the tenant's final TenantSnapshot. */
    public static ClusterObject withLastSnapshot(ClusterObject object, String name) {
        return object.with(name, METADATA, ANNOTATIONS, LAST_SNAPSHOT);
    }

    /**
     * Returns the tenant's spec and internal state. If no state is stored, the result has the initial state of a new
     * tenant.
     */
    public TenantRecord record() {
        return record(Optional.empty());
    }

    /**
     * Returns the tenant's spec and internal state. If the custom resource has no state, a user may have recreated it
     * after a deletion with policy {@code Retain}, so the state is read from the CA's Secret. If that has no state
     * either, the result has the initial state of a new tenant.
     *
     * @param noted the cluster CA's Secret, whose annotations may hold the state of a deleted tenant
     */
    public TenantRecord record(Optional<ClusterObject> noted) {
        // A retained tenant returns where its data is, even if the new custom resource already asks to move it.
        Optional<String> retainedAt = DataLocation.source(object)
                .filter(any -> recordAnnotation().isEmpty()
                        && DataLocation.stored(object).isEmpty())
                .filter(source -> noted.flatMap(TenantResource::retained)
                        .map(before -> Stores.of(before.spec()))
                        .equals(Optional.of(source)));
        return with(retainedAt.map(store -> Stores.at(desiredSpec(), store)).orElseGet(this::spec), noted);
    }

    /** Returns the tenant's spec and internal state, or empty if the spec cannot be parsed. */
    public Optional<TenantRecord> recordIfIntact() {
        try {
            return Optional.of(record());
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.RECORD_DAMAGED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Returns the spec and internal state to use for deleting the tenant. An unparsable spec is replaced by a
     * placeholder, so that it does not block the deletion. If the deletion policy keeps data, an unparsable spec causes
     * an exception instead.
     *
     * @param noted the cluster CA's Secret, whose annotations may hold the state of a deleted tenant
     */
    public TenantRecord recordToDelete(Optional<ClusterObject> noted) {
        try {
            return record(noted);
        } catch (HcpException e) {
            if (isToStay() || e.kind() != ErrorKind.RECORD_DAMAGED) {
                throw e;
            }
            return with(named(object.name()), noted);
        }
    }

    /** Returns whether this library has managed the object, or its spec sets a deletion policy explicitly. */
    public boolean decidesDeletionPolicy() {
        return object.texts("metadata", "finalizers").contains(FINALIZER)
                || object.text("spec", "lifecycle", "deletionPolicy").isPresent();
    }

    /** Returns a placeholder spec that has only a name, for a tenant whose spec is unavailable. */
    public static TenantControlPlane named(String tenant) {
        return TenantControlPlane.builder()
                .name(tenant)
                .kubernetesVersion(KubernetesVersion.parse("0.0.0"))
                .build();
    }

    private TenantRecord with(TenantControlPlane spec, Optional<ClusterObject> noted) {
        Optional<RecordAnnotation> known = recordAnnotation().or(() -> noted.flatMap(TenantResource::noted));
        return known.map(annotation -> annotation.with(spec, object.text(STATUS, PUBLISHED), object.isDeleting()))
                .orElseGet(() -> {
                    TenantRecord fresh = TenantRecord.of(spec, Ports.UNASSIGNED);
                    return object.isDeleting() ? fresh.asDeleting() : fresh;
                });
    }

    /** Returns whether the status says that the tenant has ever served clients. */
    public boolean isBootstrapped() {
        return object.text(STATUS, PUBLISHED).isPresent();
    }

    /**
     * Returns the uids of etcd's PersistentVolumeClaims as listed in the status; empty if the status lists none yet.
     */
    public List<String> volumes() {
        return object.texts(STATUS, VOLUMES);
    }

    /**
     * Returns a copy of the object with these PersistentVolumeClaim uids added to the status. Listed uids are never
     * removed. If the status already lists uids and none of them is in {@code claims}, nothing is added: all volumes
     * were replaced, so they cannot hold the tenant's data.
     */
    public static ClusterObject withVolumes(ClusterObject object, List<String> claims) {
        List<String> noted = new TenantResource(object).volumes();
        if (noted.containsAll(claims) || (!noted.isEmpty() && Collections.disjoint(noted, claims))) {
            return object;
        }
        List<String> all =
                Stream.concat(noted.stream(), claims.stream()).distinct().toList();
        return object.with(all, STATUS, VOLUMES);
    }

    /**
     * Returns a copy of the object whose status lists no PersistentVolumeClaims. Use this before replacing all of
     * etcd's volumes.
     */
    public static ClusterObject withoutVolumes(ClusterObject object) {
        return object.with(null, STATUS, VOLUMES);
    }

    /** Returns the name of the PersistentVolumeClaim that the user has chosen to recover etcd from, if any. */
    public Optional<String> recoverFrom() {
        return object.annotation(RECOVER_FROM);
    }

    /** Returns a copy of the object without annotation {@link #RECOVER_FROM}. */
    public static ClusterObject recovered(ClusterObject object) {
        return object.with(null, METADATA, ANNOTATIONS, RECOVER_FROM);
    }

    /**
     * Returns whether the object has the library's state annotation and finalizer. An object that a user has just
     * created has neither.
     */
    public boolean isWhole() {
        return annotated().isPresent() && object.texts(METADATA, "finalizers").contains(FINALIZER);
    }

    /**
     * Returns whether the spec has an egress policy, so that the tenant has a NetworkPolicy. Callers should not list
     * NetworkPolicies otherwise, because RBAC may forbid it.
     */
    public boolean hasNetworkPolicy() {
        return AssignedFields.merge(object)
                .text("spec", "networkProfile", "egressPolicy")
                .isPresent();
    }

    /** Returns whether the spec names a Gateway, so that the tenant has TLSRoutes. Works for an invalid spec too. */
    public boolean hasGateway() {
        return !object.object("spec", "networkProfile", "gateway").isEmpty();
    }

    /**
     * Returns the resources that {@code encryptionAtRest} lists, or their default. Reads the field without parsing the
     * spec, so this also works for an invalid spec.
     */
    public List<String> resourcesToEncrypt() {
        return EncryptionState.resourcesOf(EncryptionAtRest.builder()
                .resources(object.texts("spec", "kubernetes", "encryptionAtRest", "resources"))
                .build());
    }

    /**
     * Returns whether the object has the library's state annotation and finalizer, and its deletion policy keeps no
     * data.
     */
    public boolean leavesNothing() {
        return isWhole() && !isToStay();
    }

    /**
     * Returns whether the deletion policy keeps any data. Reads the field without parsing the spec, so this also works
     * for an invalid spec.
     */
    private boolean isToStay() {
        return Optional.ofNullable(object.object("spec", "lifecycle").get("deletionPolicy"))
                .filter(policy -> !policy.equals(DeletionPolicy.DELETE.toString()))
                .isPresent();
    }

    /** Returns the custom resource to create for a new tenant. */
    public static ClusterObject fresh(String namespace, TenantRecord record) {
        ClusterObject named =
                ClusterObject.named(Kind.TENANT, namespace, record.spec().name());
        return with(UserMetadata.write(named, record.spec()), record);
    }

    /**
     * Returns a copy of the object with the spec and the state annotation set from {@code record}, and with the
     * library's finalizer. Other fields are kept, including the user's labels and annotations, and a request for a move.
     */
    public static ClusterObject with(ClusterObject object, TenantRecord record) {
        List<String> finalizers = new ArrayList<>(object.texts(METADATA, "finalizers"));
        if (!finalizers.contains(FINALIZER) && !object.isDeleting()) {
            finalizers.add(FINALIZER);
        }
        ClusterObject changed = object.with(
                        TenantSchema.TENANT.write(record.spec()).getOrDefault("spec", Map.of()), "spec")
                .with(finalizers, METADATA, "finalizers")
                .with(RecordAnnotation.of(record).text(), METADATA, ANNOTATIONS, RECORD_ANNOTATION);
        if (!DataLocation.isTracked(object)) {
            return changed;
        }
        boolean isFirstWrite = new TenantResource(object).recordAnnotation().isEmpty()
                && DataLocation.stored(object).isEmpty();
        return (isFirstWrite ? DataLocation.first(Stores.of(record.spec())) : DataLocation.of(object))
                .keepRequest(changed, object);
    }

    /** Returns a copy of the object without the library's finalizer. */
    public static ClusterObject released(ClusterObject object) {
        List<String> finalizers = object.texts(METADATA, "finalizers").stream()
                .filter(finalizer -> !finalizer.equals(FINALIZER))
                .toList();
        return object.with(finalizers, METADATA, "finalizers");
    }

    /**
     * Saves the tenant's id, spec and internal state in annotations of an object that outlives the custom resource.
     * They are needed to recreate the tenant after a deletion that keeps its data.
     *
     * @param kept the value of {@link #RECORD_ANNOTATION}; empty if it is lost
     * @return the object to store
     */
    public static ClusterObject retaining(ClusterObject object, TenantControlPlane spec, Optional<String> kept) {
        return object.with(spec.tenantId().orElseThrow(), METADATA, ANNOTATIONS, RETAINED_ID)
                .with(Documents.toJson(TenantMetadata.strip(spec)), METADATA, ANNOTATIONS, RETAINED_SPEC)
                .with(kept.orElse(null), METADATA, ANNOTATIONS, RETAINED_RECORD);
    }

    /**
     * Lists etcd's empty PersistentVolumeClaims, which replaced lost ones, in an annotation of an object that outlives
     * the custom resource. The annotation never has to be removed, because uids are not reused.
     *
     * @param claims the uids of the empty PersistentVolumeClaims
     * @return the object to store
     */
    public static ClusterObject withEmptyVolumes(ClusterObject object, List<String> claims) {
        return object.with(claims.isEmpty() ? null : String.join(",", claims), METADATA, ANNOTATIONS, EMPTY_VOLUMES);
    }

    /** Returns the uids of the PersistentVolumeClaims that held no data when the tenant was deleted. */
    public static List<String> emptyVolumes(ClusterObject object) {
        return object.annotation(EMPTY_VOLUMES)
                .map(uids -> List.of(uids.split(",")))
                .orElse(List.of());
    }

    /** Returns a copy of the object without the annotations of {@link #retaining}, for a tenant that was recreated. */
    public static ClusterObject returned(ClusterObject object) {
        return object.with(null, METADATA, ANNOTATIONS, RETAINED_ID)
                .with(null, METADATA, ANNOTATIONS, RETAINED_SPEC)
                .with(null, METADATA, ANNOTATIONS, RETAINED_RECORD);
    }

    /** Returns the deleted tenant's internal state, which {@link #retaining} saved on this object, as unparsed JSON. */
    public static Optional<String> notedText(ClusterObject object) {
        return object.annotation(RETAINED_RECORD);
    }

    /**
     * Parses the deleted tenant's internal state, which {@link #retaining} saved on this object. Returns empty if it is
     * missing or damaged.
     */
    public static Optional<RecordAnnotation> noted(ClusterObject object) {
        return object.annotation(RETAINED_RECORD).flatMap(TenantResource::parse);
    }

    /**
     * Returns the deleted tenant's spec and internal state, which {@link #retaining} saved on this object. The result
     * is not marked as being deleted. Returns empty if either annotation is missing or damaged.
     */
    public static Optional<TenantRecord> retained(ClusterObject object) {
        return noted(object)
                .flatMap(annotation -> object.annotation(RETAINED_SPEC).flatMap(text -> {
                    try {
                        return Optional.of(annotation.with(Documents.read(text), Optional.empty(), false));
                    } catch (InvalidSpecException | IllegalArgumentException e) {
                        return Optional.empty();
                    }
                }));
    }

    /**
     * Returns the tenant's spec, with the version that runs, and its internal state if the tenant has ever served
     * clients and has an address. The address is missing if a user has removed it from the spec to get a new address.
     */
    public Optional<TenantRecord> servedRecord() {
        return isBootstrapped()
                ? Optional.of(RunningVersion.withoutUpgrade(this))
                        .filter(record ->
                                record.spec().networkProfile().address().isPresent())
                : Optional.empty();
    }
}
