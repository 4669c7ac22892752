package io.hcp.core.internal.spec.form;

import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields of the resource {@code TenantControlPlane}. */
public final class TenantSchema {
    /**
     * The pattern of a tenant id in a shared etcd. The pattern also matches Kamaji's key prefixes, which consist of a
     * UID, or of a namespace and a name. An id has at most 63 characters, because it is used as the last part of a
     * finalizer name.
     */
    public static final String ID_IN_ETCD = "[a-z0-9][a-z0-9_-]{1,61}[a-z0-9]";

    private static final Field<TenantControlPlane, Draft> NAME = Field.required(
            "name",
            "Name of the tenant.",
            Codecs.text(Schema.label(40)),
            TenantControlPlane::name,
            (draft, name) -> draft.tenant.name(name));

    /** The schema has only the name, because a CRD must not describe other fields of {@code metadata}. */
    private static final ObjectCodec<TenantControlPlane, Draft> METADATA = codec(List.of(
                    NAME,
                    Field.optional(
                            "namespace",
                            "Namespace of the tenant.",
                            MetadataText.CODEC,
                            TenantControlPlane::namespace,
                            (draft, namespace) -> draft.tenant.namespace(
                                    Optional.of(namespace).filter(name -> !name.isEmpty()))),
                    Field.map(
                            "labels",
                            "Labels of the tenant.",
                            MetadataText.CODEC,
                            TenantControlPlane::labels,
                            (draft, labels) -> draft.tenant.labels(TenantMetadata.ofUser(labels))),
                    Field.map(
                            "annotations",
                            "Annotations of the tenant.",
                            MetadataText.CODEC,
                            TenantControlPlane::annotations,
                            (draft, annotations) -> draft.tenant.annotations(TenantMetadata.ofUser(annotations)))))
            .ignoring(StoredObject.METADATA)
            .limited(all -> codec(List.of(NAME)).schema());

    private static final ObjectCodec<TenantControlPlane, Draft> KUBERNETES = new ObjectCodec<>(
            Draft::new,
            Draft::build,
            Stream.concat(
                            Stream.of(Field.<TenantControlPlane, Draft, KubernetesVersion>required(
                                    "version",
                                    "Kubernetes version, for example 1.36.3. Can be increased by one minor version at a time, and rolled back only if no API server has run the newer version.",
                                    Codecs.VERSION,
                                    TenantControlPlane::kubernetesVersion,
                                    (draft, version) -> draft.tenant.kubernetesVersion(version))),
                            KubernetesSchema.KUBERNETES.fields().stream()
                                    .map(field -> field.within(
                                            TenantControlPlane::kubernetes, (Draft draft) -> draft.kubernetes)))
                    .toList());

    private static final ObjectCodec<TenantControlPlane, Draft> SPEC = codec(List.of(
                    Field.immutable(Field.optional(
                            "tenantId",
                            "ID of the tenant in its datastore. If unset, it is generated at creation. Cannot be changed.",
                            Codecs.text(Schema.text(ID_IN_ETCD, 63)),
                            TenantControlPlane::tenantId,
                            (draft, tenantId) -> draft.tenant.tenantId(tenantId))),
                    Field.flag(
                            "highAvailability",
                            "Runs at least three replicas and, for a dedicated etcd, three members, spread across nodes. Not supported by the local backend.",
                            TenantControlPlane::highAvailability,
                            (draft, enabled) -> draft.tenant.highAvailability(enabled)),
                    Field.group(
                            "controlPlane",
                            "Settings of the control plane components and their pods.",
                            ControlPlaneSchemas.CONTROL_PLANE,
                            TenantControlPlane::controlPlane,
                            (draft, profile) -> draft.tenant.controlPlane(profile)),
                    Field.nested(
                            "kubernetes", "Kubernetes version and configuration of the tenant cluster.", KUBERNETES),
                    Field.group(
                            "networkProfile",
                            "Network settings: the API server's endpoint, the tenant cluster's CIDRs, and the control plane's egress.",
                            NetworkSchema.NETWORK,
                            TenantControlPlane::networkProfile,
                            (draft, profile) -> draft.tenant.networkProfile(profile)),
                    Field.group(
                            "dataStore",
                            "Datastore for the tenant's API objects.",
                            ControlPlaneSchemas.DATA_STORE,
                            TenantControlPlane::dataStore,
                            (draft, profile) -> draft.tenant.dataStore(profile)),
                    Field.group(
                            "pki",
                            "Settings of the tenant's CAs, certificates and keys.",
                            PkiSchema.PKI,
                            TenantControlPlane::pki,
                            (draft, profile) -> draft.tenant.pki(profile)),
                    Field.group(
                            "addons",
                            "Add-ons and manifests that hcp installs in the tenant cluster.",
                            AddonsSchema.ADDONS,
                            TenantControlPlane::addons,
                            (draft, profile) -> draft.tenant.addons(profile)),
                    Field.group(
                            "lifecycle",
                            "Deletion policy and maintenance window of the tenant.",
                            LifecycleSchema.LIFECYCLE,
                            TenantControlPlane::lifecycle,
                            (draft, profile) -> draft.tenant.lifecycle(profile))))
            .limited(TenantSchema::redundancy);

    /** The codec of the whole resource. */
    public static final ObjectCodec<TenantControlPlane, Draft> TENANT = codec(List.of(
                    Field.constant("apiVersion", "hcp.io/v1alpha1"),
                    Field.constant("kind", "TenantControlPlane"),
                    Field.nested("metadata", "Standard object metadata.", METADATA),
                    Field.nested("spec", "Desired state of the tenant's control plane.", SPEC)))
            .ignoring(StoredObject.FIELDS);

    private TenantSchema() {}

    private static Schema redundancy(Schema spec) {
        String unless = "!self.?highAvailability.orValue(false) || ";
        return spec.rule(
                        unless + "self.?controlPlane.?replicas.orValue(3) >= 3",
                        "highAvailability needs 3 replicas: raise or remove controlPlane.replicas")
                .rule(
                        unless + "self.?dataStore.?etcd.?members.orValue(3) >= 3",
                        "highAvailability needs 3 etcd members: raise or remove dataStore.etcd.members");
    }

    private static ObjectCodec<TenantControlPlane, Draft> codec(List<Field<TenantControlPlane, Draft>> fields) {
        return new ObjectCodec<>(Draft::new, Draft::build, fields);
    }

    /**
     * Collects the fields of a spec during parsing. Two builders are needed, because YAML has the version inside
     * {@code kubernetes}, whereas the Java model has it at the top level.
     */
    public static final class Draft {
        final TenantControlPlane.Builder tenant = TenantControlPlane.builder();
        final KubernetesProfile.Builder kubernetes = KubernetesProfile.builder();

        /** Builds the spec. Call it only if all fields could be read. */
        public TenantControlPlane build() {
            return tenant.kubernetes(kubernetes.build()).build();
        }
    }
}
