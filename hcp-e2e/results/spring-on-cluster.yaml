---
outcome: "PASSED"
commit: "75815641"
inputs: "2c04022b073fc624"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 256
figures:
- "the page showed its tenant ready after 9 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 6 s"
problems: []
