/** The benchmark of large fleets, on a real API server without kubelets. */
@NullMarked
package io.hcp.e2e.nightly.fleet;

import org.jspecify.annotations.NullMarked;
