---
outcome: "PASSED"
commit: "eea50410"
inputs: "8d67d551ff51d2e6"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 458
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
