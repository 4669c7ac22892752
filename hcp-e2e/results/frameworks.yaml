---
outcome: "PASSED"
commit: "0901487d"
inputs: "2f3afb0006672344"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 282
figures:
- "a tenant was ready after 7 s (Maven), 7 s (Gradle), 8 s (Quarkus, killed and restarted\
  \ during the creation)"
problems: []
