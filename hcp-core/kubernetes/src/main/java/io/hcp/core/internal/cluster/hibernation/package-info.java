/** Stops all pods of a tenant by its spec or its schedule, and starts them again. */
@NullMarked
package io.hcp.core.internal.cluster.hibernation;

import org.jspecify.annotations.NullMarked;
