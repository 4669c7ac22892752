package io.hcp.testbed.fields;

import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.WebhookFailurePolicy;
import io.hcp.api.model.WebhookPosition;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Sample changes for the fields of an authorization webhook. Each adds a webhook. */
final class WebhookSamples {
    private static final String PATH = "authorization.webhooks[].";

    private WebhookSamples() {}

    static Stream<FieldSample> all() {
        return Stream.of(
                sample("name", w -> {}),
                FieldSamples.kubernetes(
                        PATH + "secretName",
                        k -> k.addAuthorizationWebhook(w -> w.name("policy").secretName("policy"))),
                sample("kubeconfigFile", w -> {}),
                sample("position", w -> w.position(WebhookPosition.BEFORE_RBAC)),
                sample("failurePolicy", w -> w.failurePolicy(WebhookFailurePolicy.DENY)),
                sample("timeout", w -> w.timeout(Duration.ofSeconds(5))),
                sample("authorizedTTL", w -> w.authorizedTtl(Duration.ofMinutes(1))),
                sample("unauthorizedTTL", w -> w.unauthorizedTtl(Duration.ofSeconds(5))),
                sample("subjectAccessReviewVersion", w -> w.subjectAccessReviewVersion("v1beta1")),
                sample("matchConditions", w -> w.addMatchCondition("has(request.resourceAttributes)")));
    }

    /** The API server gets an image of its own, which can contain the kubeconfig. A local tenant needs a real file. */
    private static FieldSample sample(String field, Consumer<AuthorizationWebhook.Builder> change) {
        Consumer<AuthorizationWebhook.Builder> webhook = w -> w.name("policy").kubeconfigFile("/etc/policy.conf");
        return new FieldSample(
                "spec.kubernetes." + PATH + field,
                tenant -> tenant.withKubernetes(k -> k.addAuthorizationWebhook(webhook.andThen(change)))
                        .withControlPlane(c ->
                                c.registrySettings(r -> r.putImage("kube-apiserver", i -> i.tagSuffix("-policy")))));
    }
}
