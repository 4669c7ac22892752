/** Runs scenarios, records their results and generates the measurements page. */
@NullMarked
package io.hcp.e2e.runner;

import org.jspecify.annotations.NullMarked;
