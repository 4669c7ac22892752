/** Moves between datastores. */
@NullMarked
package io.hcp.e2e.moves;

import org.jspecify.annotations.NullMarked;
