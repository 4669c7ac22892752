---
outcome: "PASSED"
commit: "94032eb8"
inputs: "2a4249bf0bed6f29"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 344
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
