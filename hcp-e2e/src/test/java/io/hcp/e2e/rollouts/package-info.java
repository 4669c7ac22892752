/** Rollouts and Kubernetes upgrades under load. */
@NullMarked
package io.hcp.e2e.rollouts;

import org.jspecify.annotations.NullMarked;
