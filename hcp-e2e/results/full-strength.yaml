---
outcome: "PASSED"
commit: "c40d4d85"
inputs: "4cbd072222a1ab3f"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 353
figures:
- "the operator ran on another node after 82 s, and reported the lost member after\
  \ 97 s"
- "the member was replaced 95 s after the Node's deletion, and the replicas were on\
  \ three nodes after 119 s"
- "all 1240 acknowledged writes were stored"
problems: []
