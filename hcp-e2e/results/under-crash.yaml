---
outcome: "PASSED"
commit: "62f716ab"
inputs: "13110ad97e89bb22"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 38
figures:
- "all 94 host resources of the cluster were removed 0.5 s after SIGKILL"
- "when the cleanup process was killed too, the next start removed the leftovers"
problems: []
