/** The load client of all suites. */
@NullMarked
package io.hcp.e2e.load;

import org.jspecify.annotations.NullMarked;
