---
outcome: "PASSED"
commit: "0544c6f4"
inputs: "cb1c6cd458350881"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 208
figures:
- "with idle tenants, the JVM used 0.42 % of a core"
- "starting a tenant took 1.13 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.010 times as long as kubeadm with RSA keys"
problems: []
