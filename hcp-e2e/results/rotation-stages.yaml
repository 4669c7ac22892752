---
outcome: "PASSED"
commit: "679d7582"
inputs: "2fc12b6f47a22b54"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 648
figures:
- "a rotation was rolled back at stage Requested, and after SIGKILL at Distributing,\
  \ Distributed, Issuing and Issued; the original kubeconfig still worked"
- "a rotation finished after SIGKILL at Distributing, Issuing and Withdrawing, and\
  \ pauses at Requested, Distributed and Issued"
- "after restoring a snapshot from before the rotation, its Secret was readable and\
  \ the original kubeconfig was still rejected"
problems: []
