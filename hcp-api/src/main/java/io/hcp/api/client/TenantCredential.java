package io.hcp.api.client;

import java.time.Instant;

/**
 * A kubeconfig or join token that expires and can be revoked.
 *
 * @param id identifies the credential for {@link TenantHandle#revoke}; not secret
 * @param value the secret
 */
public record TenantCredential<T>(String id, Instant expiry, T value) {
    /** Returns the id and the expiry, without the secret. */
    @Override
    public String toString() {
        return "TenantCredential[" + id + ", until " + expiry + "]";
    }
}
