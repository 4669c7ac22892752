/** Worker nodes and Konnectivity. */
@NullMarked
package io.hcp.e2e.workers;

import org.jspecify.annotations.NullMarked;
