---
outcome: "FAILED"
commit: "92ca00f1"
inputs: "9c8e237cb20f6c47"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 2112
figures:
- "1297 random histories ran in 30 minutes, and violated 5 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"a replica\
  \ cannot read an acknowledged object\", \"the tenant does not converge (step await\
  \ rollout)\", \"the tenant does not converge (step await rollout / objects may be\
  \ stored..."
