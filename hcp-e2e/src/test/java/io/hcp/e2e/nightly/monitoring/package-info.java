/** The metrics, alerts and dashboards, with a real Prometheus. */
@NullMarked
package io.hcp.e2e.nightly.monitoring;

import org.jspecify.annotations.NullMarked;
