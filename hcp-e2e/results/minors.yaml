---
outcome: "PASSED"
commit: "1b91d568"
inputs: "07a4411aa5a5c8bd"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 853
figures:
- "one tenant was upgraded from 1.34.4 to 1.37.2 and kept its CA and Secrets"
problems: []
