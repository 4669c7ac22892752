/** Random histories of tenants in pods that a seed repeats exactly, checked against a model of what was acknowledged. */
@NullMarked
package io.hcp.testbed.simulation;

import org.jspecify.annotations.NullMarked;
