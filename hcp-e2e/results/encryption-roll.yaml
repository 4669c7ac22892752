---
outcome: "PASSED"
commit: "679d7582"
inputs: "172ed42fcd87c561"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 141
figures:
- "0 of 2950 requests failed on new connections and 0 of 984 on long-lived ones (6\
  \ declined and sent again)"
problems: []
