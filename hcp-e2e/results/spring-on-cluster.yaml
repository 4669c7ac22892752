---
outcome: "PASSED"
commit: "1e87f33b"
inputs: "a2fe27bd4b7225d3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 246
figures:
- "the page showed its tenant ready after 9 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 4 s"
problems: []
