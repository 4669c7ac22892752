---
outcome: "PASSED"
commit: "8e7a040f"
inputs: "c46249d3ba741c98"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 542
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
