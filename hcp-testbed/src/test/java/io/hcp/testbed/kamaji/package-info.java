/** Proofs with real files and a recorded tenant of Kamaji. */
@NullMarked
package io.hcp.testbed.kamaji;

import org.jspecify.annotations.NullMarked;
