package io.hcp.core.internal.cluster.credentials;

import io.hcp.api.JoinToken;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.worker.JoinCheck;
import io.hcp.core.internal.worker.JoinTokenResources;
import io.hcp.pki.Authority;
import io.hcp.pki.Kubeconfig;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Creates a credential in a tenant. */
record CredentialIssuer(Pods pods, ServingTenant tenant, CredentialRequest request) {
    /** The minimum lifetime that Kubernetes allows for a ServiceAccount token. */
    static final Duration SHORTEST_TOKEN = Duration.ofMinutes(10);

    IssuedCredential issue(Instant now, Instant expiry) {
        if (request.isKubeconfig()) {
            TenantConnection api = pods.connect(tenant.pod(), tenant.authorities());
            requireRole(api);
            createAccount(api, request.accountName());
        }
        return issueAgain(now, expiry);
    }

    /** Issues another credential for a request. A kubeconfig's ServiceAccount must already exist. */
    IssuedCredential issueAgain(Instant now, Instant expiry) {
        return request.isKubeconfig() ? kubeconfig(now, expiry) : joinToken(expiry);
    }

    private URI endpoint() {
        return new ClientEndpoint(tenant.spec()).url();
    }

    private Map<String, String> labels() {
        return Map.of(CredentialRequest.LABEL, request.uid());
    }

    private IssuedCredential joinToken(Instant expiry) {
        JoinCheck.require(tenant.spec(), tenant.renderRevision());
        JoinTokenResources tokenResources = JoinTokenResources.of(
                tenant.spec(),
                ReleaseCatalog.bundled().require(tenant.spec()),
                endpoint(),
                tenant.authorities(),
                expiry,
                labels());
        pods.writeWithoutLease(tenant.pod(), tenant.authorities(), tokenResources.objects());
        JoinToken token = tokenResources.token();
        return new IssuedCredential(
                Map.of("token", token.token(), "command", token.command(), "cloud-init", token.cloudInit()), expiry);
    }

    private IssuedCredential kubeconfig(Instant now, Instant expiry) {
        TenantConnection api = pods.connect(tenant.pod(), tenant.authorities());
        String account = request.accountName();

        long seconds = Math.max(
                SHORTEST_TOKEN.toSeconds(), Duration.between(now, expiry).toSeconds());
        Map<String, Object> spec = Map.of(
                "expirationSeconds",
                seconds,
                "boundObjectRef",
                Map.of("apiVersion", "v1", "kind", "Secret", "name", account));
        Map<String, Object> answer = api.create(
                AcceptedCredentials.IN_NAMESPACE + "/serviceaccounts/" + account + "/token", Map.of("spec", spec));
        // The API server's flags may limit the token's lifetime, so read the expiry that was granted.
        Instant granted = Instant.parse(Models.text(answer, "status", "expirationTimestamp"));
        String kubeconfig = Kubeconfig.withToken(
                request.tenant(),
                endpoint(),
                tenant.authorities().trustBundle(Authority.CLUSTER),
                request.object().name(),
                Models.text(answer, "status", "token"));
        return new IssuedCredential(Map.of("kubeconfig", kubeconfig), granted.isBefore(expiry) ? granted : expiry);
    }

    private void requireRole(TenantConnection api) {
        if (api.get(AcceptedCredentials.RBAC + "/clusterroles/" + request.clusterRole())
                .isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "spec.clusterRole: tenant \"%s\" has no ClusterRole \"%s\""
                            .formatted(request.tenant(), request.clusterRole()),
                    "create it in the tenant, or request a kubeconfig with another ClusterRole, such as view, edit or cluster-admin");
        }
    }

    private void createAccount(TenantConnection api, String name) {
        String namespace = AcceptedCredentials.NAMESPACE;
        api.apply(
                AcceptedCredentials.IN_NAMESPACE,
                Map.of("apiVersion", "v1", "kind", "Namespace", "metadata", Map.of("name", namespace)));
        Map<String, Object> object = Map.of("metadata", Map.of("name", name, "labels", labels()));
        api.create(AcceptedCredentials.IN_NAMESPACE + "/secrets", object);
        api.create(AcceptedCredentials.IN_NAMESPACE + "/serviceaccounts", object);
        api.create(
                AcceptedCredentials.RBAC + "/clusterrolebindings",
                Map.of(
                        "metadata", Map.of("name", AcceptedCredentials.bindingName(name), "labels", labels()),
                        "roleRef", Map.of("kind", "ClusterRole", "name", request.clusterRole()),
                        "subjects", List.of(Map.of("kind", "ServiceAccount", "name", name, "namespace", namespace))));
    }
}
