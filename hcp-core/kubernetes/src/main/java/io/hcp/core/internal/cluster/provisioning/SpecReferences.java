package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.certificates.NamedCertificates;
import io.hcp.core.internal.cluster.endpoint.FreeEndpoint;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.cluster.state.StoredTenant;

/** Validates what a spec refers to outside of the tenant: Secrets, and its port or name at a shared address. */
public record SpecReferences(
        NamedCertificates namedCertificates,
        ContainerSecrets containerSecrets,
        ProvidedSecrets provided,
        FreeEndpoint endpoint,
        IssuingClock clock) {
    /** Throws unless the Secrets exist and the tenant is allowed to use them. */
    public void require(TenantControlPlane spec, StoredTenant stored) {
        namedCertificates.require(spec.networkProfile());
        containerSecrets.require(spec);
        endpoint.require(spec, stored);
    }

    /**
     * Checks the Secrets of a spec that has not changed since the last reconcile. That reconcile may have rejected the
     * spec, and without this check the next attempt would accept it.
     */
    void requireAgain(TenantControlPlane spec, StoredTenant stored) {
        namedCertificates.requireAgain(spec.networkProfile(), stored);
        containerSecrets.requireAgain(spec, stored.secrets().names());
        if (stored.resource()
                .filter(tenant -> AcceptedSpecs.isRefused(tenant.object()))
                .isPresent()) {
            endpoint.require(spec, stored);
        }
    }

    public void requireToRestore(TenantControlPlane spec, StoredTenant stored) {
        namedCertificates.requireToRestore(spec.networkProfile());
        containerSecrets.require(spec);
        if (stored.resource().isEmpty()
                && (spec.networkProfile().isRoutedByName()
                        || spec.networkProfile().sharesAddress())) {
            endpoint.requireToRestore(spec, stored);
        }
    }

    /**
     * Throws unless the CAs of a new tenant can be created. Any CAs that the user provides must be usable, and this
     * process's clock must be accurate.
     */
    void requireAuthorities(TenantControlPlane spec) {
        provided.read(spec);
        clock.require();
    }
}
