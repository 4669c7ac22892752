package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.AuthorizationSchema;
import io.hcp.core.internal.spec.rules.FileRules;
import io.hcp.core.internal.spec.rules.Items;
import io.hcp.core.internal.spec.rules.Names;
import io.hcp.core.internal.spec.rules.Rule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates the authorization webhooks, following kube-apiserver's {@code ValidateAuthorizationConfiguration}. */
public final class AuthorizationRules {
    public static final List<Rule> ALL = List.of(AuthorizationRules::webhooks);

    private static final String PATH = AuthorizationSchema.WEBHOOKS;
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(30);

    private AuthorizationRules() {}

    private static void webhooks(TenantControlPlane tenant, Problems problems) {
        List<AuthorizationWebhook> webhooks = tenant.kubernetes().authorizationWebhooks();
        count(PATH, webhooks, AuthorizationSchema.MAX_WEBHOOKS, problems);
        Set<String> names = new HashSet<>(Set.of("node", "rbac"));
        Items.each(PATH, webhooks, (path, webhook) -> {
            if (!Names.isSubdomain(webhook.name())) {
                problems.add(
                        "NameInvalid",
                        path + ".name",
                        webhook.name(),
                        "use lower-case letters, digits, hyphens and dots");
            } else if (!names.add(webhook.name())) {
                problems.add(
                        "Duplicate", path + ".name", webhook.name(), "use each name once, and neither node nor rbac");
            }
            kubeconfig(path, webhook, problems);
            durations(path, webhook, problems);
            conditions(path + ".matchConditions", webhook.matchConditions(), problems);
            webhook.subjectAccessReviewVersion()
                    .filter(version -> !AuthorizationSchema.VERSIONS.contains(version))
                    .ifPresent(version -> problems.add(
                            "UnknownValue", path + ".subjectAccessReviewVersion", version, "write v1 or v1beta1"));
        });
    }

    private static void kubeconfig(String path, AuthorizationWebhook webhook, Problems problems) {
        if (webhook.secretName().isPresent() == webhook.kubeconfigFile().isPresent()) {
            problems.add("WebhookSourceInvalid", path, webhook.name(), "set either secretName or kubeconfigFile");
        }
        webhook.secretName()
                .filter(name -> !Names.isSubdomain(name))
                .ifPresent(name -> problems.add(
                        "SecretNameInvalid",
                        path + ".secretName",
                        name,
                        "use the name of a Secret in the tenant's namespace"));
        webhook.kubeconfigFile()
                .filter(file -> !file.matches(FileRules.ABSOLUTE))
                .ifPresent(file -> problems.add(
                        // The value may be the content of a kubeconfig, with its credentials.
                        "PathInvalid", path + ".kubeconfigFile", "(not shown)", "write the absolute path of a file"));
    }

    private static void durations(String path, AuthorizationWebhook webhook, Problems problems) {
        webhook.timeout()
                .filter(time -> time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(LONGEST_TIMEOUT) > 0)
                .ifPresent(time -> problems.add("DurationOutOfRange", path + ".timeout", time, "use 1ms to 30s"));
        ttl(path + ".authorizedTTL", webhook.authorizedTtl(), problems);
        ttl(path + ".unauthorizedTTL", webhook.unauthorizedTtl(), problems);
    }

    private static void ttl(String path, Optional<Duration> ttl, Problems problems) {
        ttl.filter(time -> time.isNegative() || time.compareTo(Duration.ofDays(1)) > 0)
                .ifPresent(time -> problems.add("DurationOutOfRange", path, time, "use 0s to 24h"));
    }

    private static void conditions(String path, List<String> expressions, Problems problems) {
        count(path, expressions, AuthorizationSchema.MAX_CONDITIONS, problems);
        Set<String> seen = new HashSet<>();
        Items.each(path, expressions, (place, expression) -> {
            if (expression.isBlank()) {
                problems.add(
                        "Required", place, "", "write a CEL expression, for example has(request.resourceAttributes)");
            } else if (!seen.add(expression)) {
                problems.add("Duplicate", place, expression, "use each expression once");
            }
        });
    }

    private static void count(String path, List<?> items, int most, Problems problems) {
        if (items.size() > most) {
            problems.add("TooMany", path, items.size(), "use at most " + most);
        }
    }
}
