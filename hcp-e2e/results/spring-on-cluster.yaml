---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "8d7925acd13d6db2"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 286
figures:
- "the page showed its tenant ready after 20 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 11 s"
problems: []
