---
outcome: "PASSED"
commit: "4425848f"
inputs: "8d6dbc204aa6b129"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 881
figures:
- "the preflight checks blocked upgrades for a feature gate, a flag, a removed API,\
  \ an old kubelet, a missing image and a full quota; an upgrade with a faulty replica\
  \ was rolled back, and the original 6 pods kept running"
- "the upgrade from 1.34.4 to 1.37.2 took 393 s; 0 of 5688 requests failed on new\
  \ connections and 0 of 30145 on long-lived ones (16 declined and sent again)"
- "no workload pod restarted"
problems: []
