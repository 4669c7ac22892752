---
outcome: "PASSED"
commit: "679d7582"
inputs: "be909b5da4dcbf6d"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 231
figures:
- "100000 keys were saved and restored with a 64 MB heap at 2941 keys/s, 3.1 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
