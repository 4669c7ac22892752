/** Fixtures for tenants in pods. */
@NullMarked
package io.hcp.e2e.support.pods;

import org.jspecify.annotations.NullMarked;
