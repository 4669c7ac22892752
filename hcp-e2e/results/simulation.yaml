---
outcome: "FAILED"
commit: "6176b14b"
inputs: "63c62ce2927ce21f"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 3637
figures:
- "4329 random histories ran in 60 minutes, and violated 1 invariants"
problems:
- "Failed: `histories_random_keepTheInvariants`: Expecting empty but was: [\"the tenant\
  \ does not converge (the data of tenant \"acme\" cannot be retained without Secret\
  \ acme-ca, which records the retention. Remedy)\"]"
