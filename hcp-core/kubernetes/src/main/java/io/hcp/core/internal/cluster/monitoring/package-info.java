/** Follows the state of all tenants of a namespace, for metrics. */
@NullMarked
package io.hcp.core.internal.cluster.monitoring;

import org.jspecify.annotations.NullMarked;
