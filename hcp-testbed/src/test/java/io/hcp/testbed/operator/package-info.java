/** The operator as it is shipped: its process, image, chart and guide. */
@NullMarked
package io.hcp.testbed.operator;

import org.jspecify.annotations.NullMarked;
