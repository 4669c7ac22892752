---
outcome: "PASSED"
commit: "3dc37335"
inputs: "240d92754863eb85"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 354
figures:
- "all 94 host resources of the cluster were removed 0.6 s after SIGKILL"
- "when the cleanup process was killed too, the next start removed the leftovers"
problems: []
