---
outcome: "PASSED"
commit: "6f467a19"
inputs: "99e8dd0b3957fd9b"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 458
figures:
- "a tenant was ready after 14 s (Maven), 11 s (Gradle), 14 s (Quarkus, killed and\
  \ restarted during the creation)"
problems: []
