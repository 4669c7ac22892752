---
outcome: "PASSED"
commit: "187fa504"
inputs: "e792a912819ca89d"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 489
figures:
- "one tenant was upgraded from 1.34.4 to 1.37.2 and kept its CA and Secrets"
problems: []
