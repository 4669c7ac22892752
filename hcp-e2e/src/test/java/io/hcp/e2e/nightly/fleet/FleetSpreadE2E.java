package io.hcp.e2e.nightly.fleet;

import io.hcp.e2e.runner.EndToEnd;

/** Controllers of the under cluster look at more the more there is in a namespace, and so tenants are spread here. */
@EndToEnd(
        name = "bench-fleet-spread",
        method =
                "Applies and deletes 100 and 1,000 tenants, 100 per namespace, on a real API server without kubelets, beside two plain clients")
class FleetSpreadE2E extends FleetBench {
    FleetSpreadE2E() {
        super(100);
    }
}
