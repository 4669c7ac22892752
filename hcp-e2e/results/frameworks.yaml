---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "cf9b28acba271453"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 170
figures:
- "a tenant was ready after 10 s (Maven), 8 s (Gradle), 13 s (Quarkus, killed and\
  \ restarted during the creation)"
problems: []
