---
outcome: "FAILED"
commit: "8f761f5c"
inputs: "6d138036dd67f68c"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 1909
figures:
- "2243 random histories ran in 30 minutes, and violated 2 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (Secret acme.generations is missing or outdated)\", \"the tenant\
  \ does not converge (the upgrade to )\"]"
