/** Tenants on real components under random faults. */
@NullMarked
package io.hcp.testbed.soak;

import org.jspecify.annotations.NullMarked;
