---
outcome: "PASSED"
commit: "ccc08e59"
inputs: "1d18d114f3347989"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 367
figures:
- "a tenant was ready after 11 s (Maven), 10 s (Quarkus), 9 s (Gradle), 13 s (Spring\
  \ Boot, killed and restarted during the creation)"
problems: []
