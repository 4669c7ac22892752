/** The adoption of a recorded Kamaji tenant. */
@NullMarked
package io.hcp.e2e.kamaji;

import org.jspecify.annotations.NullMarked;
