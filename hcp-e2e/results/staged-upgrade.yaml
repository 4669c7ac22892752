---
outcome: "PASSED"
commit: "002aef9d"
inputs: "a21a416af0c3d40b"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1010
figures:
- "the preflight checks blocked upgrades for a feature gate, a flag, a removed API,\
  \ an old kubelet, a missing image and a full quota; an upgrade with a faulty replica\
  \ was rolled back, and the original 6 pods kept running"
- "the upgrade from 1.34.4 to 1.37.2 took 402 s; 0 of 5706 requests failed on new\
  \ connections and 0 of 30242 on long-lived ones (15 declined and sent again)"
- "no workload pod restarted"
problems: []
