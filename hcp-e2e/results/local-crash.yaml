---
outcome: "PASSED"
commit: "2101fc4f"
inputs: "3a37abd3ae378330"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 133
figures:
- "20 creations and as many deletions were killed; all 18 CAs that already existed\
  \ were kept; no process was orphaned"
problems: []
