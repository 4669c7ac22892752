package io.hcp.core.internal.cluster.credentials;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds and deletes the objects in a tenant cluster that make a join token or kubeconfig valid. Each credential has one
 * labelled Secret in the tenant cluster. That Secret is created first and deleted last, so the label always leads to
 * the objects that an interrupted attempt left behind.
 */
public record AcceptedCredentials(TenantConnection api) {
    static final String NAMESPACE = "hcp-access";
    static final String IN_NAMESPACE = "/api/v1/namespaces/" + NAMESPACE;
    static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

    private static final int PAGE = 200;
    /**
     * The maximum number of pages to list. A limit is needed because the tenant's administrator can create any number
     * of Secrets.
     */
    private static final int MOST_PAGES = 50;

    static String bindingName(String account) {
        return NAMESPACE + ":" + account;
    }

    boolean has(CredentialRequest request) {
        return !secretsOf(request).isEmpty();
    }

    /** Revokes the credential of a request. Returns false if no labelled Secret was found. */
    @CanIgnoreReturnValue
    boolean revoke(CredentialRequest request) {
        List<LabelledSecret> found = secretsOf(request);
        found.forEach(this::delete);
        // A user of the tenant may have changed the Secret's label, so delete the objects by name.
        if (found.isEmpty() && request.isKubeconfig()) {
            delete(new LabelledSecret(NAMESPACE, request.accountName(), request.uid()));
        }
        return !found.isEmpty();
    }

    /** Revokes a request's credentials, except the one whose Secret in the tenant has this name. */
    void revokeExcept(CredentialRequest request, Optional<String> kept) {
        secretsOf(request).stream()
                .filter(secret -> !kept.equals(Optional.of(secret.name())))
                .forEach(this::delete);
    }

    /**
     * Revokes the tenant's credentials whose TenantJoinToken or TenantKubeconfig no longer exists. Such credentials
     * reappear when a tenant is restored, or is recreated from the data that its deletion kept.
     *
     * @param requests lists the objects of a kind in the tenant's namespace
     */
    public void revokeOrphans(String tenant, Function<Kind, List<ClusterObject>> requests) {
        // List the credentials before the requests. A request is created before its credential, so with this order a
        // new credential is never mistaken for an orphan.
        List<LabelledSecret> found = secrets(CredentialRequest.LABEL);
        if (found.isEmpty()) {
            return;
        }
        Set<String> requested = CredentialRequest.KINDS.stream()
                .flatMap(kind -> requests.apply(kind).stream())
                .map(CredentialRequest::new)
                .filter(request ->
                        request.tenant().equals(tenant) && !request.object().isDeleting())
                .map(CredentialRequest::uid)
                .collect(Collectors.toSet());
        found.stream().filter(secret -> !requested.contains(secret.request())).forEach(this::delete);
    }

    private void delete(LabelledSecret secret) {
        if (secret.namespace().equals(NAMESPACE)) {
            api.delete(IN_NAMESPACE + "/serviceaccounts/" + secret.name());
            api.delete(RBAC + "/clusterrolebindings/" + bindingName(secret.name()));
        }
        api.delete("/api/v1/namespaces/" + secret.namespace() + "/secrets/" + secret.name());
    }

    private List<LabelledSecret> secretsOf(CredentialRequest request) {
        return secrets(CredentialRequest.LABEL + "=" + request.uid());
    }

    /**
     * Lists the matching Secrets in the only two namespaces that hold credentials. Other namespaces must not be
     * searched: the tenant may host control planes itself, and their Secrets have the same label.
     */
    private List<LabelledSecret> secrets(String selector) {
        return Stream.of("kube-system", NAMESPACE)
                .flatMap(namespace -> secrets(namespace, selector).stream())
                .toList();
    }

    private List<LabelledSecret> secrets(String namespace, String selector) {
        List<LabelledSecret> found = new ArrayList<>();
        String path =
                "/api/v1/namespaces/" + namespace + "/secrets?limit=" + PAGE + "&labelSelector=" + encoded(selector);
        String next = "";
        int pages = 0;
        do {
            Map<String, Object> page =
                    api.get(path + "&continue=" + encoded(next)).orElse(Map.of());
            for (Map<?, ?> secret : Models.maps(page, "items")) {
                found.add(new LabelledSecret(
                        namespace,
                        Models.text(secret, "metadata", "name"),
                        Models.text(secret, "metadata", "labels", CredentialRequest.LABEL)));
            }
            next = Models.text(page, "metadata", "continue");
        } while (!next.isEmpty() && ++pages < MOST_PAGES);
        return found;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private record LabelledSecret(String namespace, String name, String request) {}
}
