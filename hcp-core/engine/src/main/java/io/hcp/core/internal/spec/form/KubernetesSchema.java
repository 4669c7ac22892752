package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AdmissionPlugins;
import io.hcp.api.model.AnonymousAccess;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import java.util.List;
import java.util.Optional;

/** The fields of {@code spec.kubernetes}, except the version. */
final class KubernetesSchema {
    private static final String RESOURCE = "^(?:[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\\..*)?|\\*\\..*)$";

    static final ObjectCodec<AdmissionPlugins, AdmissionPlugins.Builder> PLUGINS = new ObjectCodec<>(
            AdmissionPlugins::builder,
            AdmissionPlugins.Builder::build,
            List.of(
                    Field.collection(
                            "enabled",
                            "Admission plugins to enable, for example AlwaysPullImages.",
                            CollectionCodecs.set(Codecs.TEXT),
                            AdmissionPlugins::enabled,
                            (b, names) -> b.enabled(names)),
                    Field.collection(
                            "disabled",
                            "Default admission plugins to disable.",
                            CollectionCodecs.set(Codecs.TEXT),
                            AdmissionPlugins::disabled,
                            (b, names) -> b.disabled(names))));

    static final ObjectCodec<EncryptionAtRest, EncryptionAtRest.Builder> ENCRYPTION = new ObjectCodec<>(
            EncryptionAtRest::builder,
            EncryptionAtRest.Builder::build,
            List.of(
                    Field.optional(
                            "provider",
                            "Encryption provider. Defaults to secretbox.",
                            Codecs.oneOf(EncryptionProvider.values()),
                            e -> Optional.of(e.provider()).filter(p -> p != EncryptionProvider.SECRETBOX),
                            (b, provider) -> b.provider(provider)),
                    Field.flag(
                            "kms",
                            "Whether to encrypt with controlPlane.kmsPlugin instead of the provider.",
                            EncryptionAtRest::kms,
                            (b, on) -> b.kms(on)),
                    Field.collection(
                            "resources",
                            "Resources to encrypt, for example configmaps or widgets.example.com. Defaults to secrets.",
                            CollectionCodecs.set(Codecs.TEXT.limited(name -> name.with("pattern", RESOURCE)))
                                    .limited(all -> all.maxItems(256)),
                            EncryptionAtRest::resources,
                            (b, resources) -> b.resources(resources))));

    static final ObjectCodec<KubernetesProfile, KubernetesProfile.Builder> KUBERNETES = new ObjectCodec<>(
            KubernetesProfile::builder,
            KubernetesProfile.Builder::build,
            List.of(
                    Field.map(
                            "featureGates",
                            "Feature gates of all components, by name.",
                            Codecs.BOOLEAN,
                            KubernetesProfile::featureGates,
                            (b, gates) -> b.featureGates(gates)),
                    Field.group(
                            "admissionPlugins",
                            "Changes to the API server's default admission plugins.",
                            PLUGINS,
                            KubernetesProfile::admissionPlugins,
                            (b, plugins) -> b.admissionPlugins(plugins)),
                    Field.group(
                            "kubelet",
                            "Kubelet configuration, and settings for connections from the API servers to kubelets.",
                            NodeSchemas.KUBELET,
                            KubernetesProfile::kubelet,
                            (b, value) -> b.kubelet(value)),
                    Field.nested(
                            "authentication",
                            "Authentication settings of the API server.",
                            new ObjectCodec<>(
                                    KubernetesProfile::builder,
                                    KubernetesProfile.Builder::build,
                                    List.of(
                                            Field.collection(
                                                    "jwt",
                                                    "JWT authenticators for external issuers, whose tokens are accepted in addition to the tenant's own.",
                                                    CollectionCodecs.list(AuthenticationSchema.JWT)
                                                            .limited(all -> all.maxItems(64)),
                                                    KubernetesProfile::jwtIssuers,
                                                    (b, issuers) -> b.jwtIssuers(issuers)),
                                            Field.optional(
                                                    "anonymousAccess",
                                                    "Paths on which anonymous requests are accepted; RBAC still applies. Defaults to Everywhere.",
                                                    Codecs.oneOf(AnonymousAccess.values()),
                                                    KubernetesProfile::anonymousAccess,
                                                    (b, access) -> b.anonymousAccess(access))))),
                    Field.nested(
                            "authorization",
                            "Authorization settings of the API server.",
                            AuthorizationSchema.AUTHORIZATION),
                    Field.optional(
                            "serviceAccountIssuer",
                            "Issuer of ServiceAccount tokens, as an https URL. Defaults to https://kubernetes.default.svc. followed by the cluster domain.",
                            AuthenticationSchema.URL,
                            KubernetesProfile::serviceAccountIssuer,
                            (b, url) -> b.serviceAccountIssuer(url)),
                    Field.collection(
                            "acceptedServiceAccountIssuers",
                            "Additional issuers whose ServiceAccount tokens are accepted. When serviceAccountIssuer changes, hcp adds the previous issuer.",
                            CollectionCodecs.list(AuthenticationSchema.URL),
                            KubernetesProfile::acceptedServiceAccountIssuers,
                            (b, urls) -> b.acceptedServiceAccountIssuers(urls)),
                    Field.optional(
                            "auditPolicy",
                            "Audit policy of the API server. If unset, audit logging is disabled.",
                            AuditSchema.POLICY,
                            KubernetesProfile::auditPolicy,
                            (b, policy) -> b.auditPolicy(policy)),
                    Field.optional(
                            "encryptionAtRest",
                            "Encryption of resources in the datastore. If unset, nothing is encrypted.",
                            ENCRYPTION,
                            KubernetesProfile::encryptionAtRest,
                            (b, encryption) -> b.encryptionAtRest(encryption))));

    private KubernetesSchema() {}
}
