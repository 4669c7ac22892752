---
outcome: "PASSED"
commit: "74c1737e"
inputs: "d36da14ac2b4a387"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 623
figures:
- "a rotation was rolled back at stage Requested, and after SIGKILL at Distributing,\
  \ Distributed, Issuing and Issued; the original kubeconfig still worked"
- "a rotation finished after SIGKILL at Distributing, Issuing and Withdrawing, and\
  \ pauses at Requested, Distributed and Issued"
- "after restoring a snapshot from before the rotation, its Secret was readable and\
  \ the original kubeconfig was still rejected"
problems: []
