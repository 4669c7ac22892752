package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.WebhookFailurePolicy;
import io.hcp.api.model.WebhookPosition;
import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import java.time.Duration;
import java.util.List;

/** The fields of {@code spec.kubernetes.authorization}. */
public final class AuthorizationSchema {
    /** The field path of the list of webhooks. */
    public static final String WEBHOOKS = "spec.kubernetes.authorization.webhooks";

    public static final int MAX_WEBHOOKS = 8;

    /** Kubernetes allows 64 match conditions, and hcp adds one. */
    public static final int MAX_CONDITIONS = 63;

    public static final List<String> VERSIONS = List.of("v1", "v1beta1");

    private static final Codec<Duration> TTL = Codecs.DURATION.limited(time -> time.between("0s", "24h"));

    static final ObjectCodec<AuthorizationWebhook, AuthorizationWebhook.Builder> WEBHOOK = new ObjectCodec<>(
            AuthorizationWebhook::builder,
            AuthorizationWebhook.Builder::build,
            List.of(
                    Field.required(
                            "name",
                            "Name of the webhook in the API server's metrics. Must be unique, and neither node nor rbac.",
                            Codecs.text(Schema.subdomain()),
                            AuthorizationWebhook::name,
                            (b, name) -> b.name(name)),
                    Field.optional(
                            "secretName",
                            "Name of a Secret of type hcp.io/authorization with the key kubeconfig. Set either this or kubeconfigFile.",
                            Codecs.text(Schema.subdomain()),
                            AuthorizationWebhook::secretName,
                            (b, value) -> b.secretName(value)),
                    Field.optional(
                            "kubeconfigFile",
                            "Absolute path of the webhook's kubeconfig in a volume that the API server mounts.",
                            Codecs.TEXT,
                            AuthorizationWebhook::kubeconfigFile,
                            (b, value) -> b.kubeconfigFile(value)),
                    Field.optional(
                            "position",
                            "Whether the webhook is called before RBAC, where it can deny requests, or after it. Defaults to AfterRBAC.",
                            Codecs.oneOf(WebhookPosition.values()),
                            AuthorizationWebhook::position,
                            (b, value) -> b.position(value)),
                    Field.optional(
                            "failurePolicy",
                            "Decision if the webhook fails or does not answer. Defaults to NoOpinion: the next authorizer decides.",
                            Codecs.oneOf(WebhookFailurePolicy.values()),
                            AuthorizationWebhook::failurePolicy,
                            (b, value) -> b.failurePolicy(value)),
                    Field.optional(
                            "timeout",
                            "Time limit of a call. Defaults to 3s.",
                            Codecs.DURATION.limited(time -> time.between("1ms", "30s")),
                            AuthorizationWebhook::timeout,
                            (b, value) -> b.timeout(value)),
                    Field.optional(
                            "authorizedTTL",
                            "How long an answer that allows a request is cached. Defaults to 5m; 0s disables the cache.",
                            TTL,
                            AuthorizationWebhook::authorizedTtl,
                            (b, value) -> b.authorizedTtl(value)),
                    Field.optional(
                            "unauthorizedTTL",
                            "How long any other answer is cached. Defaults to 30s; 0s disables the cache.",
                            TTL,
                            AuthorizationWebhook::unauthorizedTtl,
                            (b, value) -> b.unauthorizedTtl(value)),
                    Field.optional(
                            "subjectAccessReviewVersion",
                            "API version of the SubjectAccessReview that is sent. Defaults to v1.",
                            Codecs.text(Schema.oneOf(VERSIONS)),
                            AuthorizationWebhook::subjectAccessReviewVersion,
                            (b, value) -> b.subjectAccessReviewVersion(value)),
                    Field.collection(
                            "matchConditions",
                            "CEL expressions over the variable request. The webhook is called only if all are true.",
                            CollectionCodecs.list(Codecs.TEXT).limited(all -> all.maxItems(MAX_CONDITIONS)),
                            AuthorizationWebhook::matchConditions,
                            (b, all) -> b.matchConditions(all))));

    static final ObjectCodec<KubernetesProfile, KubernetesProfile.Builder> AUTHORIZATION = new ObjectCodec<>(
            KubernetesProfile::builder,
            KubernetesProfile.Builder::build,
            List.of(Field.collection(
                    "webhooks",
                    "Webhooks that authorize requests beside Node and RBAC, in the order of their calls.",
                    CollectionCodecs.list(WEBHOOK.withDescription("An authorization webhook."))
                            .limited(all -> all.maxItems(MAX_WEBHOOKS)),
                    KubernetesProfile::authorizationWebhooks,
                    (b, all) -> b.authorizationWebhooks(all))));

    private AuthorizationSchema() {}
}
