---
outcome: "PASSED"
commit: "86e71009"
inputs: "2d2b172be2cd2421"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 309
figures:
- "20 creations and as many deletions were killed; all 13 CAs that already existed\
  \ were kept; no process was orphaned"
problems: []
