---
outcome: "PASSED"
commit: "ba8b4055"
inputs: "b15dfd78a613c4be"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 322
figures:
- "the operator ran on another node after 88 s, and reported the lost member after\
  \ 100 s"
- "the member was replaced 90 s after the Node's deletion, and the replicas were on\
  \ three nodes after 113 s"
- "all 1263 acknowledged writes were stored"
problems: []
