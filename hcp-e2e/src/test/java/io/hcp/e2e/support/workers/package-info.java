/** Fixtures for tenants with worker nodes. */
@NullMarked
package io.hcp.e2e.support.workers;

import org.jspecify.annotations.NullMarked;
