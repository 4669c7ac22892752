---
outcome: "PASSED"
commit: "0a2c36a9"
inputs: "1c7a985aca96cfc4"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 371
figures:
- "the operator ran on another node after 82 s, and reported the lost member after\
  \ 94 s"
- "the member was replaced 95 s after the Node's deletion, and the replicas were on\
  \ three nodes after 110 s"
- "all 1171 acknowledged writes were stored"
problems: []
