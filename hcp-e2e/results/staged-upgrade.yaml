---
outcome: "FAILED"
commit: "6329d20d"
inputs: "3adc8be8d6210be1"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 1141
figures:
- "the preflight checks blocked upgrades for a feature gate, a flag, a removed API,\
  \ an old kubelet, a missing image and a full quota; an upgrade with a faulty replica\
  \ was rolled back, and the original 6 pods kept running"
- "the upgrade from 1.34.4 to 1.37.2 took 582 s; 42 of 7870 requests failed on new\
  \ connections and 341 of 41708 on long-lived ones (67 declined and sent again)"
problems:
- "Failed: `threeMinors_underLoad_loseNoRequest`: Expecting empty but was: [\"LONG_LIVED\
  \ connection, second 536.9: java.util.concurrent.TimeoutException\", \"LONG_LIVED\
  \ connection, second 537.1: java.util.concurrent.TimeoutException\", \"NEW connection,\
  \ s..."
