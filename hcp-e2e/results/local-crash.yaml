---
outcome: "PASSED"
commit: "14cb632e"
inputs: "316e430ca9aea3bf"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 170
figures:
- "20 creations and as many deletions were killed; all 18 CAs that already existed\
  \ were kept; no process was orphaned"
problems: []
