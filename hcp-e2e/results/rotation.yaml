---
outcome: "FAILED"
commit: "cfebda3c"
inputs: "b55629cc5f1f4964"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 1735
figures:
- "0 of 16129 requests failed on new connections and 1 of 85483 on long-lived ones\
  \ (37 declined and sent again); of 2145 `exec` calls, 21 failed during kubelet restarts\
  \ and 0 at other times"
problems:
- "Failed: `everything_rotatedTwiceUnderLoad_losesNoRequest`: Expecting actual: 21\
  \ to be less than or equal to: 4"
