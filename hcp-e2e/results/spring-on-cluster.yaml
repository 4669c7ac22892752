---
outcome: "PASSED"
commit: "75277ba9+"
inputs: "2055f57c5743de1e"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 431
figures:
- "the page showed its tenant ready after 21 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 21 s"
problems: []
