---
outcome: "PASSED"
commit: "eea79158"
inputs: "510d4ee0d39ee30a"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 310
figures:
- "20 creations and as many deletions were killed; all 12 CAs that already existed\
  \ were kept; no process was orphaned"
problems: []
