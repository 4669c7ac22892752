---
outcome: "PASSED"
commit: "2495049e"
inputs: "5516dce3bb62c506"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 339
figures:
- "a tenant was ready after 10 s (Maven), 7 s (Gradle), 11 s (Quarkus, killed and\
  \ restarted during the creation)"
problems: []
