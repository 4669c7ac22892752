---
outcome: "FAILED"
commit: "32eaaaaa"
inputs: "b79b0766ec28e225"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 425
figures:
- "301 random histories ran in 6 minutes, and violated 1 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (pod acme-etcd-)\"]"
