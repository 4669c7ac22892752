/** Snapshots, and the recovery of a lost under cluster. */
@NullMarked
package io.hcp.e2e.backup;

import org.jspecify.annotations.NullMarked;
