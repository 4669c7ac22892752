---
outcome: "PASSED"
commit: "3e52b49b"
inputs: "912d5c89d73c8148"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 51
figures:
- "all 94 host resources of the cluster were removed 0.5 s after SIGKILL"
- "when the cleanup process was killed too, the next start removed the leftovers"
problems: []
