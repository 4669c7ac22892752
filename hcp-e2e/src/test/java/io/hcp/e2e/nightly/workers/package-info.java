/** Older kubelets and many Konnectivity agents. */
@NullMarked
package io.hcp.e2e.nightly.workers;

import org.jspecify.annotations.NullMarked;
