/** Checks that a tenant's keys and Kubernetes version can read its data, before pods start or a snapshot is taken. */
@NullMarked
package io.hcp.core.internal.cluster.consistency;

import org.jspecify.annotations.NullMarked;
