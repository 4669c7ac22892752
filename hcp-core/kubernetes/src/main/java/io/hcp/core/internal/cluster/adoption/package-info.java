/** A running tenant of Kamaji: its objects, what a description has to agree with, and the copies by which it goes back. */
@NullMarked
package io.hcp.core.internal.cluster.adoption;

import org.jspecify.annotations.NullMarked;
