package io.hcp.core.internal.cluster.credentials;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.pki.TenantPki;

/**
 * A tenant whose API server is running.
 *
 * @param pod the name of a ready replica
 */
public record ServingTenant(TenantControlPlane spec, TenantPki authorities, String pod, int renderRevision) {}
