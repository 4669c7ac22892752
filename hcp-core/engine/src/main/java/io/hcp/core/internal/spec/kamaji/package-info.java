/** Converts the resources of Kamaji to descriptions, with a note on everything that has no counterpart. Pure. */
@NullMarked
package io.hcp.core.internal.spec.kamaji;

import org.jspecify.annotations.NullMarked;
