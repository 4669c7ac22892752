package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.certificates.NamedCertificates;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.cluster.state.StoredTenant;

/** Validates the Secrets that a spec references. */
public record SpecReferences(
        NamedCertificates namedCertificates,
        ContainerSecrets containerSecrets,
        ProvidedSecrets provided,
        IssuingClock clock) {
    /** Throws unless the Secrets exist and the tenant is allowed to use them. */
    public void require(TenantControlPlane spec) {
        namedCertificates.require(spec.networkProfile());
        containerSecrets.require(spec);
    }
    /**
     * Checks the Secrets of a spec that has not changed since the last reconcile. That reconcile may have rejected the
     * spec, and without this check the next attempt would accept it.
     */
    void requireAgain(TenantControlPlane spec, StoredTenant stored) {
        namedCertificates.requireAgain(spec.networkProfile(), stored);
        containerSecrets.requireAgain(spec, stored.secrets().names());
    }

    public void requireToRestore(TenantControlPlane spec) {
        namedCertificates.requireToRestore(spec.networkProfile());
        containerSecrets.require(spec);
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
