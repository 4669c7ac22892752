/** Scenarios with the real Cluster API. */
@NullMarked
package io.hcp.e2e.clusterapi;

import org.jspecify.annotations.NullMarked;
