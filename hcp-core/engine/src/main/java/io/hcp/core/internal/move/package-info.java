/** Copies a stopped tenant's etcd keys to another datastore. */
@NullMarked
package io.hcp.core.internal.move;

import org.jspecify.annotations.NullMarked;
