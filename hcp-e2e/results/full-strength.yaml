---
outcome: "PASSED"
commit: "09982789"
inputs: "d86bcb0ef6df025c"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 383
figures:
- "the operator ran on another node after 86 s, and reported the lost member after\
  \ 89 s"
- "the member was replaced 99 s after the Node's deletion, and the replicas were on\
  \ three nodes after 133 s"
- "all 1292 acknowledged writes were stored"
problems: []
