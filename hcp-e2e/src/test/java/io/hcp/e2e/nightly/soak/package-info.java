/** The soak test on real components. */
@NullMarked
package io.hcp.e2e.nightly.soak;

import org.jspecify.annotations.NullMarked;
