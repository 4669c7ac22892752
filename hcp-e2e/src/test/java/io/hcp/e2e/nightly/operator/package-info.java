/** Large fleets and API faults under reconciliation. */
@NullMarked
package io.hcp.e2e.nightly.operator;

import org.jspecify.annotations.NullMarked;
