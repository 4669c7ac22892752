---
outcome: "PASSED"
commit: "0afced10"
inputs: "268ea5b69a98afc9"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 880
figures:
- "0 of 7933 requests failed on new connections and 0 of 42041 on long-lived ones\
  \ (19 declined and sent again); of 1323 `exec` calls, 4 failed during kubelet restarts\
  \ and 0 at other times"
- "no node had to rejoin and no workload pod restarted; 3 of 3 replicas rejected the\
  \ old certificates and tokens"
problems: []
