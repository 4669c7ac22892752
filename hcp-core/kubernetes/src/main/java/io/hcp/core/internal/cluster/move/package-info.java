/** Moves a tenant's data to another datastore, and deletes the copies that a move leaves behind. */
@NullMarked
package io.hcp.core.internal.cluster.move;

import org.jspecify.annotations.NullMarked;
