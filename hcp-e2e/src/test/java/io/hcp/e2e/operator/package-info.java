/** The operator, and takeovers between instances and versions. */
@NullMarked
package io.hcp.e2e.operator;

import org.jspecify.annotations.NullMarked;
