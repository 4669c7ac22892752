---
outcome: "PASSED"
commit: "652d68b7"
inputs: "77f54e65cfc01680"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 3604
figures:
- "4544 random histories ran in 60 minutes, and violated 0 invariants"
problems: []
