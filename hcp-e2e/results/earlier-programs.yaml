---
outcome: "PASSED"
commit: "6709ff4a"
inputs: "57de1ce31e829550"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 450
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
