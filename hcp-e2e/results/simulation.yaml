---
outcome: "FAILED"
commit: "64eb4d17"
inputs: "6a86f97d3c0a870e"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 1941
figures:
- "2164 random histories ran in 30 minutes, and violated 2 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (etcd has no quorum)\", \"the tenant does not converge (it does\
  \ not serve)\"]"
