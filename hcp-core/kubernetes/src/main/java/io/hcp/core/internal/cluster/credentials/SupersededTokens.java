package io.hcp.core.internal.cluster.credentials;

import io.hcp.api.error.ErrorKind;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Poller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deletes the join tokens that were delivered before a key rotation. A bootstrap token depends on no key, so
 * withdrawing the old keys does not end it.
 */
public record SupersededTokens(UnderCluster cluster, TenantResourceClient resource, ApiServers apiServers) {
    /** Deletes all tokens of each TenantJoinToken, except the one that was delivered with the current keys. */
    public void delete() {
        ClusterObject tenant = resource.require().object();
        List<ClusterObject> requests =
                OptionalRequest.orElse(List.of(), () -> cluster.objects().list(Kind.JOIN_TOKEN, Map.of()));
        requests.stream()
                .map(CredentialRequest::new)
                .filter(request -> request.tenant().equals(tenant.name()))
                .forEach(request -> delete(request, TenantState.of(tenant)));
    }

    private void delete(CredentialRequest request, TenantState tenant) {
        // The request's lease keeps other processes from issuing a token that is not delivered yet.
        Lease lease = Poller.every(apiServers.time(), Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(1))
                .retry(() -> cluster.acquire(request.secretName()), failure -> failure.kind() == ErrorKind.LOCKED);
        try {
            Optional<String> current = cluster.objects()
                    .get(Kind.SECRET, request.secretName())
                    .filter(secret -> CredentialRequest.hasPresentKeys(secret, tenant))
                    .flatMap(secret -> secret.text("data", "token"))
                    .map(token -> new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8))
                    .map(token -> "bootstrap-token-" + token.split("\\.", -1)[0]);
            new AcceptedCredentials(apiServers.connect()).revokeExcept(request, current);
        } finally {
            lease.close();
        }
    }
}
