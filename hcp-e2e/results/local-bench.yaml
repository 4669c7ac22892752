---
outcome: "FAILED"
commit: "b1cd9831"
inputs: "b86ce009e1f06ad5"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 207
figures:
- "with idle tenants, the JVM used 1.92 % of a core"
- "starting a tenant took 1.15 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.011 times as long as kubeadm with RSA keys"
problems:
- "Failed: `idle_fiveTenants`: Expecting actual: 0.019166666666666644 to be less than:\
  \ 0.01"
