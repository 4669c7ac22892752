/** Adds, replaces, restarts and recovers the members of an etcd: a tenant's own, or that of a DataStore. */
@NullMarked
package io.hcp.core.internal.cluster.members;

import org.jspecify.annotations.NullMarked;
