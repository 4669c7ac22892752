---
outcome: "PASSED"
commit: "f1c87df7"
inputs: "412f290d7ea7813f"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 881
figures:
- "0 of 7633 requests failed on new connections and 0 of 40454 on long-lived ones\
  \ (24 declined and sent again); of 1300 `exec` calls, 4 failed during kubelet restarts\
  \ and 0 at other times"
- "no node had to rejoin and no workload pod restarted; 3 of 3 replicas rejected the\
  \ old certificates and tokens"
problems: []
