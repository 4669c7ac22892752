/** Takes the replicas of a lost node out of their Services, and spreads replicas out again when a node returns. */
@NullMarked
package io.hcp.core.internal.cluster.failover;

import org.jspecify.annotations.NullMarked;
