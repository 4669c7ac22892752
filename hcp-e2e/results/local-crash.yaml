---
outcome: "PASSED"
commit: "e94a7a54"
inputs: "30353f7a1b3f7df1"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 194
figures:
- "20 creations and as many deletions were killed; all 16 CAs that already existed\
  \ were kept; no process was orphaned"
problems: []
