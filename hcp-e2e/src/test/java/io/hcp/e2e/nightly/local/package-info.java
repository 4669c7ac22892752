/** Long scenarios with local tenants. */
@NullMarked
package io.hcp.e2e.nightly.local;

import org.jspecify.annotations.NullMarked;
