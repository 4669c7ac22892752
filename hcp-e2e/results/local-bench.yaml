---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "78e3dbae682cccf6"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 193
figures:
- "with idle tenants, the JVM used 0.30 % of a core"
- "starting a tenant took 0.92 times as long as a script that starts the same binaries"
- "creating P-256 certificates took 0.008 times as long as kubeadm with RSA keys"
problems: []
