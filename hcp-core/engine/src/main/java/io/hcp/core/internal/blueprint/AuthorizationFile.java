package io.hcp.core.internal.blueprint;

import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.WebhookFailurePolicy;
import io.hcp.api.model.WebhookPosition;
import io.hcp.core.internal.yaml.PortableYaml;
import io.hcp.konnectivity.TunnelServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Renders kube-apiserver's AuthorizationConfiguration: Node, RBAC, and the webhooks before and after RBAC. */
public final class AuthorizationFile {
    /** The key of the kubeconfig in a webhook's Secret. */
    public static final String KEY = "kubeconfig";

    private static final Path SECRETS = Path.of("/etc/hcp/authorization");

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration AUTHORIZED_TTL = Duration.ofMinutes(5);
    private static final Duration UNAUTHORIZED_TTL = Duration.ofSeconds(30);

    /**
     * Leaves the requests that keep a tenant running to RBAC. A webhook that denies them, or is unreachable, would
     * otherwise fail the probes of the pods, stop the controllers and nodes, and lock out this library.
     */
    private static final String NOT_ESSENTIAL = String.join(
            " && ",
            "!(request.user in ['%s', '%s', 'system:kube-controller-manager', 'system:kube-scheduler', 'kube-apiserver-kubelet-client'])"
                    .formatted(BootstrapRoles.ENGINE, TunnelServer.USER),
            "!request.groups.exists(g, g in ['system:nodes', 'system:bootstrappers', 'system:serviceaccounts:kube-system'])",
            "!(has(request.nonResourceAttributes) && request.nonResourceAttributes.path in ['/livez', '/readyz', '/healthz'])",
            "!(has(request.resourceAttributes) && request.resourceAttributes.verb == 'get'"
                    + " && request.resourceAttributes.resource == 'configmaps'"
                    + " && request.resourceAttributes.namespace == 'kube-public'"
                    + " && request.resourceAttributes.name == 'cluster-info')");

    private AuthorizationFile() {}

    /** Returns the directory at which the API server's container mounts a webhook's Secret. */
    public static Path directory(AuthorizationWebhook webhook) {
        return SECRETS.resolve(webhook.name());
    }

    static ConfigFile of(List<AuthorizationWebhook> webhooks) {
        List<Map<String, Object>> authorizers = new ArrayList<>();
        authorizers.add(authorizer("Node", "node"));
        webhooks.stream().filter(AuthorizationFile::isBeforeRbac).forEach(one -> authorizers.add(webhook(one)));
        authorizers.add(authorizer("RBAC", "rbac"));
        webhooks.stream().filter(one -> !isBeforeRbac(one)).forEach(one -> authorizers.add(webhook(one)));
        Map<String, Object> file = new LinkedHashMap<>();
        file.put("apiVersion", "apiserver.config.k8s.io/v1");
        file.put("kind", "AuthorizationConfiguration");
        file.put("authorizers", authorizers);
        return ConfigFile.of(PortableYaml.write(file));
    }

    private static boolean isBeforeRbac(AuthorizationWebhook webhook) {
        return webhook.position().orElse(WebhookPosition.AFTER_RBAC) == WebhookPosition.BEFORE_RBAC;
    }

    private static Map<String, Object> authorizer(String type, String name) {
        Map<String, Object> authorizer = new LinkedHashMap<>();
        authorizer.put("type", type);
        authorizer.put("name", name);
        return authorizer;
    }

    private static Map<String, Object> webhook(AuthorizationWebhook webhook) {
        Map<String, Object> connection = new LinkedHashMap<>();
        connection.put("type", "KubeConfigFile");
        connection.put(
                "kubeConfigFile",
                webhook.kubeconfigFile()
                        .orElseGet(() -> directory(webhook).resolve(KEY).toString()));
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("connectionInfo", connection);
        settings.put("timeout", duration(webhook.timeout().orElse(TIMEOUT)));
        cache(
                settings,
                "authorizedTTL",
                "cacheAuthorizedRequests",
                webhook.authorizedTtl().orElse(AUTHORIZED_TTL));
        cache(
                settings,
                "unauthorizedTTL",
                "cacheUnauthorizedRequests",
                webhook.unauthorizedTtl().orElse(UNAUTHORIZED_TTL));
        settings.put(
                "failurePolicy",
                webhook.failurePolicy().orElse(WebhookFailurePolicy.NO_OPINION).toString());
        settings.put(
                "subjectAccessReviewVersion",
                webhook.subjectAccessReviewVersion().orElse("v1"));
        settings.put("matchConditionSubjectAccessReviewVersion", "v1");
        settings.put(
                "matchConditions",
                Stream.concat(
                                isBeforeRbac(webhook) ? Stream.of(NOT_ESSENTIAL) : Stream.<String>empty(),
                                webhook.matchConditions().stream())
                        .distinct()
                        .map(expression -> Map.of("expression", expression))
                        .toList());
        Map<String, Object> authorizer = authorizer("Webhook", webhook.name());
        authorizer.put("webhook", settings);
        return authorizer;
    }

    /** kube-apiserver replaces a TTL of 0 with its default, and has a separate field to disable a cache. */
    private static void cache(Map<String, Object> settings, String ttlField, String enabledField, Duration ttl) {
        if (ttl.isZero()) {
            settings.put(enabledField, false);
        } else {
            settings.put(ttlField, duration(ttl));
        }
    }

    private static String duration(Duration time) {
        return time.toMillis() + "ms";
    }
}
