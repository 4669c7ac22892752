---
outcome: "PASSED"
commit: "9c68c918"
inputs: "8bd4ca182650e908"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 723
figures:
- "the preflight checks blocked upgrades for a feature gate, a flag, a removed API,\
  \ an old kubelet, a missing image and a full quota; an upgrade with a faulty replica\
  \ was rolled back, and the original 6 pods kept running"
- "the upgrade from 1.34.4 to 1.37.2 took 290 s; 0 of 4384 requests failed on new\
  \ connections and 0 of 23231 on long-lived ones (13 declined and sent again)"
- "no workload pod restarted"
problems: []
