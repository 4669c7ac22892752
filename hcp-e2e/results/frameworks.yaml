---
outcome: "PASSED"
commit: "026f1fd1"
inputs: "e8f39bca242abc37"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 317
figures:
- "a tenant was ready after 9 s (Maven), 7 s (Gradle), 9 s (Quarkus, killed and restarted\
  \ during the creation)"
problems: []
