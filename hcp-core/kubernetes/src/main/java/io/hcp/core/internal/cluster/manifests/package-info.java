/** Manifests of the user that are applied in tenants. */
@NullMarked
package io.hcp.core.internal.cluster.manifests;

import org.jspecify.annotations.NullMarked;
