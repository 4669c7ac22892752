/** Fixtures for PostgreSQL in pods. */
@NullMarked
package io.hcp.e2e.support.postgresql;

import org.jspecify.annotations.NullMarked;
