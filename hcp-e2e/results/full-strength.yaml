---
outcome: "PASSED"
commit: "b14c381a"
inputs: "140a73e0fb60da8b"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 782
figures:
- "the operator ran on another node after 91 s, and reported the lost member after\
  \ 107 s"
- "the member was replaced 204 s after the Node's deletion, and the replicas were\
  \ on three nodes after 240 s"
- "all 2169 acknowledged writes were stored"
problems: []
