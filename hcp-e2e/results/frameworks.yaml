---
outcome: "PASSED"
commit: "69c0e549"
inputs: "ab8d7b4389bfbdc0"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 156
figures:
- "a tenant was ready after 6 s (Maven), 5 s (Gradle), 6 s (Quarkus, killed and restarted\
  \ during the creation)"
problems: []
