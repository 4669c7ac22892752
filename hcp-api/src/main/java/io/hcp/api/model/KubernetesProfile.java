package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The Kubernetes settings of a tenant: feature gates, admission, authentication, auditing, encryption and kubelets.
 * This is {@code spec.kubernetes} of the custom resource, except for the version, which is
 * {@link TenantControlPlane#kubernetesVersion()}. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class KubernetesProfile implements WithKubernetesProfile {
    KubernetesProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Feature gate overrides, for example {@code putFeatureGate("HPAScaleToZero", true)}. Each is passed to all
     * components that know the gate. Default: none.
     *
     * @see <a href="https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/">Feature gates</a>
     */
    public abstract Map<String, Boolean> featureGates();

    /**
     * The API server's admission plugins. Default: the defaults of the Kubernetes version, plus
     * {@code NodeRestriction}.
     */
    @Value.Default
    public AdmissionPlugins admissionPlugins() {
        return AdmissionPlugins.builder().build();
    }

    /**
     * Up to 64 external issuers whose tokens the API server accepts, in addition to the tenant's own tokens. Default:
     * none.
     */
    public abstract List<JwtIssuer> jwtIssuers();

    /** The paths on which anonymous requests are accepted. Default: {@link AnonymousAccess#EVERYWHERE}. */
    public abstract Optional<AnonymousAccess> anonymousAccess();

    /**
     * The issuer of ServiceAccount tokens: an https URL at which external services, such as cloud providers, can fetch
     * the discovery document and the public keys. For example, {@code https://issuer.acme.example}.
     *
     * <p>Default: {@code https://kubernetes.default.svc.} followed by the cluster domain, which resolves only inside
     * the tenant cluster. Tokens from the default issuer stay valid after you set another issuer.
     */
    public abstract Optional<String> serviceAccountIssuer();

    /**
     * The https URLs of further issuers whose ServiceAccount tokens are accepted. When {@link #serviceAccountIssuer()}
     * changes, the library adds the previous issuer here. Default: none.
     */
    public abstract List<String> acceptedServiceAccountIssuers();

    /** Up to 8 webhooks that authorize requests beside Node and RBAC, in the order of their calls. Default: none. */
    public abstract List<AuthorizationWebhook> authorizationWebhooks();

    /** The audit policy. Default: none, so audit logging is off. */
    public abstract Optional<AuditPolicy> auditPolicy();

    /** The settings for encryption at rest. Default: none, so nothing is encrypted. */
    public abstract Optional<EncryptionAtRest> encryptionAtRest();

    /** The kubelet settings. */
    @Value.Default
    public KubeletProfile kubelet() {
        return KubeletProfile.builder().build();
    }

    /** Builds a {@link KubernetesProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableKubernetesProfile.Builder {
        Builder() {}

        /**
         * Sets {@link KubernetesProfile#admissionPlugins()} to a value built from scratch, replacing any earlier value.
         */
        @CanIgnoreReturnValue
        public Builder admissionPlugins(Consumer<AdmissionPlugins.Builder> plugins) {
            AdmissionPlugins.Builder builder = AdmissionPlugins.builder();
            plugins.accept(builder);
            return admissionPlugins(builder.build());
        }

        /** Builds an element and appends it to {@link KubernetesProfile#jwtIssuers()}. */
        @CanIgnoreReturnValue
        public Builder addJwtIssuer(Consumer<JwtIssuer.Builder> issuer) {
            JwtIssuer.Builder builder = JwtIssuer.builder();
            issuer.accept(builder);
            return addJwtIssuer(builder.build());
        }

        /** Builds an element and appends it to {@link KubernetesProfile#authorizationWebhooks()}. */
        @CanIgnoreReturnValue
        public Builder addAuthorizationWebhook(Consumer<AuthorizationWebhook.Builder> webhook) {
            AuthorizationWebhook.Builder builder = AuthorizationWebhook.builder();
            webhook.accept(builder);
            return addAuthorizationWebhook(builder.build());
        }

        /** Sets {@link KubernetesProfile#auditPolicy()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder auditPolicy(Consumer<AuditPolicy.Builder> policy) {
            AuditPolicy.Builder builder = AuditPolicy.builder();
            policy.accept(builder);
            return auditPolicy(builder.build());
        }

        /**
         * Sets {@link KubernetesProfile#encryptionAtRest()} to a value built from scratch, replacing any earlier value.
         */
        @CanIgnoreReturnValue
        public Builder encryptionAtRest(Consumer<EncryptionAtRest.Builder> encryption) {
            EncryptionAtRest.Builder builder = EncryptionAtRest.builder();
            encryption.accept(builder);
            return encryptionAtRest(builder.build());
        }

        /** Modifies {@link KubernetesProfile#kubelet()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder kubelet(Consumer<KubeletProfile.Builder> description) {
            KubeletProfile.Builder builder = KubeletProfile.builder().from(build().kubelet());
            description.accept(builder);
            return kubelet(builder.build());
        }
    }
}
