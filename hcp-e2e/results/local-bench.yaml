---
outcome: "PASSED"
commit: "8fb7c911"
inputs: "bdf19ea3a33cb2d6"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 248
figures:
- "with idle tenants, the JVM used 0.85 % of a core"
- "starting a tenant took 1.12 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.011 times as long as kubeadm with RSA keys"
problems: []
