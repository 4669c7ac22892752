/** Operations that are interrupted by SIGKILL. */
@NullMarked
package io.hcp.e2e.crashes;

import org.jspecify.annotations.NullMarked;
