package io.hcp.core.internal.cluster.credentials;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.state.WakeRequest;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.snapshot.AgeEncryption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Issues or revokes one credential. Safe to repeat after an interruption at any point.
 *
 * @param tenants connects to a tenant by name
 * @param lease the held Lease of the request
 * @param now the current time of the under cluster
 */
record CredentialWork(UnderCluster cluster, Function<String, ServingTenant> tenants, Lease lease, Instant now) {
    /** Reconciles the request. On failure, writes the error to the status (except for conflicts) and rethrows it. */
    void reconcile(ClusterObject known) {
        try {
            read(known).ifPresent(this::reconcile);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.CONFLICT) {
                read(known).ifPresent(request -> writeStatus(request, request.waiting(String.valueOf(e.getMessage()))));
            }
            throw e;
        }
    }

    private void reconcile(CredentialRequest request) {
        Optional<ClusterObject> tenant = cluster.objects().get(Kind.TENANT, request.tenant());
        Optional<TenantState> state = tenant.map(TenantState::of);
        if (request.object().isDeleting()) {
            finish(request, tenant);
        } else if (request.isExpired(now) || request.hasOutlived(state)) {
            cluster.objects()
                    .delete(lease, request.object())
                    .ifPresent(deleted -> finish(new CredentialRequest(deleted), tenant));
        } else if (state.isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "spec.tenant: there is no tenant \"%s\" in namespace %s"
                            .formatted(request.tenant(), cluster.namespace()),
                    "create it, or request a credential for another tenant");
        } else if (request.isCurrent(state.get())) {
            markIssued(request, state.get(), request.expiresAt().orElseThrow(), request.encrypted());
        } else {
            issue(request, state.get());
        }
    }

    private Optional<CredentialRequest> read(ClusterObject known) {
        return cluster.objects()
                .get(known.kind(), known.name())
                .filter(found -> found.uid().equals(known.uid()))
                .map(CredentialRequest::new);
    }

    private void writeStatus(CredentialRequest request, ClusterObject changed) {
        if (!changed.equals(request.object())) {
            cluster.objects().replaceStatus(lease, changed);
        }
    }

    private void issue(CredentialRequest found, TenantState state) {
        found.recipient().ifPresent(AgeEncryption::requireRecipient);
        Optional<ClusterObject> secret = cluster.objects().get(Kind.SECRET, found.secretName());
        if (secret.filter(other -> !isIssued(other)).isPresent()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "Secret " + found.secretName() + " exists, and was not created by hcp",
                    "request the credential under another name");
        }
        ServingTenant tenant = tenants.apply(found.tenant());
        AcceptedCredentials accepted = accepted(tenant);
        Optional<Instant> delivered = secret.flatMap(found::expiryOf);
        if (delivered.isPresent() && accepted.has(found)) {
            ClusterObject current = secret.orElseThrow();
            if (!CredentialRequest.hasPresentKeys(current, state)) {
                // The tenant's keys were rotated, so deliver a new credential. The old credential stays valid until the
                // rotation withdraws the keys that signed it.
                IssuedCredential next =
                        new CredentialIssuer(cluster.pods(), tenant, found).issueAgain(now, delivered.get());
                cluster.objects().delete(lease, current);
                current = cluster.objects().create(lease, found.secret(next, state));
            }
            markIssued(found, state, delivered.get(), found.encrypt(current));
            return;
        }
        secret.ifPresent(outdated -> cluster.objects().delete(lease, outdated));
        if (found.hasFinalizer() || found.expiresAt().isPresent()) {
            revoke(found, accepted);
        }
        CredentialRequest request = found.hasFinalizer()
                ? found
                : new CredentialRequest(cluster.objects().replace(lease, found.withFinalizer(true)));
        Instant latest = now.plus(request.validFor()).truncatedTo(ChronoUnit.SECONDS);
        Instant expiry = request.expiresAt().filter(latest::isAfter).orElse(latest);
        IssuedCredential credential = new CredentialIssuer(cluster.pods(), tenant, request).issue(now, expiry);
        ClusterObject created = cluster.objects().create(lease, request.secret(credential, state));
        markIssued(request, state, credential.expiry(), request.encrypt(created));
    }

    /**
     * Sets the request's phase to Issued. Also restores the finalizer and annotations, which {@code kubectl replace}
     * removes.
     */
    private void markIssued(CredentialRequest request, TenantState tenant, Instant expiry, Optional<String> encrypted) {
        ClusterObject marked = request.withMetadata(expiry);
        CredentialRequest stored = marked.equals(request.object())
                ? request
                : new CredentialRequest(cluster.objects().replace(lease, marked));
        writeStatus(stored, stored.issued(tenant, expiry, encrypted));
    }

    private void finish(CredentialRequest request, Optional<ClusterObject> tenant) {
        if (!request.hasFinalizer()) {
            return;
        }
        cluster.objects()
                .get(Kind.SECRET, request.secretName())
                .filter(CredentialWork::isIssued)
                .ifPresent(secret -> cluster.objects().delete(lease, secret));
        if (tenant.isPresent()) {
            try {
                revoke(request, accepted(tenants.apply(request.tenant())));
            } catch (HcpException e) {
                if (!request.isExpired(now.minus(CredentialIssuer.SHORTEST_TOKEN))) {
                    // The revocation failed, and the credential may not have expired yet. Keep the finalizer, because
                    // the tenant would accept the credential once it is reachable again.
                    if (!request.isExpired(now)) {
                        new WakeRequest(cluster.objects(), lease).send(request.tenant(), now);
                    }
                    throw e;
                }
            }
        }
        cluster.objects().replace(lease, request.withFinalizer(false));
    }

    /**
     * Revokes the credential. If no credential is labelled with the request's UID, revokes all credentials that have no
     * request. This covers a request that was restored from a backup, and so got a new UID.
     */
    private void revoke(CredentialRequest request, AcceptedCredentials accepted) {
        if (!accepted.revoke(request)) {
            accepted.revokeOrphans(request.tenant(), kind -> cluster.objects().list(kind, Map.of()));
        }
    }

    private AcceptedCredentials accepted(ServingTenant tenant) {
        return new AcceptedCredentials(cluster.pods().connect(tenant.pod(), tenant.authorities()));
    }

    private static boolean isIssued(ClusterObject secret) {
        return secret.label(CredentialRequest.LABEL).isPresent();
    }
}
