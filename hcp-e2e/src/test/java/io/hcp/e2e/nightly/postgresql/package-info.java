/** Long scenarios with PostgreSQL. */
@NullMarked
package io.hcp.e2e.nightly.postgresql;

import org.jspecify.annotations.NullMarked;
