---
outcome: "PASSED"
commit: "edbb3a8f"
inputs: "00fe9dba72ec22b7"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 407
figures:
- "a tenant was ready after 11 s (Maven), 9 s (Gradle), 11 s (Quarkus, killed and\
  \ restarted during the creation)"
problems: []
