---
outcome: "FAILED"
commit: "09982789"
inputs: "c006527ce2ef5d26"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 219
figures:
- "with idle tenants, the JVM used 1.87 % of a core"
- "starting a tenant took 1.12 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.013 times as long as kubeadm with RSA keys"
problems:
- "Failed: `idle_fiveTenants`: Expecting actual: 0.018666666666666623 to be less than:\
  \ 0.01"
