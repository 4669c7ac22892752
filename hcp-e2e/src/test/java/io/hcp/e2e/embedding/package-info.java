/** The library in other projects, frameworks and environments. */
@NullMarked
package io.hcp.e2e.embedding;

import org.jspecify.annotations.NullMarked;
