---
outcome: "PASSED"
commit: "59064b9e"
inputs: "096cfcbfa824e240"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 195
figures:
- "with idle tenants, the JVM used 0.57 % of a core"
- "starting a tenant took 1.07 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.012 times as long as kubeadm with RSA keys"
problems: []
