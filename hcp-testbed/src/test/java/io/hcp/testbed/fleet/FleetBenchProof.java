package io.hcp.testbed.fleet;

import io.hcp.testbed.proof.Proof;

/** All tenants are in one namespace. */
@Proof(
        name = "bench-fleet",
        shows =
                "many tenants at once cost about what their requests cost a plain client, and no more each the more there are",
        minutes = 60)
class FleetBenchProof extends FleetBench {
    FleetBenchProof() {
        super(1_000);
    }
}
