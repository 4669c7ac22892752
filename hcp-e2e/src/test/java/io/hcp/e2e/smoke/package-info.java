/** The smoke test that every change must pass. */
@NullMarked
package io.hcp.e2e.smoke;

import org.jspecify.annotations.NullMarked;
