---
outcome: "PASSED"
commit: "12b087bb"
inputs: "185df96b6b2ef8bc"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 308
figures:
- "the operator ran on another node after 83 s, and reported the lost member after\
  \ 95 s"
- "the member was replaced 90 s after the Node's deletion, and the replicas were on\
  \ three nodes after 108 s"
- "all 1084 acknowledged writes were stored"
problems: []
