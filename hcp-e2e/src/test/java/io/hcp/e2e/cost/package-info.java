/** Benchmarks of time, CPU and memory. */
@NullMarked
package io.hcp.e2e.cost;

import org.jspecify.annotations.NullMarked;
