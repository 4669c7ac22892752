---
outcome: "PASSED"
commit: "c6960dfa"
inputs: "8f928f94bacbfd5a"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 115
figures:
- "all 94 host resources of the cluster were removed 1.2 s after SIGKILL"
- "when the cleanup process was killed too, the next start removed the leftovers"
problems: []
