---
outcome: "PASSED"
commit: "20c00da3"
inputs: "0243d9e39dbd1fdd"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 637
figures:
- "a rotation was rolled back at stage Requested, and after SIGKILL at Distributing,\
  \ Distributed, Issuing and Issued; the original kubeconfig still worked"
- "a rotation finished after SIGKILL at Distributing, Issuing and Withdrawing, and\
  \ pauses at Requested, Distributed and Issued"
- "after restoring a snapshot from before the rotation, its Secret was readable and\
  \ the original kubeconfig was still rejected"
problems: []
