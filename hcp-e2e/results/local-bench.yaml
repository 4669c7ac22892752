---
outcome: "PASSED"
commit: "93c158f1"
inputs: "470edc1ee1656151"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 241
figures:
- "with idle tenants, the JVM used 0.70 % of a core"
- "starting a tenant took 1.02 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.018 times as long as kubeadm with RSA keys"
problems: []
