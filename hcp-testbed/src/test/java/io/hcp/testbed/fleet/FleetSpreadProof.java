package io.hcp.testbed.fleet;

import io.hcp.testbed.proof.Proof;

/** Controllers of the under cluster look at more the more there is in a namespace, and so tenants are spread here. */
@Proof(
        name = "bench-fleet-spread",
        shows = "the same as bench-fleet for tenants that are spread over namespaces, a hundred in each",
        minutes = 60)
class FleetSpreadProof extends FleetBench {
    FleetSpreadProof() {
        super(100);
    }
}
