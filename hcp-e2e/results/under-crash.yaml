---
outcome: "PASSED"
commit: "16a3b869"
inputs: "f6e9162f88397f62"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 89
figures:
- "all 94 host resources of the cluster were removed 1.0 s after SIGKILL"
- "when the cleanup process was killed too, the next start removed the leftovers"
problems: []
