---
outcome: "PASSED"
commit: "06296a0a"
inputs: "0b18b3d51c53ad00"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 97
figures:
- "all 94 host resources of the cluster were removed 0.8 s after SIGKILL"
- "when the cleanup process was killed too, the next start removed the leftovers"
problems: []
