/** Fixtures that run the operator or a reconciling process. */
@NullMarked
package io.hcp.e2e.support.operator;

import org.jspecify.annotations.NullMarked;
