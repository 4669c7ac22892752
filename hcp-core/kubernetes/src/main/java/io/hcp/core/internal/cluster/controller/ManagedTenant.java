package io.hcp.core.internal.cluster.controller;

import io.hcp.core.internal.cluster.credentials.TenantCredentials;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantUpgrade;

/** The parts of one tenant that the controller uses. */
public interface ManagedTenant {
    TenantMonitor monitor();

    TenantRotation rotation();

    TenantUpgrade upgrade();

    TenantAdoption adoption();

    TenantCredentials credentials();
}
