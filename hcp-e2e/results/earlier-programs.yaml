---
outcome: "PASSED"
commit: "43df2f84"
inputs: "9e830399b11f087e"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 395
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
