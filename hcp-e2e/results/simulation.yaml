---
outcome: "FAILED"
commit: "bb1ba496"
inputs: "904dc331b8991e8b"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 1877
figures:
- "2280 random histories ran in 30 minutes, and violated 3 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (pod acme-etcd-)\", \"a thread ended with an exception\", \"\
  a restore runs that nobody has requested\"]"
