---
outcome: "PASSED"
commit: "4f9d5414"
inputs: "89249344c5563daa"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 397
figures:
- "the operator ran on another node after 85 s, and reported the lost member after\
  \ 92 s"
- "the member was replaced 90 s after the Node's deletion, and the replicas were on\
  \ three nodes after 116 s"
- "all 1309 acknowledged writes were stored"
problems: []
