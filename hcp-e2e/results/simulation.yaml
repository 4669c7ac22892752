---
outcome: "FAILED"
commit: "e9a1bdc1"
inputs: "a34d71c04a48b2e6"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1546
figures:
- "887 random histories ran in 25 minutes, and violated 1 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ fell asleep with a deleted claim\"]"
