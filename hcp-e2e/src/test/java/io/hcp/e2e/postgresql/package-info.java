/** Tenants in PostgreSQL. */
@NullMarked
package io.hcp.e2e.postgresql;

import org.jspecify.annotations.NullMarked;
