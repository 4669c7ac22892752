/** Tests of the under cluster of hcp-testbed itself. */
@NullMarked
package io.hcp.e2e.nightly.under;

import org.jspecify.annotations.NullMarked;
