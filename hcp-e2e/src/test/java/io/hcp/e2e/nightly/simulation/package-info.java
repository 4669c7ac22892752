/** Long searches of the simulation. */
@NullMarked
package io.hcp.e2e.nightly.simulation;

import org.jspecify.annotations.NullMarked;
