---
outcome: "FAILED"
commit: "362dbcb1"
inputs: "4a27e82903f21bac"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 219
figures:
- "with idle tenants, the JVM used 0.73 % of a core"
- "starting a tenant took 1.17 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.015 times as long as kubeadm with RSA keys"
problems:
- "Failed: `start_comparedWithAPlainScript`: Expecting actual: 1.168047466878854 to\
  \ be less than or equal to: 1.15"
