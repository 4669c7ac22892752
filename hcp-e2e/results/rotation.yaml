---
outcome: "PASSED"
commit: "f3227094"
inputs: "0b5f69284228a6a6"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 792
figures:
- "0 of 6908 requests failed on new connections and 0 of 36612 on long-lived ones\
  \ (20 declined and sent again); of 1219 `exec` calls, 4 failed during kubelet restarts\
  \ and 0 at other times"
- "no node had to rejoin and no workload pod restarted; 3 of 3 replicas rejected the\
  \ old certificates and tokens"
problems: []
