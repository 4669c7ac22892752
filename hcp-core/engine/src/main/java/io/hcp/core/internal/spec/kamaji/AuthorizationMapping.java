package io.hcp.core.internal.spec.kamaji;

import io.hcp.api.model.WebhookPosition;
import io.hcp.core.internal.spec.form.AuthorizationSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the flags of an authorization webhook. With other modes than Node, RBAC and a webhook, the flags stay in the
 * converted spec, so that validation rejects it.
 */
final class AuthorizationMapping {
    private static final String MODE = "authorization-mode";
    private static final String WEBHOOK = "authorization-webhook-";
    private static final String FILE = WEBHOOK + "config-file";

    private AuthorizationMapping() {}

    static void apply(Translation translation, CommandLine flags) {
        boolean before = flags.has(MODE, "Node,Webhook,RBAC") || flags.has(MODE, "Webhook,Node,RBAC");
        boolean after = flags.has(MODE, "Node,RBAC,Webhook") || flags.has(MODE, "RBAC,Node,Webhook");
        if (!(before || after) || !flags.names().contains(FILE)) {
            return;
        }
        flags.take(MODE);
        Map<String, Object> webhook = new LinkedHashMap<>();
        // These are the name, the timeout and the version that kube-apiserver uses with the flags.
        webhook.put("name", "default");
        webhook.put("timeout", "30s");
        webhook.put(
                "subjectAccessReviewVersion",
                flags.takeLast(WEBHOOK + "version").orElse("v1beta1"));
        flags.takeLast(FILE).ifPresent(file -> webhook.put("kubeconfigFile", file));
        flags.takeLast(WEBHOOK + "cache-authorized-ttl").ifPresent(ttl -> webhook.put("authorizedTTL", ttl));
        flags.takeLast(WEBHOOK + "cache-unauthorized-ttl").ifPresent(ttl -> webhook.put("unauthorizedTTL", ttl));
        if (before) {
            webhook.put("position", WebhookPosition.BEFORE_RBAC.toString());
            translation.note(
                    flags.path(MODE),
                    "The webhook is no longer called for hcp, the components, nodes and the ServiceAccounts of kube-system.",
                    "Restrict those with RBAC.");
        }
        translation.target.put(AuthorizationSchema.WEBHOOKS, List.of(webhook), flags.path(FILE));
    }
}
