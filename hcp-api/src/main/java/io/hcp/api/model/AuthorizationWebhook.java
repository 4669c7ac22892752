package io.hcp.api.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * A webhook that authorizes requests to the tenant's API, beside the authorizers Node and RBAC. Immutable and
 * thread-safe.
 *
 * <pre>{@code
 * spec = spec.withKubernetes(k -> k.addAuthorizationWebhook(w -> w.name("policy").secretName("acme-policy")));
 * }</pre>
 *
 * <p>If the webhook runs in the under cluster, add its addresses to {@link NetworkProfile#egressExceptions()}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">Webhook mode</a>
 */
@Value.Immutable
@ModelStyle
public abstract class AuthorizationWebhook implements WithAuthorizationWebhook {
    AuthorizationWebhook() {}

    /** Returns a new builder. {@code name} is required, and either {@code secretName} or {@code kubeconfigFile}. */
    public static Builder builder() {
        return new Builder();
    }

    /** The name in the API server's metrics. It must be unique, and neither {@code node} nor {@code rbac}. */
    public abstract String name();

    /**
     * The name of a Secret whose key {@code kubeconfig} has the webhook's URL and credentials. It must be in the
     * tenant's namespace and have type {@code hcp.io/authorization}. An API server reads it only at its start. Not
     * supported by the local backend.
     */
    public abstract Optional<String> secretName();

    /**
     * The absolute path of the webhook's kubeconfig: a file of the machine on the local backend, and otherwise a file
     * in the API server's {@link ComponentProfile#volumeMounts()}.
     */
    public abstract Optional<String> kubeconfigFile();

    /**
     * Whether the webhook is called before or after RBAC. Default: after. Before RBAC, it is not called for this
     * library, the components, nodes, bootstrap tokens, the ServiceAccounts of {@code kube-system}, health checks and
     * the discovery data of {@code kubeadm join}.
     */
    public abstract Optional<WebhookPosition> position();

    /** What happens if the webhook fails or does not answer. Default: the next authorizer decides. */
    public abstract Optional<WebhookFailurePolicy> failurePolicy();

    /** The time limit of a call, from 1 ms to 30 s. Default: 3 s. */
    public abstract Optional<Duration> timeout();

    /** How long an answer that allows a request is cached, from 0 to 24 hours. Default: 5 minutes. */
    public abstract Optional<Duration> authorizedTtl();

    /** How long any other answer is cached, from 0 to 24 hours. Default: 30 s. */
    public abstract Optional<Duration> unauthorizedTtl();

    /** The API version of the SubjectAccessReview that is sent: {@code v1} (the default) or {@code v1beta1}. */
    public abstract Optional<String> subjectAccessReviewVersion();

    /**
     * Up to 63 CEL expressions over the variable {@code request}, the spec of a SubjectAccessReview. The webhook is
     * called only if all are true. Default: none.
     */
    public abstract List<String> matchConditions();

    /** Builds an {@link AuthorizationWebhook}. Not thread-safe. */
    public static final class Builder extends ImmutableAuthorizationWebhook.Builder {
        Builder() {}
    }
}
