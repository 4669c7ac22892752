/** What a rotation checks and changes inside a tenant: trust, nodes, tokens and encrypted objects. */
@NullMarked
package io.hcp.core.internal.cluster.rotation;

import org.jspecify.annotations.NullMarked;
