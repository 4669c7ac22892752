---
outcome: "FAILED"
commit: "f845ee69"
inputs: "1cf28ea1007962e7"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 1840
figures:
- "2068 random histories ran in 30 minutes, and violated 1 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (tenant \"acme\" is being restored from snapshot h)\"]"
