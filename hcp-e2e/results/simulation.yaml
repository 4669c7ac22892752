---
outcome: "FAILED"
commit: "c40d4d85"
inputs: "0249de966ff813d1"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 416
figures:
- "430 random histories ran in 6 minutes, and violated 1 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (waiting for the final snapshot before the data is deleted.\
  \ Remedy)\"]"
