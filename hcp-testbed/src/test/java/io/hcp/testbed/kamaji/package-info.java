/** Tests with real files of Kamaji. */
@NullMarked
package io.hcp.testbed.kamaji;

import org.jspecify.annotations.NullMarked;
