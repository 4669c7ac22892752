/**
 * A control plane provider for Cluster API, contract v1beta2. It translates each {@code HcpControlPlane} into a {@code
 * TenantControlPlane}, which the operator of the under cluster reconciles. Start at {@link io.hcp.clusterapi.ClusterApiProvider}.
 */
@NullMarked
package io.hcp.clusterapi;

import org.jspecify.annotations.NullMarked;
